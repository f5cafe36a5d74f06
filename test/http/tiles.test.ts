import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import { readTiles, waitForSuggestions } from '../helper/tiles.ts'
import {
  ageTicks,
  createSharedTestList,
  createTestList,
  createTestUser,
  extractVisibleText,
  findHtmlTagAttributes,
  pluckNames,
  setUpSuiteSite,
  TestList
} from '../helper.ts'

const site = setUpSuiteSite('sqlite')
const translate = getTranslatorForLanguage('pt')

const createPrivateList = async (t: TestContext) => createTestList(await createTestUser(t, site))
const createFamilyList = async (t: TestContext) =>
  createSharedTestList({ ana: await createTestUser(t, site), rui: await createTestUser(t, site) })

const describeItems = async (list: TestList) =>
  (await list.getItems())
    .map(({ name, quantity, shop, done }) => `${quantity} ${name}${shop && ` @${shop}`}${done ? ' ✓' : ''}`)
    .sort()

const getTiles = async (list: TestList, language = 'pt') =>
  readTiles(await list.getPage('/habituais', { 'accept-language': language }))

async function buy(list: TestList, ...items: Parameters<TestList['add']>): Promise<void> {
  await list.add(...items)
  await list.buy(...items.map(item => (typeof item === 'string' ? item : String(item.name))))
  await waitForSuggestions(list)
}

/** Presses a tile on a page of the sheet, and follows the redirect. */
async function tap({ user, base }: TestList, page: string, name: string, position = 0) {
  const tile = readTiles(page).filter(other => other.name === name)[position] ?? assert.fail(`no tile for ${name}`)
  const form = new RegExp(`<form method="post" action="${base}/habituais">.*?<section`, 's').exec(page)?.[0] ?? ''
  const fields = Object.fromEntries(findHtmlTagAttributes(form, 'input').map(input => [input.name, input.value]))
  const response = await user.postRaw(tile.action ?? `${base}/habituais`, { ...fields, [tile.field]: tile.entry })
  assert.equal(response.status, 303, response.text)
  const [path = '', fragment = ''] = String(response.headers.location).split('#')
  assert.equal(decodeURIComponent(fragment), tile.id, 'the page returns to the tile')
  return (await user.get(path)).text
}

const getMarkedNames = (page: string) => pluckNames(readTiles(page).filter(({ isMarked }) => isMarked))

