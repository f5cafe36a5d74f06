import type { SimulatedBrowser } from './browser.ts'
import { getHtmlFormByAction } from './forms.ts'

/** Creates an account through the sign-up form, which also signs the browser in. Throws if the site rejects it. */
export async function signUpSimulatedBrowser(
  browser: SimulatedBrowser,
  account: { name: string; email: string; password: string }
) {
  const form = getHtmlFormByAction((await browser.get('/signup')).body, '/signup')
  const { status } = await browser.post(form.buildSubmission(account))
  if (status !== 303) throw new Error(`signing up ${account.email} returned ${status}`)
}
