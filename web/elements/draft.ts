// The draft is what stands in the list's field and was not sent yet.

const findField = (): HTMLTextAreaElement | null => document.querySelector('#quick textarea')

export const isTypingDraft = (): boolean => document.activeElement === findField() && Boolean(findField()?.value)

/** Browsers empty a page's fields at a reload, and keep the state of its history entry. */
export function reloadWithDraft(): void {
  history.replaceState({ draft: findField()?.value }, '')
  location.reload()
}

export function restoreDraft(): void {
  const input = findField()
  const draft: unknown = history.state?.draft
  if (!input || typeof draft !== 'string') return
  input.value ||= draft
  history.replaceState(null, '')
}
