import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { scoreOf } from '../../src/lists/suggestions/queries.ts'
import { type Suggestions, suggestionRules } from '../../src/lists/suggestions/service.ts'
import type { Store } from '../../src/open-store.ts'
import { forEachEngine, twoStores } from '../helper.ts'

const DAY_MS = 86_400_000
const now = Date.UTC(2026, 10, 27)

forEachEngine('remembered names', engine => {
  const site = twoStores(engine)
  let store: Store
  let suggestions: Suggestions
  const failures: unknown[] = []
  before(() => {
    store = site.stores[0]
    suggestions = suggestionRules(store, error => failures.push(error))
  })

  let lastAccount = 0
  const newAccountId = () => ++lastAccount
  const bought = (name: string, more: object = {}) => ({ name, shop: 'Mercado', unit: '', thousandths: 1000, ...more })
  const remember = async (accountId: number, name: string, at = now, more: object = {}) => {
    suggestions.remember(accountId, [bought(name, more)], at)
    await suggestions.settled()
    assert.deepEqual(failures, [])
  }
  const names = async (accountId: number, text: string, limit?: number) =>
    (await suggestions.suggest(store.begin(), accountId, text, limit)).map(one => one.name)

  test('come back with the unit, quantity and shop of the last time', async () => {
    const account = newAccountId()
    await remember(account, 'Laranjas', now - DAY_MS)
    await remember(account, 'laranjas', now, { shop: 'Pingo Doce', unit: 'kg', thousandths: 1500 })
    assert.deepEqual(await suggestions.suggest(store.begin(), account, 'lar'), [
      { name: 'laranjas', shop: 'Pingo Doce', unit: 'kg', thousandths: 1500, boughtAt: now }
    ])
  })

  test('are found whatever accents, capitals and spaces are written', async () => {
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
      assert.deepEqual(await names(account, text), [name], text)
    }
  })

  test('that begin so come first, then those with such a word, each by how often and how lately', async () => {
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
    assert.deepEqual(await names(account, 'lei'), [
      'Leite',
      'Leite de coco',
      'Leite condensado',
      'Pão de leite',
      'Meio-leite'
    ])
    assert.deepEqual(await names(account, 'le'), ['Leite', 'Leite de coco', 'Leite condensado'])
    assert.deepEqual(await names(account, '', 2), ['Pão de leite', 'Leite'])
    assert.deepEqual(await names(account, 'xyz'), [])
  })

  test('take what stands for something in a pattern as it is written', async () => {
    const account = newAccountId()
    const all = ['Leite 0%', 'Leite 50', 'Sal!fino', 'Sal fino', 'a_b c', 'axb c', 'C:\\x', `d'água`, 'Vinho "x"']
    for (const name of all) await remember(account, name)
    assert.deepEqual(await names(account, 'leite 0%'), ['Leite 0%'])
    assert.deepEqual(await names(account, 'sal!'), ['Sal!fino'])
    assert.deepEqual(await names(account, 'a_b'), ['a_b c'])
    assert.deepEqual(await names(account, 'c:\\'), ['C:\\x'])
    assert.deepEqual(await names(account, `d'ag`), [`d'água`])
    assert.deepEqual(await names(account, '%%%'), [])
    assert.deepEqual(await names(account, '\u0000leite\u0000 0'), ['Leite 0%'])
    assert.equal((await names(account, '')).length, 8)
  })

  test("are never another account's", async () => {
    const [ana, rui] = [newAccountId(), newAccountId()]
    await remember(ana, 'Medicamento')
    await remember(rui, 'Medronho')
    for (const text of ['', 'm', 'med', 'MEDI']) {
      assert.deepEqual(
        await names(ana, text),
        text === '' || 'medicamento'.startsWith(text.toLowerCase()) ? ['Medicamento'] : []
      )
      assert.ok(!(await names(rui, text)).includes('Medicamento'), text)
    }
    assert.equal(await suggestions.forget(store.begin(), rui, 'Medicamento', now), false)
    assert.deepEqual(await names(ana, ''), ['Medicamento'])
  })

  test('are forgotten by any flavor, but not when they were bought again meanwhile', async () => {
    const account = newAccountId()
    await remember(account, 'Pão', now)
    await remember(account, 'Pão', now + 1000)
    assert.equal(await suggestions.forget(store.begin(), account, 'pao', now), false)
    assert.equal(await suggestions.forget(store.begin(), account, 'pao', now + 1000), true)
    assert.equal(await suggestions.forget(store.begin(), account, 'pao', now + 1000), false)
    assert.deepEqual(await names(account, ''), [])
  })

  test('are kept up to a number, the best of them, also where many score alike', async () => {
    const account = newAccountId()
    suggestions.remember(
      account,
      Array.from({ length: 30 }, (_, n) => bought(`Artigo ${n}`)),
      now
    )
    await suggestions.settled()
    await remember(account, 'Antigo', now - 300 * DAY_MS)
    await remember(account, 'Novo', now + DAY_MS)
    assert.equal(await store.remembered.trim(store.begin(), account, 20), 12)
    const left = await names(account, '', 100)
    assert.equal(left.length, 20)
    assert.equal(left[0], 'Novo')
    assert.ok(!left.includes('Antigo'))
    assert.equal(await store.remembered.trim(store.begin(), account, 20), 0)
  })

  test('that two servers remember for the first time at once count both times', async () => {
    const account = newAccountId()
    const other = suggestionRules(site.stores[1], error => failures.push(error))
    const more = Array.from({ length: 40 }, (_, n) => bought(`Artigo ${n}`))
    for (const one of [suggestions, other]) one.remember(account, more, now)
    await Promise.all([suggestions.settled(), other.settled()])
    assert.deepEqual(failures, [])
    const scores = await site.database.query(`select score from remembered where account_id = ${account}`)
    assert.equal(scores.length, 40)
    for (const { score } of scores) assert.equal(Number(score), 2 * scoreOf(now))
  })

  test('keep their order as time goes by, and are comparable for ever', () => {
    const twice = 2 * scoreOf(now - 30 * DAY_MS)
    assert.ok(Math.abs(twice / scoreOf(now) - 1) < 1e-12)
    assert.ok(Number.isFinite(scoreOf(Date.UTC(2100, 0)) * 10_000))
  })
})
