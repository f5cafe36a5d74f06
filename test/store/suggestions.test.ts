import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { getPurchaseRecencyScore } from '../../src/lists/suggestions/queries.ts'
import {
  createSuggestionService,
  filterByNamePrefix,
  type SuggestionService
} from '../../src/lists/suggestions/service.ts'
import type { Store } from '../../src/open-store.ts'
import { buildAdditionEvent } from '../helper/change-events.ts'
import { forEachEngine, pluckNames, setUpSuiteSite } from '../helper.ts'

const DAY_MS = 86_400_000
const now = Date.UTC(2026, 10, 27)

forEachEngine('suggestions', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  let store: Store
  let suggestions: SuggestionService
  const failures: unknown[] = []
  before(() => {
    store = site.stores[0]
    suggestions = createSuggestionService(store, error => failures.push(error))
  })

  let lastAccount = 0
  const newAccountId = () => ++lastAccount
  const purchase = (name: string, overrides: object = {}) => ({
    name,
    shop: 'Mercado',
    unit: '',
    thousandths: 1000,
    ...overrides
  })
  const remember = async (accountId: number, name: string, at = now, overrides: object = {}) => {
    suggestions.listen(buildAdditionEvent(accountId, [purchase(name, overrides)], at))
    await suggestions.whenIdle()
    assert.deepEqual(failures, [])
  }
  const suggestNames = async (accountId: number, text: string, limit?: number) =>
    (await suggestions.suggest(store.createSession(), accountId, text, limit)).map(suggestion => suggestion.name)

  test('carry the unit, quantity and shop of the latest purchase', async () => {
    const account = newAccountId()
    await remember(account, 'Laranjas', now - DAY_MS)
    await remember(account, 'laranjas', now, { shop: 'Pingo Doce', unit: 'kg', thousandths: 1500 })
    assert.deepEqual(await suggestions.suggest(store.createSession(), account, 'lar'), [
      { name: 'laranjas', shop: 'Pingo Doce', unit: 'kg', thousandths: 1500, boughtAt: now }
    ])
  })

  test('match regardless of accents, case and spacing', async () => {
    const account = newAccountId()
    for (const name of [
      'Pão de Mafra',
      'AÇÚCAR',
      'Crème  fraîche',
      'İncir',
      'ｆｕｌｌ',
      'Ώμος',
      '한국 배',
      'Weißwurst',
      'Øl',
      'Kellogg’s'
    ])
      await remember(account, name)
    for (const [text, name] of [
      ['pao', 'Pão de Mafra'],
      ['PÃO DE', 'Pão de Mafra'],
      ['acu', 'AÇÚCAR'],
      ['creme fr', 'Crème  fraîche'],
      [' crème ', 'Crème  fraîche'],
      ['inc', 'İncir'],
      ['full', 'ｆｕｌｌ'],
      ['ωμ', 'Ώμος'],
      ['한국', '한국 배'],
      ['weiss', 'Weißwurst'],
      ['WEIẞ', 'Weißwurst'],
      ['ol', 'Øl'],
      ["kellogg's", 'Kellogg’s'],
      ['kellogg´s', 'Kellogg’s']
    ] as const) {
      assert.deepEqual(await suggestNames(account, text), [name], text)
    }
  })

  test('rank prefix matches before word matches, each by frequency and recency', async () => {
    const account = newAccountId()
    for (const [name, ...days] of [
      ['Leite', 1, 8, 15, 22],
      ['Leite condensado', 400, 400, 400, 400, 400, 400],
      ['Leite de coco', 2],
      ['Pão de leite', 1, 2, 3, 4, 5, 6],
      ['Meio-leite', 1],
      ['Deleite', 1, 1, 1]
    ] as [string, ...number[]][])
      for (const day of days) await remember(account, name, now - day * DAY_MS)
    assert.deepEqual(await suggestNames(account, 'lei'), [
      'Leite',
      'Leite de coco',
      'Leite condensado',
      'Pão de leite',
      'Meio-leite'
    ])
    assert.deepEqual(await suggestNames(account, 'le'), ['Leite', 'Leite de coco', 'Leite condensado'])
    assert.deepEqual(await suggestNames(account, '', 2), ['Pão de leite', 'Leite'])
    assert.deepEqual(await suggestNames(account, 'xyz'), [])
  })

  test('treat LIKE wildcards and special characters literally', async () => {
    const account = newAccountId()
    const specialNames = [
      'Leite 0%',
      'Leite 50',
      'Sal!fino',
      'Sal fino',
      'a_b c',
      'axb c',
      'C:\\x',
      `d'água`,
      'Vinho "x"'
    ]
    for (const name of specialNames) await remember(account, name)
    assert.deepEqual(await suggestNames(account, 'leite 0%'), ['Leite 0%'])
    assert.deepEqual(await suggestNames(account, 'sal!'), ['Sal!fino'])
    assert.deepEqual(await suggestNames(account, 'a_b'), ['a_b c'])
    assert.deepEqual(await suggestNames(account, 'c:\\'), ['C:\\x'])
    assert.deepEqual(await suggestNames(account, `d'ag`), [`d'água`])
    assert.deepEqual(await suggestNames(account, '%%%'), [])
    assert.deepEqual(await suggestNames(account, '\u0000leite\u0000 0'), ['Leite 0%'])
    assert.equal((await suggestNames(account, '')).length, 8)
  })

  test('match the same names in SQL and, for shared lists, in memory', async () => {
    const account = newAccountId()
    for (const name of ['Leite', 'Pão de leite', 'Meio-leite', 'Deleite', 'LEITÃO 10% gordo', 'Chá a_b', 'Chá axb'])
      await remember(account, name)
    const all = await suggestions.suggest(store.createSession(), account, '')
    for (const text of ['', 'le', 'LEI', 'eite', 'de l', 'meio-l', '10%', 'a_b', 'xyz'])
      assert.deepEqual(pluckNames(filterByNamePrefix(all, text)), await suggestNames(account, text), text)
  })

  test("never include another account's names", async () => {
    const [ana, rui] = [newAccountId(), newAccountId()]
    await remember(ana, 'Medicamento')
    await remember(rui, 'Medronho')
    for (const text of ['', 'm', 'med', 'MEDI']) {
      assert.deepEqual(
        await suggestNames(ana, text),
        text === '' || 'medicamento'.startsWith(text.toLowerCase()) ? ['Medicamento'] : []
      )
      assert.ok(!(await suggestNames(rui, text)).includes('Medicamento'), text)
    }
    assert.equal(await suggestions.remove(store.createSession(), rui, 'Medicamento', now), false)
    assert.deepEqual(await suggestNames(ana, ''), ['Medicamento'])
  })

  test('are deleted by any spelling, unless the item was bought again in the meantime', async () => {
    const account = newAccountId()
    await remember(account, 'Pão', now)
    await remember(account, 'Pão', now + 1000)
    assert.equal(await suggestions.remove(store.createSession(), account, 'pao', now), false)
    assert.equal(await suggestions.remove(store.createSession(), account, 'pao', now + 1000), true)
    assert.equal(await suggestions.remove(store.createSession(), account, 'pao', now + 1000), false)
    assert.deepEqual(await suggestNames(account, ''), [])
  })

  test('offer the latest form of a product, and count the purchases of all its forms', async () => {
    const account = newAccountId()
    for (const [index, name] of ['limões', 'limões', 'limão', 'limão', 'lima', 'lima', 'lima'].entries())
      await remember(account, name, now + index)
    for (const text of ['', 'li', 'lim']) assert.deepEqual(await suggestNames(account, text), ['limão', 'lima'], text)
    assert.deepEqual(await suggestNames(account, '', 1), ['limão'])
    assert.deepEqual(await suggestNames(account, 'limoe'), ['limão'])
  })

  test('are deleted in all forms of a product, of which pepper and peppers are two', async () => {
    const account = newAccountId()
    for (const name of ['iogurtes naturais', 'pepper', 'peppers']) await remember(account, name)
    await remember(account, 'iogurte natural', now + 1)
    const remove = (name: string, seenAt: number) => suggestions.remove(store.createSession(), account, name, seenAt)
    assert.equal(await remove('iogurtes naturais', now), false)
    assert.deepEqual(await suggestNames(account, ''), ['iogurte natural', 'peppers', 'pepper'])
    for (const name of ['iogurte natural', 'pepper']) assert.equal(await remove(name, now + 1), true)
    assert.deepEqual(await suggestNames(account, ''), ['peppers'])
  })

  test('are trimmed to the highest scores, even with many ties', async () => {
    const account = newAccountId()
    suggestions.listen(
      buildAdditionEvent(
        account,
        Array.from({ length: 30 }, (_, n) => purchase(`Artigo ${n}`)),
        now
      )
    )
    await suggestions.whenIdle()
    await remember(account, 'Antigo', now - 300 * DAY_MS)
    await remember(account, 'Novo', now + DAY_MS)
    assert.equal(await store.suggestions.trim(store.createSession(), account, 20), 12)
    const remaining = await suggestNames(account, '', 100)
    assert.equal(remaining.length, 20)
    assert.equal(remaining[0], 'Novo')
    assert.ok(!remaining.includes('Antigo'))
    assert.equal(await store.suggestions.trim(store.createSession(), account, 20), 0)
  })

  test('count both purchases when two servers first record a name concurrently', async () => {
    const account = newAccountId()
    const other = createSuggestionService(site.stores[1], error => failures.push(error))
    const purchases = Array.from({ length: 40 }, (_, n) => purchase(`Artigo ${n}`))
    for (const service of [suggestions, other]) service.listen(buildAdditionEvent(account, purchases, now))
    await Promise.all([suggestions.whenIdle(), other.whenIdle()])
    assert.deepEqual(failures, [])
    const scores = await site.database.query(`select score from remembered where account_id = ${account}`)
    assert.equal(scores.length, 40)
    for (const { score } of scores) assert.equal(Number(score), 2 * getPurchaseRecencyScore(now))
  })

  test('are written in one statement for the new and known names of a change', async t => {
    const account = newAccountId()
    await remember(account, 'Leite')
    const db = store.createSession()
    // Rules out a trim.
    t.mock.method(Math, 'random', () => 0.5)
    const service = createSuggestionService({ ...store, createJobSession: () => db }, error => failures.push(error))
    service.listen(buildAdditionEvent(account, [purchase('Sal'), purchase('LEITE'), purchase('Alho')], now))
    await service.whenIdle()
    assert.equal(db.roundTrips, 1)
    assert.deepEqual(await suggestNames(account, ''), ['LEITE', 'Sal', 'Alho'])
  })

  test('apply queued additions and removals in order, each to its own account', async () => {
    const [ana, rui] = [newAccountId(), newAccountId()]
    suggestions.listen(
      buildAdditionEvent(ana, [purchase('Pão'), purchase('pao', { shop: 'Padaria' }), purchase('Sal')], now)
    )
    suggestions.listen(buildAdditionEvent(rui, [purchase('PÃO'), purchase('-')], now))
    const detail = { items: [{ id: 1, before: purchase('Sal'), after: null }] }
    suggestions.listen({ actorId: ana, at: now, listId: 1, version: 1, kind: 'remove', detail, added: [] })
    suggestions.listen(buildAdditionEvent(rui, [purchase('Sal')], now))
    await suggestions.whenIdle()
    assert.deepEqual(failures, [])
    const readPurchases = async (account: number) =>
      (await store.suggestions.findTop(store.createSession(), account, 10)).map(
        ({ name, shop, score }) => `${score / getPurchaseRecencyScore(now)} ${name} @${shop}`
      )
    assert.deepEqual(await readPurchases(ana), ['2 pao @Padaria'])
    assert.deepEqual(await readPurchases(rui), ['1 Sal @Mercado', '1 PÃO @Mercado'])
  })

  test('return to the use before a deleted item, also once the oldest uses are cut off', async () => {
    const account = newAccountId()
    for (let n = 0; n < 15; n++) await remember(account, 'Chá 🍵', now + n, { shop: `Loja ${n}` })
    const items = [13, 14].map(id => ({ id, before: purchase('Chá 🍵', { shop: `Loja ${id}` }), after: null }))
    suggestions.listen({
      actorId: account,
      at: now,
      listId: 1,
      version: 1,
      kind: 'remove',
      detail: { items },
      added: []
    })
    await suggestions.whenIdle()
    const expected = purchase('Chá 🍵', { shop: 'Loja 12', boughtAt: now + 12 })
    assert.deepEqual(await suggestions.suggest(store.createSession(), account, ''), [expected])
  })

  test('have scores that halve every 30 days and stay finite until 2100', () => {
    const twice = 2 * getPurchaseRecencyScore(now - 30 * DAY_MS)
    assert.ok(Math.abs(twice / getPurchaseRecencyScore(now) - 1) < 1e-12)
    assert.ok(Number.isFinite(getPurchaseRecencyScore(Date.UTC(2100, 0)) * 10_000))
  })
})
