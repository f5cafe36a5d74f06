// Signs in to a sample account of sample.ts, adds an item, and prints the names on its list.
import { SimulatedBrowser } from './browser.ts'
import { getHtmlFormByAction } from './forms.ts'
import { FIRST_LIST_URL_PATH, ScrapedListPage } from './list-page.ts'

const browser = new SimulatedBrowser(process.env.SITE as string, false)
const login = getHtmlFormByAction((await browser.get('/login')).body, '/login')
await browser.post(login.buildSubmission({ email: 'ines@example.org', password: 'palavra-passe-do-guia' }))
const page = new ScrapedListPage((await browser.get(FIRST_LIST_URL_PATH)).body, true)
await page.add({ name: 'Figos', quantity: 1, unit: '', shop: '' }, false)?.send(browser)
const { items } = JSON.parse((await browser.get(FIRST_LIST_URL_PATH, { accept: 'application/json' })).body)
console.log(items.map(({ tipo }: { tipo: string }) => tipo).join(', '))
