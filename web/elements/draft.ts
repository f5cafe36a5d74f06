// The draft is what stands in the list's field and was not sent yet.

const field = (): HTMLTextAreaElement | null => document.querySelector('#quick textarea')

export const isWriting = (): boolean => document.activeElement === field() && Boolean(field()?.value)

/** Browsers empty a page's fields at a reload, and keep the state of its history entry. */
export function reloadWithDraft(): void {
  history.replaceState({ draft: field()?.value }, '')
  location.reload()
}

export function restoreDraft(): void {
  const input = field()
  const draft: unknown = history.state?.draft
  if (!input || typeof draft !== 'string') return
  input.value ||= draft
  history.replaceState(null, '')
}
