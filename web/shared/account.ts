/**
 * The signed-in account's id, or ''. Not `data-account`: scripts of release 0.3 reload the page when they miss that, as they
 * must.
 */
export const getPageAccountId = (): string => document.body.dataset.user ?? ''

/** Whether the user signed in with "This is a shared computer", so that nothing of a list may be stored in the browser. */
export const isSharedComputer = (): boolean => document.body.dataset.shared !== undefined

/** The answers to these forms clear the browser's storage, unless the form says that changes wait in it. */
export const isSessionEndingPath = (path: string): boolean => ['/logout', '/conta/apagar'].includes(path)

/** The longest `next` address that the server accepts: balancers refuse longer ones. */
const MAX_NEXT_URL_LENGTH = 3_900

/** If the login page has not loaded by then, it may be requested again. */
const NAVIGATION_TIMEOUT_MS = 10_000
/** The navigation to the login page that is under way. */
const pendingNavigation = { login: '', at: Number.NEGATIVE_INFINITY }

/**
 * Goes to the login page, which returns here with the text of the field. `isKept` makes it say whether unsent changes were
 * stored; undefined if there are none.
 */
export function redirectToLogin(areChangesStored?: boolean): void {
  let returnUrl = location.pathname + location.search
  const form = document.querySelector<HTMLFormElement>('add-item form')
  if (form?.querySelector('textarea')?.value) {
    returnUrl = `${form.getAttribute('action')}?`
    for (const [name, value] of Object.entries(readFormFields(form))) {
      const longer = `${returnUrl}${returnUrl.endsWith('?') ? '' : '&'}${new URLSearchParams({ [name]: value })}`
      if (name !== 'csrf_token' && longer.length <= MAX_NEXT_URL_LENGTH) returnUrl = longer
    }
  }
  const login = `/login?${areChangesStored === undefined ? '' : `kept=${Number(areChangesStored)}&`}next=${encodeURIComponent(returnUrl)}`
  // Several 401s may arrive at once. A second navigation would cancel the first, and might drop `kept`.
  const isNavigating = performance.now() - pendingNavigation.at < NAVIGATION_TIMEOUT_MS
  if (isNavigating && (login === pendingNavigation.login || areChangesStored === undefined)) return
  Object.assign(pendingNavigation, { login, at: performance.now() })
  location.assign(login)
}

/** A refusal may bring a new form token, which every form of the page then has. */
export function updateCsrfToken(token: unknown): void {
  if (typeof token !== 'string') return
  for (const input of document.querySelectorAll<HTMLInputElement>('input[name="csrf_token"]')) input.value = token
}

/** What a form would send. No form here has files. */
export const readFormFields = (form: HTMLFormElement): Record<string, string> =>
  Object.fromEntries(new FormData(form)) as Record<string, string>
