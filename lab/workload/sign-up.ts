import type { SimulatedBrowser } from './browser.ts'
import { getForm } from './forms.ts'

/** Creates an account through the sign-up form, which also signs the browser in. Throws if the site rejects it. */
export async function signUpThroughForm(
  browser: SimulatedBrowser,
  account: { name: string; email: string; password: string }
) {
  const form = getForm((await browser.get('/signup')).body, '/signup')
  const { status } = await browser.post(form.buildSubmission(account))
  if (status !== 303) throw new Error(`signing up ${account.email} returned ${status}`)
}
