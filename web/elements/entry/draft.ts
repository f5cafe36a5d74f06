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
  // A page from the offline cache lacks the text of its URL.
  const draft: unknown = history.state?.draft ?? new URLSearchParams(location.search).get('entry')
  if (!input || typeof draft !== 'string') return
  input.value ||= draft
  history.replaceState(null, '')
}

/** Keeps a reset of the form, or a reload, from putting back the text that the page was opened with. */
export function discardInitialDraft(field: HTMLTextAreaElement): void {
  field.defaultValue = ''
  const url = new URL(location.href)
  if (!url.searchParams.has('entry')) return
  url.searchParams.delete('entry')
  history.replaceState(null, '', url.href)
}
