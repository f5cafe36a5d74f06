import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { pathToFileURL } from 'node:url'
import {
  changePasswordForm,
  currentPasswordForm,
  forgotPasswordForm,
  loginForm,
  nameAndEmailForm,
  newPasswordForm,
  signupForm
} from '../../src/accounts/schema.ts'
import { connectAppForm, newApiTokenForm } from '../../src/accounts/tokens/schema.ts'
import { importForm } from '../../src/features/import-export/import-form.ts'
import { searchForm } from '../../src/http/request/search-form.ts'
import { listViewTemplatePaths, VIEWS_FOLDER } from '../../src/http/response/views.ts'
import { recipeForm } from '../../src/lists/recipes/schema.ts'
import { listNameForm } from '../../src/lists/schema.ts'
import { itemFieldsForm, quickEntryForm } from '../../src/model/items/schema.ts'
import { aisleNameForm, aisleShopForm, shopNameForm } from '../../src/model/layout/schema.ts'
import type { AnyFormDefinition, FormFieldDescriptor } from '../../src/shared/form-schema.ts'
import { fetchListPageItems } from '../helper/row-forms.ts'
import {
  createSignedInClient,
  extractVisibleText,
  findHtmlTagAttributes,
  forEachEngine,
  generateAccountDetails,
  type HtmlAttributes,
  REPO_ROOT,
  setUpSuiteSite,
  type TestCleanupScope,
  TestClient,
  type TestResponse
} from '../helper.ts'

/** A four-byte letter, which a browser counts as two characters. */
const ASTRAL_LETTER = '𝒳'

/** The fields that a page sets through the radio buttons of `price_basis`. */
const PRICE_BASIS_FIELDS = ['price_per', 'shelf_price', 'shelf_unit']

/** The fields whose limit is not simply a length. Their features' tests cover them. */
const FIELDS_WITH_OWN_LIMITS = ['entry', 'q', 'ingredients', 'method', 'servings', 'url']

type FormResponse = Pick<TestResponse, 'status' | 'text'>

interface FormCase {
  form: AnyFormDefinition
  page: string
  action: string
  /** Valid values for all fields, by field name. */
  validValues: Record<string, string>
  isSignedIn?: false
  isGet?: true
}

const emailOfLength = (length: number) => {
  const { email } = generateAccountDetails()
  return 'x'.repeat(length - email.length) + email
}
const textBuilders = ['x', 'ç', ASTRAL_LETTER].map(letter => (length: number) => letter.repeat(length))
const password = 'uma palavra-passe comprida'
const item = { product_type: 'Leite', quantity: '1', unit: 'l', local: 'Mercado', note: '' }

