// The draft is the text in the list's quick-entry field that has not been sent yet.

const findField = (): HTMLTextAreaElement | null => document.querySelector('#quick textarea')

export const isTypingQuickEntryDraft = (): boolean =>
  document.activeElement === findField() && Boolean(findField()?.value)

/** Reloads the page, and saves the draft in the history state, which survives a reload while form fields do not. */
export function reloadPageKeepingDraft(): void {
  history.replaceState({ draft: findField()?.value }, '')
  location.reload()
}

export function restoreQuickEntryDraft(): void {
  const input = findField()
  const draft: unknown = history.state?.draft
  if (!input || typeof draft !== 'string') return
  input.value ||= draft
  history.replaceState(null, '')
}
