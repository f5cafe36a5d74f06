import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  fetchListPageItemByName,
  fetchListPageItems,
  submitFollowUpButton,
  submitUndoForm
} from '../helper/row-forms.ts'
import {
  buildQuickEntryFormFields,
  createSignedInClient,
  eventually,
  extractVisibleText,
  legacyAddForm,
  setUpSuiteSite,
  type TestClient
} from '../helper.ts'

const getListText = async (client: TestClient) => extractVisibleText((await client.get('/carrinho/')).text)

describe('quick entry', () => {
  const site = setUpSuiteSite('sqlite')
  const submitEntry = async (client: TestClient, entry: string, operation?: string) => {
    await client.get('/carrinho/')
    return client.postRaw('/carrinho/', {
      ...buildQuickEntryFormFields(client, entry),
      ...(operation ? { operation } : {})
    })
  }

  test('parses quantity, unit and shop from a line, and adds several lines atomically', async t => {
    const client = await createSignedInClient(t, site.server)
    assert.equal((await submitEntry(client, '1,5 kg laranjas @Pingo Doce')).status, 303)
    const [oranges] = await fetchListPageItems(client)
    assert.deepEqual(
      { tipo: oranges?.tipo, thousandths: oranges?.thousandths, unit: oranges?.unit, local: oranges?.local },
      { tipo: 'laranjas', thousandths: 1500, unit: 'kg', local: 'Pingo Doce' }
    )
    assert.equal(oranges?.quantidade, 2, 'the legacy quantity column is filled')
    assert.ok((await getListText(client)).includes('Adicionado: laranjas, 1,5 kg, Pingo Doce.'))
    assert.equal((await submitEntry(client, '7up\nleite 0%\n3x ovos @Mercado')).status, 303)
    assert.deepEqual((await fetchListPageItems(client)).map(({ tipo }) => tipo).sort(), [
      '7up',
      'laranjas',
      'leite 0%',
      'ovos'
    ])
    const rejected = await submitEntry(client, `manteiga\n@Spar sal\n${'x'.repeat(141)}`)
    assert.equal(rejected.status, 400)
    assert.match(extractVisibleText(rejected.text), /Linha 2/)
    assert.ok(rejected.text.includes('manteiga\n@Spar sal'), 'the input is preserved')
    assert.equal((await fetchListPageItems(client)).length, 4)
  })

  test('a known shop’s heading applies to the lines below it, and is rejected without items', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const entry of ['Lidl:', '@Lidl:', '@Lidl', '# Lidl', 'Lidl:\nAldi:']) {
      const rejected = await submitEntry(client, entry)
      assert.equal(rejected.status, 400, entry)
      assert.match(extractVisibleText(rejected.text), /Falta o artigo/)
      assert.ok(rejected.text.includes(`${entry}</textarea>`), 'the input is preserved')
      const jsonResponse = await client.postJson('/carrinho/', { entry })
      assert.match(String((jsonResponse.json() as { fields: Record<string, string> }).fields.entry), /Falta o artigo/)
    }
    assert.equal((await fetchListPageItems(client)).length, 0)
    await submitEntry(client, 'sal @Lidl')
    assert.equal((await submitEntry(client, 'Lidl:\n leite\n\u200b1.000 g farinha\u200b')).status, 303)
    assert.deepEqual(
      (await fetchListPageItems(client))
        .map(({ tipo, thousandths, unit, local }) => `${thousandths} ${unit} ${tipo} ${local}`)
        .sort(),
      ['1000  leite Lidl', '1000  sal Lidl', '1000000 g farinha Lidl']
    )
  })

  test('the message lists the text that became no item', async t => {
    const client = await createSignedInClient(t, site.server)
    await submitEntry(client, 'pão:\nleite @Lidl')
    assert.match(await getListText(client), /Adicionado: leite, Lidl. Ficou de fora: pão./)
    await submitEntry(client, '# Festa de anos\n## Lidl\nvelas\nbolo')
    assert.match(await getListText(client), /2 artigos adicionados. Ficou de fora: Festa de anos./)
    const { message } = (
      await client.postJson('/carrinho/', {
        entry: '[10:33, 18/12/2026] Ana: 2 kg batatas\n[10:34, 18/12/2026] Rui: mel'
      })
    ).json() as { message: string }
    assert.match(message, /Ficou de fora: Ana · Rui./)
    await submitEntry(client, 'Artigo\tQtd\tUnidade\tLoja\narroz\t2\tkg\tPingo Doce')
    assert.match(
      await getListText(client),
      /Adicionado: arroz, 2 kg, Pingo Doce. Ficou de fora: Artigo Qtd Unidade Loja./
    )
    assert.deepEqual((await fetchListPageItems(client)).map(({ tipo }) => tipo).sort(), [
      'arroz',
      'batatas',
      'bolo',
      'leite',
      'mel',
      'velas'
    ])
  })

  test('a leading number is part of the name if that name is on the list or in the suggestions', async t => {
    const client = await createSignedInClient(t, site.server)
    const summarise = async () =>
      (await fetchListPageItems(client)).map(({ tipo, thousandths }) => `${tipo} ${Number(thousandths) / 1000}`).sort()
    await submitEntry(client, '19 Crimes')
    assert.deepEqual(await summarise(), ['Crimes 19'], 'the name is not known yet')
    await client.postJson('/apagar_artigo', { id: (await fetchListPageItems(client))[0]?.id })
    await submitEntry(client, '"19 Crimes"')
    await submitEntry(client, '19 crimes')
    assert.match(await getListText(client), /«19 Crimes» já está na lista/)
    await submitFollowUpButton(client, 'Mais um')
    assert.match(await getListText(client), /«19 Crimes» já estava na lista: agora são 2/)
    await client.postJson('/carrinho/', { entry: '3x pão\n2 19 Crimes @Lidl\n19 Crimes x2\n19 Crimes, 2' })
    assert.deepEqual(await summarise(), ['19 Crimes 8', 'pão 3'])
    for (const { id } of await fetchListPageItems(client)) await client.postJson('/apagar_artigo', { id })
    await eventually(async () => {
      const { suggestions } = (await client.getJson('/carrinho/sugestoes?q=19')).json() as { suggestions: unknown[] }
      assert.equal(suggestions.length, 1)
    })
    await submitEntry(client, '19 Crimes')
    // Its usual shop depends on how far the suggestions' background writes have got.
    assert.match(await getListText(client), /Adicionado: 19 Crimes[.,]/)
    await submitEntry(client, '19 ovos')
    assert.deepEqual(await summarise(), ['19 Crimes 1', 'ovos 19'])
  })

  test('a duplicate is reported with a button to change its quantity, and a ticked duplicate is unticked', async t => {
    const client = await createSignedInClient(t, site.server)
    const summarise = async () =>
      (await fetchListPageItems(client)).map(({ tipo, thousandths }) => `${thousandths / 1000} ${tipo}`).sort()
    await submitEntry(client, '2 kg laranjas')
    await submitEntry(client, '3 kg Laranjas')
    assert.match(await getListText(client), /«laranjas» já está na lista: 2 kg\./)
    assert.deepEqual(await summarise(), ['2 laranjas'])
    await submitFollowUpButton(client, 'Passar a 3 kg')
    assert.deepEqual(await summarise(), ['3 laranjas'])
    assert.match(await submitUndoForm(client), /Anulado/)
    assert.deepEqual(await summarise(), ['2 laranjas'])
    await submitEntry(client, 'leite')
    await submitEntry(client, 'LEITE\n1 pão\n½ kg laranjas')
    assert.match(await getListText(client), /Adicionado: pão. Já estão na lista: leite · laranjas./)
    assert.deepEqual(await summarise(), ['1 leite', '1 pão', '2 laranjas'])
    await submitFollowUpButton(client, 'Somar as quantidades')
    assert.deepEqual(await summarise(), ['1 pão', '2 leite', '2.5 laranjas'])
    assert.match(await submitUndoForm(client), /Anulado/)
    await client.addItem({ tipo: 'pão', quantidade: 2, local: 'Lidl' })
    assert.match(await getListText(client), /«pão» já está na lista: 1. Não tinha loja; agora compra-se em Lidl./)
    await submitFollowUpButton(client, 'Passar a 2')
    assert.equal((await fetchListPageItemByName(client, 'pão'))?.thousandths, 2000)
    await submitEntry(client, '2 pão')
    await getListText(client)
    await submitFollowUpButton(client, 'Mais 2')
    assert.match(await getListText(client), /agora são 4/)
    for (const type of ['leite', 'pão']) {
      await client.postJson('/carrinho/apagar', { id: (await fetchListPageItemByName(client, type))?.id })
    }
    await client.postJson('/carrinho/marcar', { done: [(await fetchListPageItems(client))[0]?.id], open: [] })
    await submitEntry(client, '4 kg laranjas')
    const [row] = await fetchListPageItems(client)
    assert.deepEqual([row?.done, row?.thousandths], [false, 4000])
  })

  test('a duplicate from a JSON client increases the quantity', async t => {
    const client = await createSignedInClient(t, site.server)
    await submitEntry(client, 'leite')
    for (const body of [{ entry: 'leite' }, { product_type: 'leite', quantity: '1', local: 'Lidl', merge: '1' }]) {
      const response = await client.postJson('/carrinho/', body)
      assert.deepEqual([response.status, (response.json() as { status: string }).status], [201, 'added'])
    }
    assert.equal((await fetchListPageItemByName(client, 'leite'))?.thousandths, 3000)
  })

  test('a duplicate from the page’s script is reported as JSON, with the action button', async t => {
    const client = await createSignedInClient(t, site.server)
    await submitEntry(client, '1 leite')
    await client.get('/carrinho/')
    const response = await client.postRaw('/carrinho/', buildQuickEntryFormFields(client, '2 leite'), {
      accept: 'application/json'
    })
    const { status, message, version, shown, action } = response.json() as Record<string, unknown>
    assert.deepEqual([response.status, status, version, shown], [200, 'again', undefined, 2])
    assert.equal(message, '«leite» já está na lista: 1.')
    const value = `${(await fetchListPageItemByName(client, 'leite'))?.id}=2000`
    assert.deepEqual(action, { text: 'Passar a 2', path: '/carrinho/quantidade', name: 'step', value })
    const result = (await client.postJson('/carrinho/quantidade', { step: value })).json() as Record<string, unknown>
    assert.deepEqual([result.thousandths, result.message], [2000, 'leite: 2.'])
    for (const step of [value, value.replace('2000', '0')]) await client.postJson('/carrinho/quantidade', { step })
    assert.equal((await fetchListPageItemByName(client, 'leite'))?.thousandths, 2000)
  })

  test('an ambiguous line becomes one item or several, with a button for the other interpretation', async t => {
    const client = await createSignedInClient(t, site.server)
    const summarise = async () =>
      (await fetchListPageItems(client)).map(({ tipo, local }) => `${tipo} ${local}`.trim()).sort()
    await submitEntry(client, '@Lidl: leite, pão e ovos')
    assert.match(await getListText(client), /3 artigos adicionados/)
    assert.deepEqual(await summarise(), ['leite Lidl', 'ovos Lidl', 'pão Lidl'])
    await submitFollowUpButton(client, 'É um só artigo')
    assert.deepEqual(await summarise(), ['leite, pão e ovos Lidl'])
    assert.match(
      await submitUndoForm(client),
      /Anulado. 3 artigos voltaram à lista. «leite, pão e ovos» saiu da lista./
    )
    assert.deepEqual(await summarise(), ['leite Lidl', 'ovos Lidl', 'pão Lidl'])
    await submitEntry(client, 'sal e pimenta')
    await getListText(client)
    await submitFollowUpButton(client, 'São 2 artigos')
    assert.deepEqual(await summarise(), ['leite Lidl', 'ovos Lidl', 'pimenta', 'pão Lidl', 'sal'])
    const history = extractVisibleText((await client.get('/carrinho/historico')).text)
    assert.match(history, /Adicionou 2 artigos: sal, pimenta. Apagou «sal e pimenta»./)
    await client.get('/carrinho/')
    await client.post('/carrinho/anular', { version: '5' })
    assert.deepEqual(await summarise(), ['leite Lidl', 'ovos Lidl', 'pão Lidl', 'sal e pimenta'])
  })

  test('items entered together keep their order, above the existing ones', async t => {
    const client = await createSignedInClient(t, site.server)
    await submitEntry(client, 'sal')
    for (const entry of ['pão, ovos, 2 leites', 'mel\nchá\nsal\narroz']) await submitEntry(client, entry)
    const order = (await fetchListPageItems(client)).map(({ tipo }) => tipo)
    assert.deepEqual(order, ['mel', 'chá', 'arroz', 'pão', 'ovos', 'leites', 'sal'])
    await submitEntry(client, 'azeite, vinagre')
    assert.match(await submitUndoForm(client), /Anulado. 2 artigos saíram da lista./)
  })

  test('a long comma-separated line becomes separate items, each with its own shop', async t => {
    const client = await createSignedInClient(t, site.server)
    await submitEntry(client, 'pão @Continente')
    await submitEntry(
      client,
      'ovos, 2 kg laranjas @Mercado, iogurtes, queijo @Mercado, Continente, detergente no Continente, sal'
    )
    assert.match(await getListText(client), /6 artigos adicionados/)
    assert.deepEqual((await fetchListPageItems(client)).map(({ tipo, local }) => `${tipo}|${local}`).sort(), [
      'detergente|Continente',
      'iogurtes|',
      'laranjas|Mercado',
      'ovos|',
      'pão|Continente',
      'queijo|Mercado, Continente',
      'sal|'
    ])
  })

  test('with a shop filter and no `vista`, items get that shop unless they name another', async t => {
    const client = await createSignedInClient(t, site.server)
    await submitEntry(client, 'leite @Lidl')
    await client.get('/carrinho/')
    const response = await client.postRaw('/carrinho/', {
      ...buildQuickEntryFormFields(client, 'pão\novos @Aldi'),
      loja: 'Lidl'
    })
    assert.equal(response.headers.location, '/carrinho/?loja=Lidl')
    assert.deepEqual(
      [(await fetchListPageItemByName(client, 'pão'))?.local, (await fetchListPageItemByName(client, 'ovos'))?.local],
      ['Lidl', 'Aldi']
    )
  })

  test('an item gets the shop where it was last bought, until “any shop” is chosen', async t => {
    const client = await createSignedInClient(t, site.server)
    const waitForSuggestedShop = (shop: string) =>
      eventually(async () => {
        const { suggestions } = (await client.getJson('/carrinho/sugestoes?q=peras')).json() as {
          suggestions: { shop: string }[]
        }
        assert.equal(suggestions[0]?.shop, shop)
      })
    const buy = async () => {
      const id = (await fetchListPageItemByName(client, 'peras'))?.id
      await client.postJson('/carrinho/marcar', { done: [id], open: [] })
      await client.postJson('/carrinho/apagar', { id })
    }
    await submitEntry(client, '2 kg peras @Lidl')
    await waitForSuggestedShop('Lidl')
    await buy()
    await submitEntry(client, 'Peras')
    await submitEntry(client, '2 caixas de peras')
    assert.deepEqual(
      (await fetchListPageItems(client)).map(({ local }) => local),
      ['Lidl']
    )
    await client.postJson('/carrinho/apagar', { id: (await fetchListPageItems(client))[0]?.id })
    await submitEntry(client, 'Peras')
    assert.match(await getListText(client), /Adicionado: Peras, Lidl/)
    await submitFollowUpButton(client, 'Em qualquer loja')
    assert.deepEqual(
      (await fetchListPageItems(client)).map(({ tipo, local }) => [tipo, local]),
      [['Peras', '']]
    )
    await waitForSuggestedShop('')
  })

  test('a shop that the account already uses is recognised without @', async t => {
    const client = await createSignedInClient(t, site.server)
    await submitEntry(client, 'pão no Continente')
    await submitEntry(client, 'leite @Continente')
    await submitEntry(client, 'detergente da loiça no continente')
    assert.deepEqual((await fetchListPageItems(client)).map(({ tipo, local }) => `${tipo}|${local}`).sort(), [
      'detergente da loiça|Continente',
      'leite|Continente',
      'pão no Continente|'
    ])
  })

  test('pasted lines with a check mark are added as ticked, and the message reports it', async t => {
    const client = await createSignedInClient(t, site.server)
    await submitEntry(client, '- [x] leite\n- [ ] pão\n☑ 2 ovos')
    const summarise = async () => (await fetchListPageItems(client)).map(({ tipo, done }) => `${tipo} ${done}`).sort()
    assert.deepEqual(await summarise(), ['leite true', 'ovos true', 'pão false'])
    const text = await getListText(client)
    assert.match(text, /3 artigos adicionados. 2 já vinham marcados e estão no cesto./)
    await submitEntry(client, '✓ pão')
    assert.match(await getListText(client), /«pão» já vinha marcado e está no cesto: 1/)
    assert.deepEqual(
      await summarise(),
      ['leite true', 'ovos true', 'pão false', 'pão true'],
      'the existing unticked item stays unticked'
    )
    await submitEntry(client, 'leite')
    assert.match(await submitUndoForm(client), /Anulado/)
    assert.deepEqual(await summarise(), ['leite true', 'ovos true', 'pão false', 'pão true'])
  })

  test('an existing item without a shop gets the entered one, and a different shop creates a new item, for every input method', async t => {
    const client = await createSignedInClient(t, site.server)
    const summarise = async (type: string) =>
      (await fetchListPageItems(client))
        .filter(({ tipo }) => tipo === type)
        .map(row => `${row.quantidade} ${row.local}`.trim())
        .sort()
    const postForMessage = async (body: object) =>
      ((await client.postJson('/carrinho/', body)).json() as { message: string }).message
    const fields = { quantity: '1', merge: '1' }
    const inputMethods: Record<string, (type: string, shop: string) => Promise<string>> = {
      async line(type, shop) {
        await submitEntry(client, `${type} @${shop}`)
        return getListText(client)
      },
      async fields(type, local) {
        await client.get('/carrinho/')
        await client.addItem({ tipo: type, local, quantidade: 1 })
        return getListText(client)
      },
      'line in JSON': (type, shop) => postForMessage({ entry: `${type} @${shop}` }),
      'fields in JSON': (type, local) => postForMessage({ product_type: type, local, ...fields })
    }
    for (const [type, add] of Object.entries(inputMethods)) {
      await submitEntry(client, type)
      const addsQuantity = type.endsWith('JSON')
      const expected = addsQuantity ? /já estava na lista: agora são 2/ : /já está na lista/
      const message = await add(type, 'Lidl')
      assert.match(message, expected)
      assert.match(message, /Não tinha loja; agora compra-se em Lidl./)
      const row = `${addsQuantity ? 2 : 1} Lidl`
      assert.deepEqual(await summarise(type), [row])
      await add(type, 'Aldi')
      assert.deepEqual(await summarise(type), ['1 Aldi', row], type)
    }
    await submitEntry(client, 'mel')
    await submitEntry(client, 'mel @Lidl')
    assert.match(await submitUndoForm(client), /Anulado/)
    assert.deepEqual(await summarise('mel'), ['1'])
    await submitEntry(client, 'sal\nmel @Lidl')
    assert.match(
      await getListText(client),
      /Adicionado: sal. «mel» já está na lista. Não tinha loja; agora compra-se em Lidl./
    )
  })

  test('a duplicate entered without a shop is reported with the existing item’s shop', async t => {
    const client = await createSignedInClient(t, site.server)
    await submitEntry(client, 'leite @Lidl\nsal @Aldi\nmel @Aldi, Lidl\nchá')
    await submitEntry(client, 'leite')
    assert.match(await getListText(client), /«leite» já está na lista. Continua a comprar-se em Lidl./)
    await submitEntry(client, 'leite @Lidl')
    assert.doesNotMatch(await getListText(client), /Continua/)
    await submitEntry(client, 'chá')
    assert.doesNotMatch(await getListText(client), /Continua/)
    const result = (await client.postJson('/carrinho/', { entry: 'mel' })).json() as { message: string }
    assert.match(
      result.message.replace(/[\u2068\u2069]/g, ''),
      /^«mel» já estava na lista: agora são 2. Continua a comprar-se em Aldi, Lidl.$/
    )
    await client.postJson('/carrinho/marcar', {
      done: [(await fetchListPageItemByName(client, 'leite'))?.id],
      open: []
    })
    await site.database.query('update compras set done_at = 1 where done_at is not null')
    await submitEntry(client, 'leite')
    assert.match(await getListText(client), /«leite» voltou do cesto à lista: 1. Continua a comprar-se em Lidl./)
    const paste = (await client.postJson('/carrinho/', { entry: 'pão\nleite\nsal\nsal' })).json() as { message: string }
    assert.match(paste.message, /2 já lá estavam: somaram-se. 2 continuam a comprar-se em: Lidl · Aldi./)
    await client.postJson('/carrinho/marcar', { done: [(await fetchListPageItemByName(client, 'sal'))?.id], open: [] })
    await submitEntry(client, '✓ sal')
    assert.match(await getListText(client), /«sal» já vinha marcado e está no cesto: 4. Continua a comprar-se em Aldi./)
    // If another line of the paste assigns a shop, the message does not claim that the shop is unchanged.
    const mixed = (await client.postJson('/carrinho/', { entry: 'chá\nchá @Lidl' })).json() as { message: string }
    assert.match(mixed.message, /1 não tinha loja e passou a ter: Lidl.$/)
  })

  test('singular and plural forms of a unit are merged, and inflected in the item and the message', async t => {
    const client = await createSignedInClient(t, site.server)
    const summarise = async () =>
      (await fetchListPageItems(client)).map(({ tipo, thousandths, unit }) => `${thousandths / 1000} ${unit} ${tipo}`)
    await submitEntry(client, '1 caixa ovos')
    await submitEntry(client, '2 caixas ovos')
    assert.match(await getListText(client), /«ovos» já está na lista: 1 caixa\./)
    await submitFollowUpButton(client, 'Passar a 2 caixas')
    assert.match(await getListText(client), /ovos: 2 caixas\./)
    await submitEntry(client, '2 caixas de ovos')
    await getListText(client)
    await submitFollowUpButton(client, 'Mais 2 caixas')
    assert.deepEqual(await summarise(), ['4 caixas ovos'])
    assert.match(await submitUndoForm(client), /Anulado. ovos: 2 caixas./)
    await submitEntry(client, '2 caixas de ovos')
    await getListText(client)
    await submitFollowUpButton(client, 'Mais 2 caixas')
    assert.match(await getListText(client), /«ovos» já estava na lista: agora são 4 caixas./)
  })

  test('right-to-left names are isolated in messages, and bidi control characters are stripped from input', async t => {
    const client = await createSignedInClient(t, site.server)
    await submitEntry(client, '2 kg תפוזים @חנות')
    const { text } = await client.get('/carrinho/')
    assert.ok(text.includes('Adicionado: \u2068תפוזים\u2069, 2 kg, \u2068חנות\u2069.'), text)
    await submitEntry(client, '\u202e2 kg \u2066pão\u2069 @\u202aLidl\u202c')
    await client.get('/carrinho/')
    await client.addItem({ tipo: '\u202eSal', quantidade: 1, local: 'Al\u2069di' }, { note: 'fi\u202bno\u202c' })
    assert.deepEqual(
      (await fetchListPageItems(client)).map(({ tipo, local }) => `${tipo} ${local}`),
      ['Sal Aldi', 'pão Lidl', 'תפוזים חנות']
    )
    await client.post('/listas/', { name: 'Festa \u202eana' })
    assert.ok((await client.get('/listas/')).text.includes('Festa ana'))
  })

  test('the form with separate fields detects duplicates too, but the legacy form always adds a row', async t => {
    const client = await createSignedInClient(t, site.server)
    const bread = { tipo: 'Pão', local: 'Lidl' }
    for (let attempt = 0; attempt < 2; attempt++)
      assert.equal((await client.addItem({ ...bread, quantidade: 2 })).status, 303)
    assert.deepEqual(
      (await fetchListPageItems(client)).map(({ quantidade }) => quantidade),
      [2]
    )
    await client.get('/carrinho/')
    await client.postRaw('/carrinho/', legacyAddForm(client, { ...bread, quantidade: 1 }))
    assert.deepEqual(
      (await fetchListPageItems(client)).map(({ quantidade }) => quantidade),
      [1, 2]
    )
  })

  test('a retry adds nothing, even after its items were deleted', async t => {
    const client = await createSignedInClient(t, site.server)
    await submitEntry(client, 'pão\nleite', 'one-paste')
    const added = await fetchListPageItems(client)
    assert.equal(added.length, 2)
    for (const { id } of added) await client.postJson('/carrinho/apagar', { id })
    assert.equal((await submitEntry(client, 'pão\nleite', 'one-paste')).status, 303)
    assert.deepEqual(await fetchListPageItems(client), [])
  })

  test('the text is preserved through an expired form and a login redirect', async t => {
    const client = await createSignedInClient(t, site.server)
    const expired = await client.postRaw('/carrinho/', { entry: 'pão\nleite', csrf_token: 'old' })
    assert.equal(expired.status, 403)
    assert.ok(expired.text.includes('pão\nleite</textarea>'))
    await client.logout()
    const signedOut = await client.postRaw('/carrinho/', { entry: 'pão\nleite' })
    const next = new URL(String(signedOut.headers.location), site.server.url).searchParams.get('next') ?? ''
    assert.equal(new URL(next, site.server.url).searchParams.get('entry'), 'pão\nleite')
  })
})
