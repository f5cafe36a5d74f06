// Takes every field of ITEM_FIELDS through every way in which an item is written, copied or read.

import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { getHtmlFormByAction } from '../../../lab/workload/forms.ts'
import {
  getItemFieldSpec,
  ITEM_FIELD_KEYS,
  type ItemFieldKey,
  POST_V1_ITEM_FIELD_KEYS
} from '../../../src/model/items/fields.ts'
import {
  assertProblemResponse,
  createListViaApi,
  createTestUser,
  extractVisibleText,
  forEachEngine,
  getChangeVersionFromResponse,
  IF_MATCH_ANY_OPTIONS,
  parseItemResponse,
  setUpSuiteSite,
  type TestUser
} from '../../helper.ts'

/** One value, as a Portuguese form shows it and as the API has it. */
interface Value {
  text: string
  json: unknown
  /** What the history shows, if not `text`. */
  label?: string
}

interface Sample {
  /** Two valid values that differ from the default. */
  values: [Value, Value]
  invalid: Value
  /** The field's values on the list after an item with the second value is merged into one with the first. */
  merged: unknown[]
  /** Whether a Markdown export has the field. Unlike CSV and JSON, that format does not derive from the table. */
  isInMarkdown: boolean
  /** Another field, without which this one is not stored. */
  requires?: { form: Record<string, string>; json: ItemJson }
  /** The edit page's inputs for each value, if the field has no input of its own there. */
  editInputs?: [Record<string, string>, Record<string, string | undefined>]
}

const text = (value: string): Value => ({ text: value, json: value })

const SAMPLES: Record<ItemFieldKey, Sample> = {
  name: {
    values: [text('Maçãs'), text('Peras')],
    invalid: text('a\u0007b'),
    merged: ['Maçãs', 'Peras'],
    isInMarkdown: true
  },
  thousandths: {
    values: [
      { text: '2,5', json: 2.5, label: '2½' },
      { text: '7', json: 7 }
    ],
    invalid: { text: '0,0001', json: 0.0001 },
    merged: [9.5],
    isInMarkdown: true
  },
  unit: { values: [text('kg'), text('ml')], invalid: text('?'), merged: ['kg', 'ml'], isInMarkdown: true },
  shop: {
    values: [text('Feira'), text('Praça')],
    invalid: text('a\u0007b'),
    merged: ['Feira', 'Praça'],
    editInputs: [{ shops: 'Feira' }, { shops: undefined, local: 'Praça' }],
    isInMarkdown: true
  },
  note: {
    values: [text('bem maduras'), text('sem saco')],
    invalid: text('a\u0007b'),
    merged: ['bem maduras\nsem saco'],
    isInMarkdown: true
  },
  aisle: {
    values: [
      { ...text('frozen'), label: 'Congelados' },
      { ...text('personal-care'), label: 'Higiene e saúde' }
    ],
    invalid: text('garden'),
    merged: ['personal-care'],
    isInMarkdown: true
  },
  price: {
    values: [
      { text: '1,29', json: 1.29 },
      { text: '1250,50', json: 1250.5 }
    ],
    invalid: { text: '1,299', json: 1.299 },
    merged: [1250.5],
    isInMarkdown: true
  },
  pricePer: {
    values: [
      { text: '0,5', json: 0.5 },
      { text: '6', json: 6 }
    ],
    invalid: { text: '0,0001', json: 0.0001 },
    // It changes only together with a price.
    merged: [0.5],
    editInputs: [{ price_basis: '500:' }, { price: '2', price_basis: '6000:' }],
    isInMarkdown: true
  },
  shelfPrice: {
    values: [
      { text: '8,99', json: 8.99 },
      { text: '1250,50', json: 1250.5 }
    ],
    invalid: { text: '1,299', json: 1.299 },
    merged: [1250.5],
    editInputs: [{ price: '8,99', price_basis: '1000:kg' }, { price: '1250,50' }],
    isInMarkdown: true
  },
  shelfUnit: {
    values: [text('lb'), text('l')],
    invalid: text('g'),
    merged: ['l'],
    editInputs: [{ price_basis: '1000:lb' }, { price_basis: '1000:l' }],
    isInMarkdown: true,
    requires: { form: { shelf_price: '5' }, json: { shelfPrice: 5 } }
  }
}