describe('the sheet of tiles without scripts', () => {
  test('adds with one tap, takes that back with a second, and moves no tile meanwhile', async t => {
    const list = await createPrivateList(t)
    await buy(list, 'leite', 'funcho', 'quinoa', { name: 'ovos', quantity: 6, shop: 'Mercado' })
    let page = await list.getPage('/habituais')
    const order = pluckNames(readTiles(page))
    for (const name of ['quinoa', 'ovos', 'pilhas', 'parafusos', 'quinoa', 'pilhas']) {
      page = await tap(list, page, name)
      assert.deepEqual(pluckNames(readTiles(page)), order, name)
    }
    assert.deepEqual(getMarkedNames(page), ['ovos', 'ovos', 'parafusos'])
    assert.deepEqual(await describeItems(list), ['1 parafusos', '6 ovos @Mercado'])
  })

  test('does not take tinned tomatoes for the fresh ones of a tile', async t => {
    const { ana: list } = await createFamilyList(t)
    await list.add('tomate')
    await list.buy('tomate')
    await list.type('2 latas de tomate')
    const page = await list.getPage('/habituais')
    const fresh = readTiles(page).find(({ name, details }) => name === 'tomate' && details === '')
    assert.equal(fresh?.isMarked, false)
    const marked = await tap(list, page, 'tomate')
    assert.deepEqual(await describeItems(list), ['1 tomate', '2 tomate'])
    await tap(list, marked, 'tomate')
    assert.deepEqual(await describeItems(list), ['2 tomate'])
  })

  test('keeps a regular in its aisle too, where it has the same state and adds once', async t => {
    const list = await createPrivateList(t)
    await buy(list, { name: 'bananas', quantity: 6 })
    const page = await list.getPage('/habituais')
    const tiles = readTiles(page)
    assert.deepEqual(
      tiles.filter(({ name }) => name === 'bananas').map(({ section }) => section),
      ['regulars', 'produce']
    )
    assert.equal(new Set(tiles.map(({ id }) => id)).size, tiles.length)
    await tap(list, page, 'bananas')
    const marked = await tap(list, page, 'bananas', 1)
    assert.deepEqual(getMarkedNames(marked), ['bananas', 'bananas'])
    assert.deepEqual(await describeItems(list), ['6 bananas'])
    assert.deepEqual(getMarkedNames(await tap(list, marked, 'bananas', 1)), [])
  })

  test('shows an emoji or a picture on a tile, or else its aisle’s symbol', async t => {
    const list = await createPrivateList(t)
    await buy(list, 'vinagre')
    const page = await list.getPage('/habituais')
    assert.match(page, /data-aisle="pantry"><\/span><bdi class="tile-name">vinagre/)
    assert.match(page, /data-picture="05"><\/span><bdi class="tile-name">farinha/)
    assert.match(page, /aria-hidden="true">🍌/)
  })

  test('adds once if a tap is sent twice, and can still take it back', async t => {
    const list = await createPrivateList(t)
    const page = await list.getPage('/habituais')
    await tap(list, page, 'leite')
    const second = await tap(list, page, 'leite')
    assert.deepEqual(await describeItems(list), ['1 leite'])
    await tap(list, second, 'leite')
    assert.deepEqual(await describeItems(list), [])
  })

  test('only says that an item is on the list if the tile did not add it', async t => {
    const { ana, rui } = await createFamilyList(t)
    await ana.add('banana')
    const stalePage = await ana.getPage('/habituais')
    assert.deepEqual(getMarkedNames(stalePage), ['bananas'])
    await rui.add({ name: 'leite', quantity: 2, unit: 'l', shop: 'Lidl' })
    for (const name of ['bananas', 'leite']) {
      const page = await tap(ana, await tap(ana, stalePage, name), name)
      assert.match(extractVisibleText(page), new RegExp(`${name}.{0,3} já está na lista`))
    }
    assert.deepEqual(await describeItems(ana), ['1 banana', '2 leite @Lidl'])
  })

  test('does not take back an item that was changed since, or another user’s addition', async t => {
    const { ana, rui } = await createFamilyList(t)
    const page = await tap(ana, await ana.getPage('/habituais'), 'leite')
    await rui.edit('leite', { quantity: 3 })
    const refused = await tap(ana, page, 'leite')
    assert.ok(extractVisibleText(refused).includes(translate('history.refused.overtaken')))
    await tap(ana, refused, 'leite')
    await tap(ana, await ana.getPage(`/habituais?added=${await rui.add('ovos')}`), 'ovos')
    assert.deepEqual(await describeItems(ana), ['1 ovos', '3 leite'])
  })

  test('returns an item to the basket if the tile took it from there', async t => {
    const { ana } = await createFamilyList(t)
    await ana.add('funcho')
    await ana.edit('funcho', { done: true })
    await ageTicks(site.database, ana)
    const page = await tap(ana, await ana.getPage('/habituais'), 'funcho')
    assert.deepEqual(await describeItems(ana), ['1 funcho'])
    await tap(ana, page, 'funcho')
    assert.deepEqual(await describeItems(ana), ['1 funcho ✓'])
  })

  test('adds for any shop in a shop’s view', async t => {
    const list = await createPrivateList(t)
    await buy(list, { name: 'ovos', shop: 'Mercado' })
    const page = await tap(list, await tap(list, await list.getPage('/habituais?loja=Lidl'), 'ovos'), 'leite')
    assert.deepEqual(await describeItems(list), ['1 leite', '1 ovos'])
    assert.ok(page.includes(`href="${list.base}/?loja=Lidl"`))
  })

  test('finds regulars by a search, and stays with the results after a tap', async t => {
    const list = await createPrivateList(t)
    await buy(list, 'funcho', 'farinha', 'leite')
    const page = await tap(list, await list.getPage('/habituais?q=f'), 'funcho')
    assert.deepEqual(pluckNames(readTiles(page)), ['farinha', 'funcho'])
    assert.deepEqual(getMarkedNames(page), ['funcho'])
  })

  test('rejects values that it never sends', async t => {
    const list = await createPrivateList(t)
    await list.getPage()
    const path = `${list.base}/habituais`
    for (const query of ['added=x', 'added=1--2', 'loja=%00', `loja=${'a'.repeat(141)}`])
      assert.equal((await list.user.get(`${path}?${query}`)).status, 400, query)
    for (const undo of ['', '7', 'x:leite', `7:${'a'.repeat(300)}`])
      assert.equal((await list.user.post(`${path}/anular`, { undo })).status, 400, undo)
    assert.equal((await list.user.post(`${path}/anular`, { undo: '99:leite' })).status, 404)
  })

  test('leaves a flash message alone when a script prefetches it', async t => {
    const list = await createPrivateList(t)
    await list.type('funcho')
    await list.getPage('/habituais', { purpose: 'prefetch' })
    assert.match(await list.getPage(), /class="note success"/)
  })
})

