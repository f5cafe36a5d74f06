export function createElement<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  className = '',
  text = ''
): HTMLElementTagNameMap[Tag] {
  return Object.assign(document.createElement(tag), { className, textContent: text })
}

/** Creates a `type="button"` button, which submits no form. */
export function createNonSubmitButton(className: string, text: string, onClick: () => void): HTMLButtonElement {
  const button = Object.assign(createElement('button', className, text), { type: 'button' })
  button.addEventListener('click', onClick)
  return button
}

/** Sets an element's text only if it differs, so that a screen reader does not repeat it. */
export function setElementTextIfChanged(element: Element | null, text: string): void {
  if (element && element.textContent !== text) element.textContent = text
}

/** Sets an attribute, or removes it for null. Undefined leaves it as it is. */
export function updateAttribute(element: Element, name: string, value: string | number | null | undefined): void {
  if (value === null) element.removeAttribute(name)
  else if (value !== undefined) element.setAttribute(name, String(value))
}

/** Gives an element exactly the attributes of another. */
export function copyAttributes(target: Element, source: Element): void {
  for (const { name } of [...target.attributes, ...source.attributes])
    updateAttribute(target, name, source.getAttribute(name))
}

/** Like `querySelector`, but throws if nothing matches. */
export function querySelectorOrThrow<E extends Element = HTMLElement>(parent: ParentNode, selector: string): E {
  const found = parent.querySelector<E>(selector)
  if (!found) throw new Error(`the page has no ${selector}`)
  return found
}

export const parseHtmlPage = (html: string): Document => new DOMParser().parseFromString(html, 'text/html')
