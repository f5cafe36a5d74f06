// The error that add-item.ts or the server shows at the quick-entry field. The hints and the preview do not repeat it.

const findErrorElement = (): HTMLElement | null => document.getElementById('e-entry')

export const isShownAtEntryField = (message: string): boolean => findErrorElement()?.textContent === message

export function onEntryErrorChange(listener: () => void): void {
  const element = findErrorElement()
  if (element) new MutationObserver(listener).observe(element, { childList: true })
}