/** A week's shopping in each language: 25 items, of which the last two are milk and eggs, and a recipe of ten. */
const WEEKS = {
  en: {
    items: `bananas|apples|avocados|baby spinach|cucumber|onions|sourdough bread|cheddar|butter|ham|chicken thighs|salmon
frozen peas|pasta|coffee|cereal|crisps|biscuits|orange juice|beer|toilet roll|shampoo|nappies|semi-skimmed milk|12 eggs`,
    recipe: `300 g rice|2 carrots|500 g beef mince|2 sticks celery|3 cloves garlic, crushed|400 g chopped tomatoes
2 bay leaves|150 ml double cream|1 tsp cumin|400 ml coconut milk`
  },
  pt: {
    items: `bananas|maçãs|abacates|espinafres|pepino|cebolas|pão de forma|queijo|manteiga|fiambre|coxas de frango|salmão
ervilhas|massa|café|cereais|batatas fritas|bolachas|sumo|cerveja|papel higiénico|champô|fraldas|6 leite meio-gordo|12 ovos`,
    recipe: `300 g de arroz|2 cenouras|500 g de carne picada|2 talos de aipo|3 dentes de alho|400 g de tomate pelado
2 folhas de louro|200 ml de natas|cominhos q.b.|400 ml de leite de coco`
  },
  es: {
    items: `plátanos|manzanas|aguacates|espinacas|pepino|cebollas|pan de molde|queso|mantequilla|jamón|muslos de pollo|salmón
guisantes|pasta|café|cereales|patatas fritas|galletas|zumo|cerveza|papel higiénico|champú|pañales|6 leche|12 huevos`,
    recipe: `300 g de arroz|2 zanahorias|500 g de carne picada|2 ramas de apio|3 dientes de ajo|400 g de tomate triturado
2 hojas de laurel|200 ml de nata|comino|400 ml de leche de coco`
  }
}

