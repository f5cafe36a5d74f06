/** What a household does on the pages of its list. */
import { scrapeHtmlForms } from '../../lab/workload/forms.ts'
import { TestClient } from '../../test/helper/client.ts'
import { findHtmlTagAttributes } from '../../test/helper/html.ts'
import { getRecipes, listPicked } from '../../test/helper/recipes.ts'
import { createShareTokenViaApi } from '../../test/helper/sharing.ts'
import { buildMultipartForm, generateTestJpeg } from '../../test/helper/uploads.ts'
import { findRowId, type Household, readBody } from './household.ts'
import { Tab } from './tab.ts'

const openList = ({ user, base }: Household['ana'], path = '') => new Tab(user, base).open(path)

export async function addAndChangeItems({ ana }: Household): Promise<void> {
  const tab = await openList(ana)
  await tab.post('rever', { entry: '2 kg quinces\nmustard' })
  await tab.press('', { entry: '2 kg quinces' })
  await tab.press('anular')
  await tab.press('', { entry: '3 quinces £2' })
  await tab.press('preco')
  await tab.press('', { entry: 'quinces' })
  await tab.press('mais')
  await tab.press('', { entry: 'Zenith:\ncapers' })
  await tab.press('tornar-loja')
  await ana.add('capers')
  await ana.add({ name: 'sumac', quantity: 2 }, { name: 'sumac', quantity: 3 })
  await (await tab.open()).press('juntar')
  await (await tab.open('?loja=Lidl')).press('', { entry: 'tahini' })
  await tab.press('so-aqui')

  const page = `artigo/${await findRowId(ana, 'quinces')}`
  await (await tab.open(page)).press('quantidade')
  await (await tab.open(page)).press(page, { note: 'ripe' })
  await (await tab.open(page)).press('quando')
  await tab.open(`${page}/fotografias`)
  const { type, body } = buildMultipartForm({ csrf_token: ana.user.csrf() ?? '' }, [
    { bytes: await generateTestJpeg() }
  ])
  const upload = `${ana.base}/${page}/fotografias`
  await tab.show(upload, await ana.user.send('POST', upload, { headers: { 'content-type': type }, body }))
  await (await tab.open(`${page}/fotografias`)).press(`${page}/fotografias/apagar`)
  await (await tab.open(page)).press('apagar')

  await (await tab.open('/carrinho/')).press('/carrinho/', { entry: 'stamps' })
  await tab.post('/apagar_artigo', { id: String((await ana.user.items())[0]?.id) })
}

export async function goShopping({ ana, rui, meter }: Household): Promise<void> {
  const [first = '', second = '', third = ''] = (await ana.getItems()).map(({ name }) => name)
  const ids = [await findRowId(ana, first), await findRowId(ana, second), await findRowId(ana, third)]
  const [anaTab, ruiTab] = [await openList(ana), await openList(rui)]
  const shown = rui.user.hidden('shown') ?? ''
  for (const done of ids) await anaTab.post('marcar', { done, shown })
  await meter.asVariant('POST /listas/:list/marcar', 'a partner has just ticked it', () =>
    ruiTab.post('marcar', { done: ids[0] as string, shown })
  )
  await (await anaTab.open()).press('limpar')
  await meter.asVariant('POST /listas/:list/marcar', 'a partner has just cleared it', () =>
    ruiTab.post('marcar', { done: ids[1] as string, shown })
  )
  await anaTab.press('compras/pago', { paid: '12.40' })
  await meter.asVariant('GET /listas/:list/sugestoes', 'right after a trip', () =>
    readBody(ana.user.getJson(`${ana.base}/sugestoes?q=ch`))
  )
  // A busier family's last week has more items, so each repeats the same number.
  const picked = listPicked((await anaTab.open('habituais')).html) as string[]
  await anaTab.press('habituais/repetir', { picked: picked.slice(0, 10) })
  await (await anaTab.open('compras')).press('compras/apagar')
}

