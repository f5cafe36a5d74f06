export function make<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  className = '',
  text = ''
): HTMLElementTagNameMap[Tag] {
  return Object.assign(document.createElement(tag), { className, textContent: text })
}

/** A button that submits no form. */
export function makeButton(className: string, text: string, onClick: () => void): HTMLButtonElement {
  const button = Object.assign(make('button', className, text), { type: 'button' })
  button.addEventListener('click', onClick)
  return button
}

/** Skips an unchanged text, so that a screen reader does not repeat it. */
export function setText(element: Element | null, text: string): void {
  if (element && element.textContent !== text) element.textContent = text
}

/** Like `querySelector`, but throws if nothing matches. */
export function get<E extends Element = HTMLElement>(within: ParentNode, selector: string): E {
  const found = within.querySelector<E>(selector)
  if (!found) throw new Error(`the page has no ${selector}`)
  return found
}

export const parsePage = (html: string): Document => new DOMParser().parseFromString(html, 'text/html')
