/** Whose page this is. The scripts of 0.3.0 look for it elsewhere, miss it in a list of today, and load the whole page. */
export const accountOfPage = (): string => document.body.dataset.user ?? ''

/** The forms that end a session here: their answers empty the storage, unless the form says that something waits in it. */
export const endsSession = (path: string): boolean => ['/logout', '/conta/apagar'].includes(path)

/** The server takes no longer one along, as balancers refuse it. */
const maxKept = 3_900

/** A login that did not come by then may be asked for again. */
const leavingMs = 10_000
/** For which login this page is being left, and since when. */
const leaving = { login: '', at: Number.NEGATIVE_INFINITY }

/**
 * Signed out meanwhile: afterwards this page comes back, with what was typed into a form that adds. `isKept`: what was tapped
 * waits in this tab for the login, which says so, or could not be kept, which it says, too.
 */
export function signIn(isKept?: boolean): void {
  let here = location.pathname + location.search
  const form = document.querySelector<HTMLFormElement>('add-item form')
  if (form?.querySelector('textarea')?.value) {
    here = `${form.getAttribute('action')}?`
    for (const [name, value] of Object.entries(fieldsOf(form))) {
      const longer = `${here}${here.endsWith('?') ? '' : '&'}${new URLSearchParams({ [name]: value })}`
      if (name !== 'csrf_token' && longer.length <= maxKept) here = longer
    }
  }
  const login = `/login?${isKept === undefined ? '' : `kept=${Number(isKept)}&`}next=${encodeURIComponent(here)}`
  // Several refusals come at once. A second request would end the first one, and might say less of what is kept.
  const isLeaving = performance.now() - leaving.at < leavingMs
  if (isLeaving && (login === leaving.login || isKept === undefined)) return
  Object.assign(leaving, { login, at: performance.now() })
  location.assign(login)
}

/** A refusal may bring a new form token, which every form of the page then has. */
export function takeToken(token: unknown): void {
  if (typeof token !== 'string') return
  for (const input of document.querySelectorAll<HTMLInputElement>('input[name="csrf_token"]')) input.value = token
}

/** What a form would send. No form here has files. */
export const fieldsOf = (form: HTMLFormElement): Record<string, string> =>
  Object.fromEntries(new FormData(form)) as Record<string, string>