export async function announceShopping({ ana, rui }: Household): Promise<void> {
  await (await openList(ana)).post('avisar', {})
  await readBody(rui.user.api.post(`${rui.apiPath}/announcements`, { kind: 'shopping' }))
}

export async function pickTiles({ ana }: Household): Promise<void> {
  const tab = await openList(ana, 'habituais')
  const tiles = findHtmlTagAttributes(tab.html, 'button').filter(({ name }) => name === 'entry')
  const entry = tiles.find(tile => tile['aria-pressed'] === 'false')?.value as string
  await tab.press('habituais', {}, entry)
  await tab.press('habituais/anular')
  await tab.post('habituais/esquecer', { entry, seen: '0' })
}

export async function planDinners({ ana, outside }: Household): Promise<void> {
  const tab = await openList(ana, 'receitas/nova')
  await tab.press('receitas/nova', { title: 'Pancakes', ingredients: '2 duck eggs\n100 g spelt flour' })
  const findPage = async () => `receitas/${(await getRecipes(ana)).find(({ title }) => title === 'Pancakes')?.id}`
  const page = await findPage()
  await (await tab.open(`${page}/editar`)).press(`${page}/editar`, { servings: '2' })
  await (await tab.open(page)).press('receitas/rever')
  await tab.press('receitas/adicionar')
  await (await tab.open(page)).press('retirar-receita')

  await tab.post('receita', { entry: outside.recipeSite.serveRecipe() })
  const pasted = { entry: 'Pancakes\nServes 4\n3 duck eggs\n200 g spelt flour' }
  await tab.show('receitas/abrir', await ana.user.post(`${ana.base}/receitas/abrir`, pasted))
  await tab.press('receitas/adicionar')
  await tab.press('substituir-receita')
  await ana.buy('duck eggs', 'spelt flour')
  await (await tab.open('receitas')).press('cozinhado')

  const kept = await findPage()
  await (await tab.open(`${kept}/editar`)).press(`${kept}/apagar`)
  await tab.press('receitas/anular')
  await (await tab.open(`${kept}/editar`)).press(`${kept}/apagar`)
}

export async function arrangeAisles({ ana }: Household): Promise<void> {
  const tab = await openList(ana, 'corredores')
  await tab.press('corredores/nome', { name: 'Garden' })
  await tab.press('corredores/apagar')
  await tab.press('corredores/mover', { name: /data-aisle="([^"]+)/.exec(tab.html)?.[1] as string, end: '1' })
  await tab.press('corredores/esquecer')
  await tab.press('corredores/anular')
  for (const learns of ['0', '1']) await tab.press('lojas/aprender', { learns })
  for (const aisles of ['0', '1']) await (await tab.open('corredores')).press('corredores', { aisles })
  await ana.add({ name: 'bagels', shop: 'Corner' }, { name: 'pretzels', shop: 'Corner' })
  await (await tab.open('corredores?loja=Corner')).post('lojas/mover', { shop: 'Corner', name: 'bagels', end: '1' })
  await tab.post('lojas/esquecer', { shop: 'Corner' })
  await (await tab.open('corredores?loja=Corner')).press('corredores/loja', { shop_name: 'Market' })
}

export async function browseHistory({ ana }: Household): Promise<void> {
  const version = await ana.add('tamarind')
  const tab = await openList(ana, 'historico')
  const undo = scrapeHtmlForms(tab.html).find(({ action }) => action.endsWith('/anular'))
  await tab.press(undo?.action as string)
  await (await tab.open(`historico/${version}`)).press(`historico/${version}/repor`)
}

export async function shopAsGuest({ ana, scope, site }: Household): Promise<void> {
  const link = `/p/${await createShareTokenViaApi(ana.user, ana.id, { may: 'write', days: 1 }, 'guest-links')}`
  const tab = await new Tab(new TestClient(scope, site), link).open(link)
  for (let count = 0; count < 2; count++) await tab.press(link, { entry: 'lychees' })
  await tab.press('mais')
  await tab.press('anular')
  await tab.post('marcar', { done: await findRowId(ana, 'lychees') })
}