function casesFor(
  client: TestClient & { account: { password: string; email: string } },
  id: string | number
): FormCase[] {
  const current = client.account.password
  return [
    {
      form: signupForm,
      page: '/signup',
      action: '/signup',
      /** Uses a new e-mail address each time, because an address can sign up only once. */
      get validValues() {
        return { name: 'Ana', email: generateAccountDetails().email, password }
      },
      isSignedIn: false
    },
    {
      form: loginForm,
      page: '/login',
      action: '/login',
      validValues: { email: client.account.email, password: current },
      isSignedIn: false
    },
    {
      form: forgotPasswordForm,
      page: '/recuperar',
      action: '/recuperar',
      validValues: { email: client.account.email },
      isSignedIn: false
    },
    { form: itemFieldsForm, page: '/carrinho/novo?entry=1+l+leite', action: '/carrinho/', validValues: item },
    { form: quickEntryForm, page: '/carrinho/', action: '/carrinho/', validValues: { entry: 'leite' } },
    { form: itemFieldsForm, page: `/carrinho/artigo/${id}`, action: `/carrinho/artigo/${id}`, validValues: item },
    { form: listNameForm, page: '/listas/', action: '/listas/', validValues: { name: 'Festa' } },
    { form: listNameForm, page: '/carrinho/opcoes', action: '/carrinho/nome', validValues: { name: 'Casa' } },
    {
      form: aisleNameForm,
      page: '/carrinho/corredores?loja=Mercado',
      action: '/carrinho/corredores/nome',
      validValues: { id: 'produce', name: 'Horta' }
    },
    {
      form: shopNameForm,
      page: '/carrinho/corredores?loja=Mercado',
      action: '/carrinho/corredores/loja',
      validValues: { loja: 'Mercado', shop_name: 'Feira' }
    },
    {
      form: aisleShopForm,
      page: '/carrinho/corredores?loja=Mercado',
      action: '/carrinho/corredores',
      validValues: {},
      isGet: true
    },
    {
      form: recipeForm,
      page: '/carrinho/receitas/nova',
      action: '/carrinho/receitas/nova',
      validValues: { title: 'Sopa', ingredients: '2 cebolas', servings: '4', url: '' }
    },
    {
      form: nameAndEmailForm,
      page: '/conta',
      action: '/conta/identidade',
      validValues: { name: 'Ana', email: client.account.email, password: current }
    },
    {
      form: changePasswordForm,
      page: '/conta',
      action: '/conta/password',
      validValues: { password: current, new_password: password, new_password_again: password }
    },
    { form: currentPasswordForm, page: '/conta', action: '/conta/sessoes', validValues: { password: current } },
    {
      form: currentPasswordForm,
      page: '/conta/apagar',
      action: '/conta/apagar',
      validValues: { password: current }
    },
    {
      form: newApiTokenForm,
      page: '/conta/tokens',
      action: '/conta/tokens',
      validValues: { name: 'portátil', scope: 'read', days: '30', password: current }
    },
    {
      form: connectAppForm,
      page: '/conta/ligar',
      action: '/conta/ligar',
      validValues: { name: 'portátil', password: current }
    },
    ...['/procurar', '/listas/'].map(page => ({
      form: searchForm,
      page,
      action: '/procurar',
      validValues: { q: 'leite' }
    })),
    {
      form: searchForm,
      page: '/carrinho/habituais?q=leite',
      action: '/carrinho/habituais',
      validValues: { q: 'leite' }
    }
  ]
}

/** Returns the text fields of each form on the page that posts to `action`. */
function findForms(html: string, action: string): HtmlAttributes[][] {
  return [...html.matchAll(/<form\b([^>]*)>([\s\S]*?)<\/form>/g)]
    .filter(([, head]) => findHtmlTagAttributes(`<form${head}>`, 'form')[0]?.action === action)
    .map(([, , inside = '']) => findTextFields(inside))
    .filter(fields => fields.length > 0)
}
const findTextFields = (html: string): HtmlAttributes[] => [
  ...findHtmlTagAttributes(html, 'input').filter(
    ({ type = 'text', name, hidden }) =>
      name !== undefined && hidden === undefined && !['hidden', 'checkbox', 'radio', 'file', 'date'].includes(type)
  ),
  ...findHtmlTagAttributes(html, 'textarea').filter(({ name }) => name !== undefined)
]

const getFieldError = (html: string, { id = '' }: HtmlAttributes): string =>
  extractVisibleText(
    new RegExp(`<p class="wrong" id="${id.replace(/^f-/, 'e-')}">[\\s\\S]*?</p>`).exec(html)?.[0] ?? ''
  ).trim()