type ItemJson = Record<string, unknown>

forEachEngine('the fields of an item', engine => {
  const site = setUpSuiteSite(engine, { pictures: true })
  let user: TestUser
  before(async () => {
    user = await createTestUser(site.scope, site)
  })

  const readItems = async (list: string) =>
    ((await user.api.get(`/lists/${list}/items`)).json() as { items: ItemJson[] }).items

  /** Opens a page, and submits its form with `values` in place of what it shows. */
  const submitPage = async (page: string, action: string, values: Record<string, string | undefined>) => {
    const { path, form } = getHtmlFormByAction((await user.get(page)).text, action).buildSubmission()
    const fields = Object.entries({ ...form, ...values }).filter(([, value]) => value !== undefined)
    return user.postRaw(path, fields as [string, string][])
  }

  for (const key of ITEM_FIELD_KEYS) {
    const { apiName, form } = getItemFieldSpec(key)
    const { values, invalid, merged, isInMarkdown, requires, editInputs } = SAMPLES[key]
    const [first, second] = values

    const toBody = ({ json }: Value) => ({ name: 'Fruta', ...requires?.json, [apiName]: json })
    const readValues = async (list: string) => (await readItems(list)).map(item => item[apiName]).toReversed()

    /** Creates a list with one item that has the first value. */
    const createListWithItem = async () => {
      const list = await createListViaApi(user)
      const { id } = parseItemResponse(await user.api.post(`/lists/${list}/items`, toBody(first)))
      const page = `/listas/${list}/`
      const [{ id: rowId }] = ((await user.getJson(page)).json() as { items: [{ id: number }] }).items
      return { list, id, path: `/lists/${list}/items/${id}`, page, editPage: `${page}artigo/${rowId}` }
    }

    describe(key, () => {
      test('the form for a new item validates and saves it', async () => {
        const list = await createListViaApi(user)
        const submit = (value: Value) =>
          submitPage(`/listas/${list}/novo`, `/listas/${list}/`, {
            product_type: 'Fruta',
            quantity: '1',
            ...requires?.form,
            [form.field]: value.text
          })
        const rejected = await submit(invalid)
        assert.equal(rejected.status, 400)
        assert.match(rejected.text, new RegExp(`name="${form.field}"[^>]*aria-invalid="true"`))
        assert.equal((await submit(first)).status, 303)
        assert.deepEqual(await readValues(list), [first.json])
      })

      test('the API validates and saves it, and the idempotency key covers it', async () => {
        const list = await createListViaApi(user)
        const add = (value: Value) =>
          user.api.post(`/lists/${list}/items`, toBody(value), { headers: { 'idempotency-key': `add-${key}` } })
        const { errors } = assertProblemResponse(await add(invalid), 400, 'invalid')
        assert.deepEqual(
          errors?.map(({ field }) => field),
          [apiName]
        )
        assert.equal((await add(first)).status, 201)
        assert.equal((await add(first)).headers['idempotency-replayed'], 'true')
        assert.equal((await add(second)).status, 422)
        assert.deepEqual(await readValues(list), [first.json])
      })

      test('the edit page shows and changes it, and the history describes the change', async () => {
        const { list, page, editPage } = await createListWithItem()
        const shown = getHtmlFormByAction((await user.get(editPage)).text, editPage).buildSubmission().form
        const [expected, entered] = editInputs ?? [{ [form.field]: first.text }, { [form.field]: second.text }]
        for (const [field, value] of Object.entries(expected)) assert.equal(shown[field], value)
        assert.equal((await submitPage(editPage, editPage, entered)).status, 303)
        assert.deepEqual(await readValues(list), [second.json])
        const history = extractVisibleText((await user.get(`${page}historico`)).text).replace(/[\u2068\u2069]/g, '')
        assert.match(history, new RegExp(`${first.label ?? first.text} → (1 )?${second.label ?? second.text}`))
      })

      test('saving another field from a stale page keeps its newer value', async () => {
        const { list, path, editPage } = await createListWithItem()
        const stalePage = getHtmlFormByAction((await user.get(editPage)).text, editPage)
        await user.api.patch(path, { [apiName]: second.json }, IF_MATCH_ANY_OPTIONS)
        const { form: edit } = stalePage.buildSubmission(key === 'note' ? { local: 'Talho' } : { note: 'hoje' })
        assert.equal((await user.post(editPage, edit as Record<string, string>)).status, 303)
        assert.deepEqual(await readValues(list), [second.json])
      })

      test('PATCH changes it, the history has both values, and undo restores it', async () => {
        const { list, path } = await createListWithItem()
        const version = getChangeVersionFromResponse(
          await user.api.patch(path, { [apiName]: second.json }, IF_MATCH_ANY_OPTIONS)
        )
        assert.deepEqual(await readValues(list), [second.json])
        const { changes } = (await user.api.get(`/lists/${list}/history`)).json() as {
          changes: { items: { before: ItemJson; after: ItemJson }[] }[]
        }
        const { before, after } = changes[0]?.items[0] ?? assert.fail('the edit is not in the history')
        const toMembers = (json: unknown) => ({ [apiName]: json, ...(apiName === 'aisle' && { aisleId: json }) })
        assert.deepEqual([before, after], [first.json, second.json].map(toMembers))
        getChangeVersionFromResponse(await user.api.post(`/lists/${list}/changes/${version}/undo`))
        assert.deepEqual(await readValues(list), [first.json])
      })

      test('it survives a tick, the undo of a removal, and the restore of a deleted list', async () => {
        const { list, path } = await createListWithItem()
        await user.api.patch(path, { done: true }, IF_MATCH_ANY_OPTIONS)
        const version = getChangeVersionFromResponse(await user.api.delete(path))
        getChangeVersionFromResponse(await user.api.post(`/lists/${list}/changes/${version}/undo`))
        getChangeVersionFromResponse(await user.api.delete(`/lists/${list}`, IF_MATCH_ANY_OPTIONS))
        getChangeVersionFromResponse(await user.api.post(`/lists/${list}/restore`))
        assert.deepEqual(await readValues(list), [first.json])
      })

      test('a merge follows its rule', async () => {
        const { list } = await createListWithItem()
        getChangeVersionFromResponse(
          await user.api.post(`/lists/${list}/add`, { items: [toBody(second)], merge: true })
        )
        assert.deepEqual(await readValues(list), merged)
      })

      test('it is copied, filled in from a template, and moved', async () => {
        const { list, id } = await createListWithItem()
        const targets = [await createListViaApi(user), await createListViaApi(user), await createListViaApi(user)]
        await user.api.post(`/lists/${list}/copy`, { items: [id], to: targets[0] })
        await user.api.post(`/lists/${targets[1]}/fill`, { from: list })
        await user.api.post(`/lists/${list}/move`, { items: [id], to: targets[2] })
        for (const target of targets) assert.deepEqual(await readValues(target), [first.json])
      })

      test('it is exported and imported in every format and language', async () => {
        const { list } = await createListWithItem()
        for (const format of isInMarkdown ? ['csv', 'json', 'md'] : ['csv', 'json']) {
          for (const language of ['pt', 'en', 'es']) {
            const headers = { 'accept-language': language }
            const file = await user.api.get(`/lists/${list}/export?format=${format}`, { headers })
            const upload = { raw: file.body, headers: { 'content-type': 'text/plain' } }
            const { lists } = (await user.api.post('/import', undefined, upload)).json() as {
              lists: [{ id: string }]
            }
            assert.deepEqual(await readValues(lists[0].id), [first.json], `${format} in ${language}`)
            await user.api.delete(`/lists/${lists[0].id}`, IF_MATCH_ANY_OPTIONS)
          }
        }
      })

      if (!POST_V1_ITEM_FIELD_KEYS.includes(key)) return

      test('an edit from a client that lacks the input keeps it', async () => {
        const { list, editPage } = await createListWithItem()
        const oldForm = { product_type: 'Figos', [form.field]: undefined, [`seen_${form.field}`]: undefined }
        assert.equal((await submitPage(editPage, editPage, oldForm)).status, 303)
        // Without `seen_…` values, every submitted field counts as changed.
        assert.equal((await user.post(editPage, { product_type: 'Uvas', quantity: '1' })).status, 303)
        assert.deepEqual(await readValues(list), [first.json])
      })
    })
  }
})
