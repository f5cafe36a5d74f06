import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createTestList, setUpSuiteSite, type TestList } from '../helper.ts'

describe('a paste', () => {
  const site = setUpSuiteSite('sqlite', { household: true })
  const readRows = async (list: TestList) =>
    (await list.getItems())
      .map(({ quantity, unit, name, note, price }) =>
        [quantity, unit, name, note && `(${note})`, price].filter(Boolean).join(' ')
      )
      .sort()
  async function paste(texts: string[], language = 'en'): Promise<string[]> {
    const list = await createTestList(site.users.ana)
    for (const text of texts) {
      const headers = { 'accept-language': language }
      assert.equal((await list.user.api.post(`${list.apiPath}/add`, { text }, { headers })).status, 200)
    }
    return readRows(list)
  }

  const PAIRS = {
    en: [
      ['thumb-sized piece of ginger', '2cm ginger'],
      ['fresh coriander', 'a bunch of coriander'],
      ['thyme sprigs', 'thyme leaves'],
      ['50 g parmesan, grated', 'grated parmesan'],
      ['50 g parmesan cheese, grated', '50 g grated parmesan cheese'],
      ['2 mozzarella balls', '125 g mozzarella'],
      ['2 x 500 g beef mince', '500 g beef mince'],
      ['300 g prawns', '200 g prawns, thawed if frozen'],
      ['1 tsp dried thyme', '1 tsp dry thyme'],
      ['50 g olives, sliced', '50 g sliced olives'],
      ['10g (½ oz) ginger root', '20g (3/4 oz) ginger root'],
      ['1" piece of ginger', '20 g ginger'],
      ['Freshly-ground black pepper', '1 tsp pepper'],
      ['1 tbsp plain ﬂour', '100 g flour'],
      ['1 cup warm water (110–115º F)', '100 ml water'],
      ['120 ml dry white wine', '100 ml white wine'],
      ['400 g spaghetti or other pasta', '200 g uncooked spaghetti']
    ],
    de: [
      ['100 g Käse, gerieben', '100 g geriebener Käse'],
      ['1 Dose Tomaten, gehackt', '1 Dose gehackte Tomaten'],
      ['50 g Mandeln, gehackt', '50 g gehackte Mandeln'],
      ['50 g Speck, gewürfelt', '50 g gewürfelter Speck'],
      ['Petersilie, gehackt', 'gehackte Petersilie'],
      ['1 TL Zimt', 'Zimt Prise'],
      ['2 Birnen', '1 Birne frisch'],
      ['200 g Butter', '30 g Butter, in Flocken'],
      ['1 Prise Pfeffer', '1 TL Pfeffer, gemahlen'],
      ['2 EL Olivenöl', '1 EL Olivenoel'],
      ['1 TL Chili-Pulver', '1 TL Chilipulver'],
      ['2 EL Soja-Sauce', '1 EL Sojasoße'],
      ['Milch oder Wasser zum Einweichen', '1 l Milch'],
      ['mind. 4 Lorbeerblätter', '1 Lorbeerblatt']
    ]
  }
  for (const [language, pairs] of Object.entries(PAIRS)) {
    test(`of two recipes gives one row for two wordings of a product (${language})`, async () => {
      const servings = language === 'de' ? 'Für 2 Personen' : 'Serves 2'
      for (const pair of pairs) {
        const rows = await paste(
          pair.map((line, index) => `# Dish ${index}\n${servings}\n${line}`),
          language
        )
        assert.equal(rows.length, 1, rows.join(' | '))
      }
    })
  }

  test('of two recipes keeps different products apart', async () => {
    for (const pair of [
      ['4 tomatoes, chopped', 'chopped tomatoes'],
      ['500 g beef', '500 g beef, minced'],
      ['1 tsp coriander', 'a bunch of coriander'],
      ['1 tsp dried thyme', 'fresh thyme'],
      ['100 ml milk', '100 ml milk (oat)'],
      ['50 g butter', '50 g butter or cannellini beans']
    ])
      assert.equal((await paste(pair.map((line, index) => `# Dish ${index}\nServes 2\n${line}`))).length, 2, pair[1])
  })

  test('says that a row’s pieces are small only if all of them are', async () => {
    const soup = '# Soup\nServes 2\n2 small onions\n\n# Stew\nServes 2\n'
    assert.deepEqual(await paste([`${soup}3 onions`]), ['5 onions'])
    assert.deepEqual(await paste([`${soup}3 small onions`]), ['5 onions (small)'])
  })

  test('of a recipe leaves out its prices, in any currency', async () => {
    const rows = await paste([
      'salt £1',
      'Burgers\nServes 4\n4 buns ($2.99)\n500 g beef mince (£4.50)\n1 onion, diced ($0.32)'
    ])
    assert.deepEqual(rows, ['1 onion', '1 salt 1', '4 buns', '500 g beef mince'])
  })

  test('of a list keeps its prices, even if it has a recipe’s measures', async () => {
    const measures = '2 tbsp oil\n1 tsp cumin'
    assert.deepEqual(await paste([`${measures}\nham £2`]), ['1 ham 2', '1 tsp cumin', '2 tbsp oil'])
    assert.deepEqual(await paste([`${measures}\nham £2 (smoked)`]), ['1 ham (smoked) 2', '1 tsp cumin', '2 tbsp oil'])
    assert.deepEqual(await paste([`${measures}\nham (£2)`]), ['1 ham', '1 tsp cumin', '2 tbsp oil'])
  })

  test('of a list puts a price in another currency into its note, and adds the other lines', async () => {
    assert.deepEqual(await paste(['salt £1', 'coffee 189 CZK\n3 yoghurts for $2\nham €8.99/kg\ntea £2']), [
      '1 coffee (189.00 CZK)',
      '1 ham (8.99 EUR/kg)',
      '1 salt 1',
      '1 tea 2',
      '3 yoghurts (2.00 USD/3)'
    ])
    assert.deepEqual(await paste(['coffee $4\ntea £2']), ['1 coffee 4', '1 tea (2.00 GBP)'])
  })
})