describe('the order of the tiles', () => {
  for (const [language, week] of Object.entries(WEEKS)) {
    for (const kind of ['private', 'shared']) {
      test(`has milk and eggs before a recipe’s ingredients after one week, on a ${kind} list in ${language}`, async t => {
        const list = kind === 'shared' ? (await createFamilyList(t)).ana : await createPrivateList(t)
        const type = async (text: string) => {
          await list.post('/add', { text: text.replaceAll('|', '\n') })
          return pluckNames(await list.getItems())
        }
        const items = await type(week.items)
        const all = await type(week.recipe)
        assert.equal(all.length, 35)
        const staples = items.filter(name => /^(semi-skimmed milk|eggs|leite meio-gordo|ovos|leche|huevos)$/.test(name))
        const ingredients = all.filter(name => !items.includes(name))
        await list.buy(...new Set([...ingredients, ...items]))
        await waitForSuggestions(list)
        const names = pluckNames(await getTiles(list, language))
        assert.equal(staples.length, 2)
        for (const name of staples) assert.ok(names.slice(0, 6).includes(name), `${name} in ${names}`)
        for (const name of ingredients) assert.ok(names.indexOf(name) >= 6, `${name} in ${names}`)
        assert.equal(new Set(names).size, names.length - 24, 'only the leading regulars are repeated')
        for (const name of all) assert.ok(names.includes(name), `${name} has a tile`)
      })
    }
  }

  test('has what is bought often before a staple that was bought once', async t => {
    const list = await createPrivateList(t)
    await buy(list, 'funcho', 'leite')
    await buy(list, 'funcho')
    assert.deepEqual(pluckNames(await getTiles(list)).slice(0, 2), ['funcho', 'leite'])
  })

  test('stays the same when a regular is put on the list', async t => {
    const list = await createPrivateList(t)
    await buy(list, 'funcho', 'leite', 'arroz')
    const order = pluckNames(await getTiles(list))
    await list.add('funcho')
    await waitForSuggestions(list)
    assert.deepEqual(pluckNames(await getTiles(list)), order)
  })

  test('starts with fruit on a new account’s first list, and leaves what was only added in its aisle', async t => {
    const list = new TestList(await createTestUser(t, site), 'first')
    const getFirstTile = async () => readTiles((await list.user.get('/carrinho/habituais')).text)[0]?.name
    assert.equal(await getFirstTile(), 'bananas')
    await list.add('pilhas', 'funcho')
    await waitForSuggestions(list)
    assert.equal(await getFirstTile(), 'bananas')
  })

  test('starts with hardware on a further list, until food is used on it', async t => {
    const groceries = await createPrivateList(t)
    await buy(groceries, 'bananas', 'leite', 'fraldas')
    const getSections = async (list: TestList) => [...new Set((await getTiles(list)).map(({ section }) => section))]
    const workshop = await createTestList(groceries.user)
    assert.deepEqual((await getSections(workshop)).slice(0, 4), ['other', 'household', 'otherLists', 'produce'])
    await buy(workshop, 'lixa', 'café')
    assert.deepEqual(pluckNames(await getTiles(workshop)).slice(0, 3), ['café', 'lixa', 'parafusos'])
    const party = await createTestList(groceries.user)
    await party.add('cerveja')
    assert.deepEqual((await getSections(party)).slice(0, 2), ['regulars', 'produce'])
    assert.deepEqual(pluckNames(await getTiles(groceries)).slice(0, 5), ['leite', 'bananas', 'fraldas', 'café', 'lixa'])
  })

  test('has a regular that does not lead in the aisle that the list chose for it', async t => {
    const list = await createPrivateList(t)
    await list.add('pão')
    await list.edit('pão', { aisle: 'frozen' })
    await waitForSuggestions(list)
    const tiles = (await getTiles(list)).filter(({ name }) => name === 'pão')
    assert.deepEqual(
      tiles.map(({ section }) => section),
      ['frozen']
    )
  })

  test('has nothing from a private list on a shared one, not even a shop', async t => {
    const { ana } = await createFamilyList(t)
    await buy(await createTestList(ana.user), 'anel de noivado', { name: 'leite', shop: 'Farmácia' })
    for (const path of ['/habituais', '/habituais?q=anel'])
      assert.doesNotMatch(await ana.getPage(path), /noivado|Farmácia/)
    await tap(ana, await ana.getPage('/habituais'), 'leite')
    assert.deepEqual(await describeItems(ana), ['1 leite'])
  })
})
