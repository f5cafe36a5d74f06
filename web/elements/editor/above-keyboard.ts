/** A smaller change of the viewport's height comes from the browser's bars, which move while the user scrolls. */
const MIN_KEYBOARD_HEIGHT_PX = 150

/** Scrolls an element into view. If it does not fit, its focused control stays in sight. */
export function scrollIntoViewWithFocus(element: Element): void {
  for (const target of [element, element.querySelector(':focus')]) target?.scrollIntoView({ block: 'nearest' })
}

/** Scrolls an element into view whenever a phone's keyboard opens for one of its fields. Browsers show only that field. */
export function keepAboveKeyboard(element: Element): void {
  const viewport = window.visualViewport
  if (!viewport) return
  let { height } = viewport
  const onResize = () => {
    if (!element.isConnected) return viewport.removeEventListener('resize', onResize)
    const hasKeyboardOpened = height - viewport.height >= MIN_KEYBOARD_HEIGHT_PX
    height = viewport.height
    if (hasKeyboardOpened && element.contains(document.activeElement)) scrollIntoViewWithFocus(element)
  }
  viewport.addEventListener('resize', onResize)
}
