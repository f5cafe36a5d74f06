import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  createTestList,
  createTestUser,
  extractVisibleText,
  findHtmlInputByName,
  findHtmlTagAttributes,
  setUpSuiteSite,
  TestList,
  type TestUser
} from '../helper.ts'

const speaking = (language: string) => ({ headers: { 'accept-language': language } })

describe('German and Brazilian Portuguese', () => {
  const site = setUpSuiteSite('sqlite')

  const type = async ({ user, apiPath }: TestList, language: string, text: string) =>
    assert.equal((await user.api.post(`${apiPath}/add`, { text }, speaking(language))).status, 200)
  const exportAs = async ({ user, apiPath }: TestList, language: string, format: string) =>
    (await user.api.get(`${apiPath}/export?format=${format}`, speaking(language))).text
  const describeItems = async (list: TestList) =>
    (await list.getItems()).map(({ quantity, unit, name, price, aisle }) => [quantity, unit, name, price, aisle]).sort()

  async function importAs(user: TestUser, language: string, raw: string): Promise<TestList> {
    const headers = { 'content-type': 'text/plain', 'accept-language': language }
    const response = await user.api.post('/import', undefined, { headers, raw })
    assert.equal(response.status, 201, response.text)
    return new TestList(user, (response.json() as { lists: { id: string }[] }).lists[0]?.id ?? '')
  }

  test('a request gets its language, English for one that we lack, and otherwise the route’s default', async t => {
    const user = await createTestUser(t, site)
    for (const [header, page, api] of [
      ['de-DE,de;q=0.9', 'de', 'de'],
      ['pt-BR', 'pt-BR', 'pt-BR'],
      ['tlh', 'en-GB', 'en'],
      ['*', 'pt-PT', 'en']
    ] as const) {
      const { text } = await user.get('/conta', speaking(header).headers)
      assert.equal(findHtmlTagAttributes(text, 'html')[0]?.lang, page)
      assert.equal((await user.api.get('/lists/999999', speaking(header))).headers['content-language'], api)
    }
  })

  test('the footer’s choice of a regional language is kept', async t => {
    const user = await createTestUser(t, site)
    const buttons = findHtmlTagAttributes((await user.get('/conta')).text, 'button')
    assert.ok(buttons.some(({ name, value }) => name === 'lang' && value === 'pt-BR'))
    await user.post('/idioma', { lang: 'pt-BR', next: '/conta' })
    assert.match(extractVisibleText((await user.get('/conta')).text), /senha/i)
  })

  test('a German line has its amount, price and aisle, and the page has German tiles', async t => {
    const list = await createTestList(await createTestUser(t, site))
    await type(list, 'de', '2 kg Äpfel 2,49 €\nQuittenkernbrot\n1,5 l Apfelsaft')
    assert.deepEqual(await describeItems(list), [
      [1, '', 'Quittenkernbrot', null, 'bakery'],
      [1.5, 'l', 'Apfelsaft', null, 'drinks'],
      [2, 'kg', 'Äpfel', 2.49, 'produce']
    ])
    assert.match(extractVisibleText(await list.getPage('/', speaking('de').headers)), /1,5 l/)
    assert.match(extractVisibleText(await list.getPage('/habituais', speaking('de').headers)), /Kartoffeln/)
  })

  test('Brazilians get their tiles and their notation of money, and forms keep plain numbers', async t => {
    const list = await createTestList(await createTestUser(t, site))
    const { headers } = speaking('pt-BR')
    await type(list, 'pt-BR', 'picanha R$ 1.318,90')
    assert.match(await list.getPage('/', headers), /R\$\s1\.318,90/)
    assert.match(extractVisibleText(await list.getPage('/habituais', headers)), /carne moída/i)
    const itemPath = `/artigo/${(await list.getItem('picanha')).id}`
    assert.equal(findHtmlInputByName(await list.getPage(itemPath, headers), 'price')?.value, '1318,90')
  })

  test('the German lexicon changes nothing for the users of another language', async t => {
    const user = await createTestUser(t, site)
    for (const [language, expected] of [
      ['de', ['produce', 'bakery']],
      ['en', ['pantry', 'other']],
      ['pt-BR', ['pantry', 'other']]
    ] as const) {
      const list = await createTestList(user)
      await type(list, language, 'Paprika\nVollkornbrot')
      assert.deepEqual([(await list.getItem('Paprika')).aisle, (await list.getItem('Vollkornbrot')).aisle], expected)
    }
  })

  test('another language’s default name is an ordinary name for a list', async t => {
    const user = await createTestUser(t, site)
    await user.addItem()
    await user.get('/carrinho/opcoes')
    await user.post('/carrinho/nome', { name: 'Meine Liste' })
    assert.match(extractVisibleText((await user.get('/carrinho/')).text), /Meine Liste/)
  })

  test('Brazilian exports have the Portuguese words, and German ones the English words', async t => {
    const list = await createTestList(await createTestUser(t, site))
    await type(list, 'de', '1,5 kg Hackfleisch 8,99 €/kg')
    for (const format of ['csv', 'md'])
      assert.equal(await exportAs(list, 'pt-BR', format), await exportAs(list, 'pt', format))
    assert.match(await exportAs(list, 'de', 'csv'), /Item;Quantity;Unit;Shop;.*\r\nHackfleisch;1,5;kg;.*;Meat;8,99;/)
    assert.match(
      await exportAs(list, 'de', 'md'),
      /\*Prices in EUR\*\n\n- \[ \] 1,5 kg Hackfleisch 8,99 €\/kg — \*Meat\*/
    )
  })

  test('an export gives the same items, whichever languages write and read it', async t => {
    const user = await createTestUser(t, site)
    for (const [writer, reader] of [
      ['de', 'en'],
      ['en', 'de'],
      ['de', 'de']
    ] as const) {
      const list = await createTestList(user)
      await type(list, writer, 'Paprika\n1,125 kg Salami 2,49 €\nZzyzx')
      if (writer === 'de') await list.add({ name: 'Vollkornbrot', aisle: 'other' })
      for (const format of ['csv', 'md']) {
        const copy = await importAs(user, reader, await exportAs(list, writer, format))
        assert.deepEqual(await describeItems(copy), await describeItems(list), `${writer} ${reader} ${format}`)
      }
    }
  })
})
