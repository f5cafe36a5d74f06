import type { Form, Pressed } from './browser.ts'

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
  button(action: string, value = ''): Button | undefined {
    return this.buttons.find(button => button.action === action && button.value === value)
  }

  /**
   * Presses a button, or sends the form as the Enter key does where it has one button. What was typed, or ticked, takes the
   * place of what its fields hold.
   * @throws when the form has no such field
   */
  press(typed: Form = {}, button?: Button): Pressed {
    const form: Record<string, string | string[]> = {}
    for (const { name, value, isSent } of this.fields) {
      if (!isSent || name in typed) continue
      const known = form[name]
      form[name] = known === undefined ? value : [known, value].flat()
    }
    const unknown = Object.keys(typed).find(name => !this.has(name))
    if (unknown !== undefined) throw new Error(`the form of ${this.action} has no field ${unknown}`)
    const pressed = button?.name ? { [button.name]: button.value } : {}
    return { path: button?.action ?? this.action, form: { ...form, ...typed, ...pressed } }
  }
}

/** A tag, and its attributes. */
const TAGS = /<(\/?)(form|input|textarea|button)\b((?:[^>"]|"[^"]*")*)>/g

/**
 * The forms of one of our pages. A field or a button belongs to the form around it, or to the one that it names.
 * @param hasScripts the list's script takes that name off what is outside of the rows, and where its buttons post to
 */
export function readForms(html: string, hasScripts = false): PageForm[] {
  const forms: PageForm[] = []
  /** All that may belong to a form that comes later. */
  const controls: { owner: PageForm | string | undefined; tag: string; attributes: string; text: string }[] = []
  let around: PageForm | undefined
  for (const { 0: whole, 1: end, 2: tag = '', 3: attributes = '', index } of html.matchAll(TAGS)) {
    if (tag === 'form') {
      around = end ? undefined : new PageForm(attribute(attributes, 'id') ?? '', attribute(attributes, 'action') ?? '')
      if (around) forms.push(around)
    } else if (!end) {
      const owner = (hasScripts ? undefined : attribute(attributes, 'form')) ?? around
      const start = index + whole.length
      const text = tag === 'textarea' ? html.slice(start, html.indexOf('</textarea>', start)) : ''
      controls.push({ owner, tag, attributes, text })
    }
  }
  for (const { owner, tag, attributes, text } of controls) {
    const form = typeof owner === 'string' ? forms.find(({ id }) => id === owner) : owner
    if (!form) continue
    const name = attribute(attributes, 'name') ?? ''
    const value = attribute(attributes, 'value')
    if (tag === 'button') {
      const isMoved = hasScripts && attribute(attributes, 'form') !== undefined
      const action = (isMoved ? undefined : attribute(attributes, 'formaction')) ?? form.action
      form.buttons.push({ name, value: value ?? '', action })
    } else if (name !== '') {
      const type = attribute(attributes, 'type') ?? ''
      const isBox = type === 'checkbox' || type === 'radio'
      const isTicked = /\schecked(?=[\s=]|$)/.test(attributes.replace(/"[^"]*"/g, '""'))
      // A file is sent by `Browser.post`.
      const isSent = isBox ? isTicked : type !== 'file'
      // A line's end just after the tag is not part of the text.
      const written = tag === 'textarea' ? unescapeHtml(text.replace(/^\r?\n/, '')) : (value ?? (isBox ? 'on' : ''))
      form.fields.push({ name, value: written, isSent })
    }
  }
  return forms
}

const UNTOUCHED = { merge: '1', product_type: '', quantity: '1', unit: '', local: '', note: '' }

/**
 * The forms of a list's page, and the one with a field for each thing. That one is a page further (`/carrinho/novo`), and has
 * nothing that is not known here.
 */
export function formsOfList(html: string, hasScripts = false): PageForm[] {
  const forms = readForms(html, hasScripts)
  const quick = forms.find(({ id }) => id === 'quick')
  if (!quick || forms.some(form => form.has('product_type'))) return forms
  const add = new PageForm('add', quick.action)
  const fields = Object.entries(UNTOUCHED).map(([name, value]) => ({ name, value, isSent: true }))
  add.fields.push(...quick.fields.filter(({ name }) => name !== 'entry'), ...fields)
  add.buttons.push({ name: '', value: '', action: quick.action })
  return [...forms, add]
}

/** The form that posts to `action` by itself, whatever its buttons do. */
export const findForm = (html: string, action: string): PageForm | undefined =>
  readForms(html).find(form => form.action === action)

/** @throws when the page has no such form */
export function getForm(html: string, action: string): PageForm {
  const form = findForm(html, action)
  if (!form) throw new Error(`the page has no form that posts to ${action}`)
  return form
}

/** An attribute's value; undefined where the tag has none of that name. */
export function attribute(attributes: string, name: string): string | undefined {
  const found = new RegExp(`(?:^|\\s)${name}="([^"]*)"`).exec(attributes)?.[1]
  return found === undefined ? undefined : unescapeHtml(found)
}

const CHARACTERS: Record<string, string> = { amp: '&', quot: '"', lt: '<', gt: '>' }

export const unescapeHtml = (text: string): string =>
  text.replace(/&(?:#(\d+)|(\w+));/g, (whole, code, name) =>
    code ? String.fromCodePoint(Number(code)) : (CHARACTERS[name] ?? whole)
  )
