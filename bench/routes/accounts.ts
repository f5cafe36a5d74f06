/** What users do with their accounts. */
import { generateAccountDetails, TestClient } from '../../test/helper/client.ts'
import { submitLoginAtTestProvider } from '../../test/helper/openid.ts'
import type { Household } from './household.ts'
import { Tab } from './tab.ts'

const openNewTab = ({ scope, site }: Household, path: string) => new Tab(new TestClient(scope, site)).open(path)

const toNewPassword = (password: string) => ({ new_password: password, new_password_again: password })

export async function manageAccount(household: Household): Promise<void> {
  const { user } = household.ana
  const { password } = user.account
  const tab = await new Tab(user).open('/conta')
  await tab.press('/idioma', { language: 'en' })
  await tab.press('/conta/identidade', { password, name: `Ana ${user.address}` })
  await (await tab.open('/conta/tokens')).press('/conta/tokens', {
    password,
    name: 'script',
    scope: 'read',
    days: '90'
  })
  await (await tab.open('/conta/tokens')).press('/conta/tokens/revogar')
  await (await tab.open('/conta/ligar')).press('/conta/ligar', { password })
  await (await tab.open('/conta/desligar')).press('/conta/desligar')
  await (await openNewTab(household, '/login')).press('/login', { ...user.account })
  await (await tab.open('/conta')).press('/conta/sessoes', { password })
  await tab.press('/conta/password', { password, ...toNewPassword(password) })
  await tab.press('/logout')
}

/** A newcomer has no history, so these requests differ only by the size of the site. */
export async function joinSite(household: Household): Promise<void> {
  const { scope, outside } = household
  const { provider, mailbox } = outside
  const account = generateAccountDetails()
  const { email, password } = account
  await (await openNewTab(household, '/signup')).press('/signup', { ...account })
  const tab = await (await openNewTab(household, '/recuperar')).press('/recuperar', { email })
  const link = await mailbox.waitForResetLink(email)
  await (await tab.open(link)).press(link, toNewPassword(password))

  const visitProvider = async ({ client }: Tab, path: string, login: string) => {
    const { location = '' } = (await client.get(path)).headers
    return new Tab(client).open(await submitLoginAtTestProvider(scope, provider, location, { login }))
  }
  const known = provider.add(email, { email, email_verified: true })
  const linked = await visitProvider(await openNewTab(household, '/login'), '/login/openid', known)
  await linked.press('/login/openid/join', { password })
  await (await linked.open('/conta/openid')).press('/conta/openid', { password })

  const other = generateAccountDetails()
  const withoutEmail = provider.add(other.email, { name: other.name })
  const newcomer = await visitProvider(await openNewTab(household, '/login'), '/login/openid', withoutEmail)
  await newcomer.press('/login/openid/email', { email: other.email })
  const confirmed = await visitProvider(newcomer, '/conta/openid/entrar', withoutEmail)
  await confirmed.press('/conta/openid/palavra-passe', toNewPassword(password))
}

/** Deletes Rui's account, and then Ana's with the family's list. */
export async function deleteAccounts({ ana, rui }: Household): Promise<void> {
  for (const { user } of [rui, ana]) {
    await (await new Tab(user).open('/conta/apagar')).press('/conta/apagar', { password: user.account.password })
  }
}
