// Creates the lab guide's sample accounts and items through the site's forms, once the site is ready. Idempotent.
import { setTimeout as sleep } from 'node:timers/promises'
import { SimulatedBrowser } from './browser.ts'
import { getHtmlFormByAction } from './forms.ts'
import { FIRST_LIST_URL_PATH, ScrapedListPage } from './list-page.ts'
import { signUpSimulatedBrowser } from './sign-up.ts'

const site = process.env.SITE ?? 'http://localhost:8080'
const password = 'palavra-passe-do-guia'
const accounts = [
  {
    name: 'Inês',
    email: 'ines@example.org',
    items: [
      ['Laranjas', 5, 'Mercado da Ribeira'],
      ['Peras', 3, 'Mercado da Ribeira']
    ]
  },
  { name: 'Duarte', email: 'duarte@example.org', items: [['Maçãs', 2, 'Mercado da Ribeira']] }
] as const

async function isReady(): Promise<boolean> {
  try {
    return (await new SimulatedBrowser(site, false).get('/health/ready', { timeoutMs: 2_000 })).status === 200
  } catch {
    return false
  }
}

async function seedAccount(account: (typeof accounts)[number]): Promise<void> {
  const browser = new SimulatedBrowser(site)
  const fetchList = async () => browser.get(FIRST_LIST_URL_PATH, { accept: 'application/json' })
  const login = getHtmlFormByAction((await browser.get('/login')).body, '/login')
  await browser.post(login.buildSubmission({ email: account.email, password }))
  // Only add items to a new account, so that items that its owner deleted do not return on the next start.
  if ((await fetchList()).status !== 200) {
    await signUpSimulatedBrowser(browser, { name: account.name, email: account.email, password })
    for (const [name, quantity, shop] of account.items) {
      const page = new ScrapedListPage((await browser.get(FIRST_LIST_URL_PATH)).body, true)
      await page.add({ name, quantity, unit: '', shop }, false)?.send(browser)
    }
  }
  browser.close()
  console.log(`sample data: ${account.email} (${password})`)
}

for (let tries = 0; !(await isReady()); tries += 1) {
  if (tries === 240) throw new Error(`${site} was not ready within four minutes`)
  await sleep(1_000)
}
for (const account of accounts) await seedAccount(account)
