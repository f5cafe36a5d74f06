import type { SimulatedBrowser } from './browser.ts'
import { getForm } from './forms.ts'

/** Makes an account through the site's form, by which the browser is signed in. @throws when the site does not take it */
export async function signUpThroughForm(
  browser: SimulatedBrowser,
  account: { name: string; email: string; password: string }
) {
  const form = getForm((await browser.get('/signup')).body, '/signup')
  const { status } = await browser.post(form.buildSubmission(account))
  if (status !== 303) throw new Error(`signing up ${account.email} returned ${status}`)
}