forEachEngine('form field limits', engine => {
  // The password reset form exists only when mail is configured.
  const site = setUpSuiteSite(engine, { mail: true })

  const createUserWithCases = async (t: TestCleanupScope) => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem()
    const [{ id = 0 } = {}] = await fetchListPageItems(client)
    // Log in again, so that there is another session to end.
    await new TestClient(t, site.server).login(client.account)
    return { client, cases: casesFor(client, id) }
  }

  /**
   * Calls `check` for each field of each form. `send` submits a value for that field, with valid values for the others.
   */
  async function forEachField(
    t: TestCleanupScope,
    check: (
      field: FormFieldDescriptor,
      input: HtmlAttributes,
      formCase: FormCase & { send: (value: string) => Promise<FormResponse> }
    ) => Promise<void>
  ) {
    const { client, cases } = await createUserWithCases(t)
    for (const formCase of cases) {
      const { form, page, action, isSignedIn = true } = formCase
      for (const field of Object.values(form.fields)) {
        const browser = isSignedIn ? client : new TestClient(t, site.server)
        const { text } = await browser.get(page)
        const input = findForms(text, action)
          .flat()
          .find(({ name }) => name === field.name)
        if (!input) {
          const radios = findHtmlTagAttributes(text, 'input').filter(({ type }) => type === 'radio')
          const controlName = PRICE_BASIS_FIELDS.includes(field.name) ? 'price_basis' : field.name
          assert.ok(
            [...findHtmlTagAttributes(text, 'select'), ...radios].some(({ name }) => name === controlName),
            `${page}: ${field.name}`
          )
          continue
        }
        const send = async (value: string): Promise<FormResponse> => {
          const visitor = isSignedIn ? client : new TestClient(t, site.server)
          if (formCase.isGet) return visitor.get(`${action}?${new URLSearchParams({ [field.name]: value })}`)
          await visitor.get(page)
          const operation = visitor.hidden('operation') ?? ''
          return visitor.post(action, { ...formCase.validValues, operation, [field.name]: value })
        }
        await check(field, input, { ...formCase, send })
      }
    }
  }
  test("each field's limit matches the server's: the maximum passes, and one more is a field error", async t => {
    const checkedLimits: string[] = []
    await forEachField(t, async ({ name, isSecret }, input, { page, send }) => {
      const { maxlength, 'data-max': max } = input
      const label = `${page}: ${name}`
      if (isSecret) return assert.equal(maxlength, undefined, label)
      if (max !== undefined) {
        assert.equal((await send(max)).status, 303, label)
        const { status, text } = await send(String(Number(max) + 1))
        assert.equal(status, 400, label)
        assert.notEqual(getFieldError(text, input), '', label)
        return
      }
      if (FIELDS_WITH_OWN_LIMITS.includes(name)) return
      assert.ok(maxlength, label)
      checkedLimits.push(`${name} ${maxlength}`)
      const length = Number(maxlength)
      for (const buildValue of name === 'email' ? [emailOfLength] : textBuilders) {
        const value = buildValue(length)
        const atLimit = await send(value)
        // No account has this e-mail address, but that is not reported as a field error.
        if (page === '/login') assert.equal(getFieldError(atLimit.text, input), '', label)
        else assert.ok(atLimit.status < 400, `${label}: ${atLimit.status} ${extractVisibleText(atLimit.text)}`)
        const longer = value.startsWith(ASTRAL_LETTER) ? ASTRAL_LETTER + value : `x${value}`
        const { status, text } = await send(longer)
        assert.equal(status, 400, label)
        assert.match(getFieldError(text, input), new RegExp(`\\b${length}\\b`), label)
        const [renderedInput] = [
          ...findHtmlTagAttributes(text, 'input'),
          ...findHtmlTagAttributes(text, 'textarea')
        ].filter(({ id }) => id === input.id)
        assert.equal(renderedInput?.['aria-invalid'], 'true', label)
        assert.ok(text.includes(longer), `${label}: the input was lost`)
      }
    })
    for (const expected of ['product_type 140', 'unit 12', 'local 140', 'note 500', 'name 80', 'name 140', 'email 255'])
      assert.ok(checkedLimits.includes(expected), expected)
  })

  test('a line break in a note counts as one character, as in the browser', async t => {
    const { client } = await createUserWithCases(t)
    const send = async (note: string) => {
      await client.get('/carrinho/')
      return client.post('/carrinho/', { ...item, note, operation: client.hidden('operation') ?? '' })
    }
    assert.equal((await send(`${'x\r\n'.repeat(249)}xx`)).status, 303)
    assert.equal((await send(`${'x\r\n'.repeat(249)}xxx`)).status, 400)
  })

  test('an empty value is a field error exactly for the required fields', async t => {
    await forEachField(t, async ({ name }, input, { page, send, action, isGet }) => {
      // An empty search matches everything.
      if (name === 'q') return assert.equal(input.required, undefined)
      const { status, text } = await send('')
      const label = `${page}: ${name}`
      if (input.required === undefined) return assert.equal(status, isGet ? 200 : 303, label)
      assert.equal(status, 400, `${label} ${action}`)
      assert.notEqual(getFieldError(text, input), '', label)
    })
  })

  test('a new password of the maximum length is accepted, and a longer one is a field error', async t => {
    const { client } = await createUserWithCases(t)
    const longest = `senha ${'abc défg '.repeat(30)}`.slice(0, 256)
    for (const [value, status] of [
      [`${longest}x`, 400],
      [longest, 303]
    ] as const) {
      await client.get('/conta')
      const form = { password: client.account.password, new_password: value, new_password_again: value }
      const { status: actualStatus, text } = await client.post('/conta/password', form)
      assert.equal(actualStatus, status)
      if (status === 400) assert.match(getFieldError(text, { id: 'f-new_password' }), /256/)
    }
  })

  test('a search query may be as long as its field, and a longer one is truncated', async t => {
    const { client } = await createUserWithCases(t)
    const longest = 'x'.repeat(140)
    await client.get('/carrinho/')
    await client.post('/carrinho/', { ...item, product_type: longest, operation: client.hidden('operation') ?? '' })
    for (const page of ['/procurar', '/listas/', '/carrinho/habituais?q=leite']) {
      const { text } = await client.get(page)
      const input = findTextFields(text).find(({ name }) => name === 'q')
      assert.equal(input?.maxlength, '140', page)
    }
    for (const query of [longest, `${longest}y`]) {
      const found = (await client.getJson(`/procurar?q=${query}`)).json() as { items: unknown[] }
      assert.equal(found.items.length, 1)
    }
  })

  test('every option of the token form is accepted', async t => {
    const { client, cases } = await createUserWithCases(t)
    const { validValues = {} } = cases.find(({ form }) => form === newApiTokenForm) ?? {}
    const { text } = await client.get('/conta/tokens')
    for (const [, name = '', options = ''] of text.matchAll(/<select[^>]* name="(\w+)">([\s\S]*?)<\/select>/g)) {
      const values = findHtmlTagAttributes(options, 'option').map(({ value = '' }) => value)
      assert.ok(values.length > 1, name)
      for (const value of values) {
        await client.get('/conta/tokens')
        const operation = client.hidden('operation') ?? ''
        assert.ok(
          (await client.post('/conta/tokens', { ...validValues, operation, [name]: value })).status < 400,
          value
        )
      }
    }
  })

  test('these tests cover every form schema, and every field on their pages belongs to a schema', async t => {
    const { client, cases } = await createUserWithCases(t)
    // Exempt: the two new-password fields of `passwordForm`, and the text of an import, which has the limits of a file.
    const coveredForms = [...cases.map(({ form }) => form), newPasswordForm, importForm]
    const coveredFields = new Set(coveredForms.flatMap(form => Object.values(form.fields)))
    const source = join(REPO_ROOT, 'src')
    const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter(name =>
      /(schema|forms?)\.ts$/.test(name)
    )
    for (const file of files) {
      const exported = await import(pathToFileURL(join(source, file)).href)
      for (const [name, form] of Object.entries<Partial<AnyFormDefinition> | undefined>(exported)) {
        for (const field of Object.values(form?.fields ?? {}))
          assert.ok(coveredFields.has(field), `${file}: ${name}.${field.name}`)
      }
    }
    for (const page of new Set(cases.map(({ page }) => page))) {
      const browser =
        cases.find(formCase => formCase.page === page)?.isSignedIn === false ? new TestClient(t, site.server) : client
      const { text } = await browser.get(page)
      const knownFields = cases
        .filter(formCase => formCase.page === page)
        .flatMap(formCase => Object.values(formCase.form.fields))
      for (const { name = '' } of findTextFields(text))
        assert.ok(
          knownFields.some(field => field.name === name),
          `${page}: ${name}`
        )
    }
  })
})

test('no template hard-codes a field limit', () => {
  for (const file of listViewTemplatePaths()) {
    const text = readFileSync(join(VIEWS_FOLDER, file), 'utf8')
    assert.doesNotMatch(text, /\b(maxlength|minlength|pattern|min|max)=/, file)
  }
})
