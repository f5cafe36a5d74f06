import type { FormSubmission, FormValues } from './browser.ts'

interface Field {
  name: string
  value: string
  /** Not so of a box that is not ticked. */
  isSent: boolean
}

interface Button {
  name: string
  value: string
  /** Where it posts to, which may be elsewhere than its form does. */
  action: string
}

/** One form of a page. */
export class PageForm {
  readonly id: string
  readonly action: string
  readonly fields: Field[] = []
  readonly buttons: Button[] = []

  constructor(id: string, action: string) {
    this.id = id
    this.action = action
  }

  has(name: string): boolean {
    return this.fields.some(field => field.name === name)
  }

  /** The button that posts there, with this value if it has one. */
  findButton(action: string, value = ''): Button | undefined {
    return this.buttons.find(button => button.action === action && button.value === value)
  }

  /**
   * Presses a button, or sends the form as the Enter key does where it has one button. What was typed, or ticked, takes the
   * place of what its fields hold.
   * @throws when the form has no such field
   */
  buildSubmission(values: FormValues = {}, button?: Button): FormSubmission {
    const form: Record<string, string | string[]> = {}
    for (const { name, value, isSent } of this.fields) {
      if (!isSent || name in values) continue
      const existing = form[name]
      form[name] = existing === undefined ? value : [existing, value].flat()
    }
    const unknownField = Object.keys(values).find(name => !this.has(name))
    if (unknownField !== undefined) throw new Error(`the form of ${this.action} has no field ${unknownField}`)
    const buttonValue = button?.name ? { [button.name]: button.value } : {}
    return { path: button?.action ?? this.action, form: { ...form, ...values, ...buttonValue } }
  }
}

/** A tag, and its attributes. */
const FORM_TAG_PATTERN = /<(\/?)(form|input|textarea|button)\b((?:[^>"]|"[^"]*")*)>/g

/**
 * The forms of one of our pages. A field or a button belongs to the form around it, or to the one that it names.
 * @param hasScripts the list's script takes that name off what is outside of the rows, and where its buttons post to
 */
export function parseForms(html: string, hasScripts = false): PageForm[] {
  const forms: PageForm[] = []
  /** All that may belong to a form that comes later. */
  const controls: { owner: PageForm | string | undefined; tag: string; attributes: string; text: string }[] = []
  let currentForm: PageForm | undefined
  for (const { 0: match, 1: closingSlash, 2: tag = '', 3: attributes = '', index } of html.matchAll(FORM_TAG_PATTERN)) {
    if (tag === 'form') {
      currentForm = closingSlash
        ? undefined
        : new PageForm(findAttribute(attributes, 'id') ?? '', findAttribute(attributes, 'action') ?? '')
      if (currentForm) forms.push(currentForm)
    } else if (!closingSlash) {
      const owner = (hasScripts ? undefined : findAttribute(attributes, 'form')) ?? currentForm
      const start = index + match.length
      const text = tag === 'textarea' ? html.slice(start, html.indexOf('</textarea>', start)) : ''
      controls.push({ owner, tag, attributes, text })
    }
  }
  for (const { owner, tag, attributes, text } of controls) {
    const form = typeof owner === 'string' ? forms.find(({ id }) => id === owner) : owner
    if (!form) continue
    const name = findAttribute(attributes, 'name') ?? ''
    const value = findAttribute(attributes, 'value')
    if (tag === 'button') {
      const isReassigned = hasScripts && findAttribute(attributes, 'form') !== undefined
      const action = (isReassigned ? undefined : findAttribute(attributes, 'formaction')) ?? form.action
      form.buttons.push({ name, value: value ?? '', action })
    } else if (name !== '') {
      const type = findAttribute(attributes, 'type') ?? ''
      const isCheckable = type === 'checkbox' || type === 'radio'
      const isChecked = /\schecked(?=[\s=]|$)/.test(attributes.replace(/"[^"]*"/g, '""'))
      // A file is sent by `Browser.post`.
      const isSent = isCheckable ? isChecked : type !== 'file'
      // A line's end just after the tag is not part of the text.
      const fieldValue =
        tag === 'textarea' ? unescapeHtml(text.replace(/^\r?\n/, '')) : (value ?? (isCheckable ? 'on' : ''))
      form.fields.push({ name, value: fieldValue, isSent })
    }
  }
  return forms
}

const ADD_FORM_DEFAULTS = { merge: '1', product_type: '', quantity: '1', unit: '', local: '', note: '' }

/**
 * The forms of a list's page, and the one with a field for each thing. That one is a page further (`/carrinho/novo`), and has
 * nothing that is not known here.
 */
export function parseListPageForms(html: string, hasScripts = false): PageForm[] {
  const forms = parseForms(html, hasScripts)
  const quick = forms.find(({ id }) => id === 'quick')
  if (!quick || forms.some(form => form.has('product_type'))) return forms
  const add = new PageForm('add', quick.action)
  const fields = Object.entries(ADD_FORM_DEFAULTS).map(([name, value]) => ({ name, value, isSent: true }))
  add.fields.push(...quick.fields.filter(({ name }) => name !== 'entry'), ...fields)
  add.buttons.push({ name: '', value: '', action: quick.action })
  return [...forms, add]
}

/** The form that posts to `action` by itself, whatever its buttons do. */
export const findForm = (html: string, action: string): PageForm | undefined =>
  parseForms(html).find(form => form.action === action)

/** @throws when the page has no such form */
export function getForm(html: string, action: string): PageForm {
  const form = findForm(html, action)
  if (!form) throw new Error(`the page has no form that posts to ${action}`)
  return form
}

/** An attribute's value; undefined where the tag has none of that name. */
export function findAttribute(attributes: string, name: string): string | undefined {
  const found = new RegExp(`(?:^|\\s)${name}="([^"]*)"`).exec(attributes)?.[1]
  return found === undefined ? undefined : unescapeHtml(found)
}

const HTML_ENTITIES: Record<string, string> = { amp: '&', quot: '"', lt: '<', gt: '>' }

export const unescapeHtml = (text: string): string =>
  text.replace(/&(?:#(\d+)|(\w+));/g, (match, code, name) =>
    code ? String.fromCodePoint(Number(code)) : (HTML_ENTITIES[name] ?? match)
  )
