/** Returns the signed-in account's id, or ''. */
export const readAccountIdFromPage = (): string => document.body.dataset.user ?? ''

/** Whether the user signed in with "This is a shared computer", so that nothing of a list may be stored in the browser. */
export const isSharedComputer = (): boolean => document.body.dataset.shared !== undefined

/** The localStorage key for the id of the account that turned notifications on in this browser. */
export const PUSH_STORAGE_KEY = 'carrinho-push'

/**
 * Whether a form with this action ends the session. Its response clears the browser's storage, unless the form reports
 * unsent changes.
 */
export const isSessionEndingPath = (path: string): boolean => ['/logout', '/conta/apagar'].includes(path)

/** The longest `next` URL to build, as in src/http/auth/require-login.ts: load balancers reject long URLs. */
const MAX_NEXT_URL_LENGTH = 3_900

/** How long a navigation to the login page counts as in progress. After that it may be requested again. */
const NAVIGATION_TIMEOUT_MS = 10_000
/** The navigation to the login page that is in progress. */
const pendingNavigation = { login: '', at: Number.NEGATIVE_INFINITY }

/**
 * Navigates to the login page, which returns here with the text of the quick-entry field. `areChangesStored` makes it
 * say whether unsent changes were stored; pass undefined if there are none.
 */
export function redirectToLogin(areChangesStored?: boolean): void {
  let returnUrl = location.pathname + location.search
  const form = document.querySelector<HTMLFormElement>('add-item form')
  if (form?.querySelector('textarea')?.value) {
    returnUrl = `${form.getAttribute('action')}?`
    for (const [name, value] of Object.entries(readFormElementValues(form))) {
      const longer = `${returnUrl}${returnUrl.endsWith('?') ? '' : '&'}${new URLSearchParams({ [name]: value })}`
      if (name !== 'csrf_token' && longer.length <= MAX_NEXT_URL_LENGTH) returnUrl = longer
    }
  }
  const login = `/login?${areChangesStored === undefined ? '' : `kept=${Number(areChangesStored)}&`}next=${encodeURIComponent(returnUrl)}`
  // Several 401s may arrive at once. A second navigation would cancel the first, and might drop `kept`.
  const isNavigating = performance.now() - pendingNavigation.at < NAVIGATION_TIMEOUT_MS
  if (isNavigating && (login === pendingNavigation.login || areChangesStored === undefined)) return
  Object.assign(pendingNavigation, { login, at: performance.now() })
  // Back may restore this page within the timeout, and it must then be able to navigate again.
  addEventListener('pagehide', () => Object.assign(pendingNavigation, { at: Number.NEGATIVE_INFINITY }), { once: true })
  location.assign(login)
}

/** Puts a new CSRF token, which an error response may contain, into every form of the page. */
export function setCsrfTokenInAllForms(token: unknown): void {
  if (typeof token !== 'string') return
  for (const input of document.querySelectorAll<HTMLInputElement>('input[name="csrf_token"]')) input.value = token
}

/** Returns the fields that a form would submit. The form must have no file inputs. */
export const readFormElementValues = (form: HTMLFormElement): Record<string, string> =>
  Object.fromEntries(new FormData(form)) as Record<string, string>
