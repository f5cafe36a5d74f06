import { Ajv, type ErrorObject, type ValidateFunction } from 'ajv'
import Type, { type Static, type TObject, type TProperties, type TSchema } from 'typebox'
import type { MessageKey } from '../i18n/index.ts'
import { computeDigest } from './crypto.ts'
import { type FieldError, type FieldResult, failField } from './field-error.ts'
import {
  CONTROL_CHARACTER_CLASS,
  hasControlCharacters,
  hasVisibleCharacters,
  isFarLongerThan,
  MAX_TEXT_LENGTH,
  stripInvisible
} from './text.ts'

export type FieldErrors<F extends string = string> = Partial<Record<F, FieldError>>

export type ValidationResult<V, F extends string = string> =
  | { ok: true; value: V }
  | { ok: false; errors: FieldErrors<F> }

/** A form's fields as they arrived: absent, a text, a number from JSON, a list where one was sent twice, … */
export type RawForm = Record<string, unknown>

export function combineFieldResults<V, F extends string>(
  fields: Record<F, FieldResult<unknown>>,
  value: () => V
): ValidationResult<V, F> {
  const errors: FieldErrors<F> = {}
  let ok = true
  for (const name in fields) {
    const { error } = fields[name]
    if (!error) continue
    errors[name] = error
    ok = false
  }
  return ok ? { ok: true, value: value() } : { ok: false, errors }
}

/** A field as it was typed, to be shown again. */
export const rawValue = (form: RawForm, name: string): string => {
  const value = form[name]
  return typeof value === 'string' || typeof value === 'number' ? String(value) : ''
}

/** What a property carries besides the keywords of JSON Schema. */
interface FieldMetadata {
  label: MessageKey
  /** Its name in forms, where that is not the property's. */
  field?: string
  /** Its name in the older JSON, where that is not the property's. */
  json?: string
}

/** Adds the notes to a schema and keeps them in its type, which TypeBox's own options would not. */
const withMetadata = <S extends TSchema, N extends FieldMetadata>(schema: S, metadata: N): S & N =>
  Object.assign(schema, metadata)

/** One line that has to be filled in. */
export const textField = (metadata: FieldMetadata & { maxLength?: number }) =>
  withMetadata(Type.String({ minLength: 1, pattern: `^[^${CONTROL_CHARACTER_CLASS}]*$` }), {
    maxLength: MAX_TEXT_LENGTH,
    ...metadata
  })

/** One line that may be left empty. */
export const optionalTextField = (metadata: FieldMetadata & { maxLength?: number }) =>
  withMetadata(Type.String({ pattern: `^[^${CONTROL_CHARACTER_CLASS}]*$`, default: '' }), {
    maxLength: MAX_TEXT_LENGTH,
    ...metadata
  })

/** Lines that may be left empty. */
export const multilineField = (metadata: FieldMetadata & { maxLength: number }) =>
  withMetadata(Type.String({ pattern: `^(?:[^${CONTROL_CHARACTER_CLASS}]|\\n)*$`, default: '' }), {
    multiline: true,
    ...metadata
  })

/** A whole number. `wrong` is the message for any other value, and gets `min` and `max`. */
export const integerField = (metadata: FieldMetadata & { minimum: number; maximum: number; errorKey: MessageKey }) =>
  withMetadata(Type.Integer(), metadata)

/** Text with rules of its own, which the schema's owner checks. */
export const customTextField = (metadata: FieldMetadata & { maxLength?: number; multiline?: boolean }) =>
  withMetadata(Type.String(), metadata)

/** A whole number with rules of its own, which the schema's owner checks. */
export const customIntegerField = (metadata: FieldMetadata) => withMetadata(Type.Integer(), metadata)

/** Text with rules of its own that is never shown again. */
export const secretField = (metadata: FieldMetadata & { minLength?: number; maxLength?: number }) =>
  withMetadata(Type.String(), { secret: true, ...metadata })

/** A field of a form, as pages show it. */
export interface FormField {
  name: string
  label: MessageKey
  isSecret: boolean
  hasLines: boolean
  /** Its limits as HTML attributes, as in `required maxlength="140"`. */
  limits: string
  min: number | null
}

/** What is known of any form. */
export interface AnyForm {
  /** By the names of the properties, in the schema's order. */
  readonly fields: Readonly<Record<string, FormField>>
  /** The names of its hidden inputs. */
  readonly hidden: readonly string[]
  /** The names that may be sent any number of times, as checkboxes are. */
  readonly repeated?: readonly string[]
  /** For a form sent after its session ended: what to keep through the login, besides its fields. */
  readonly afterLogin?: (raw: RawForm) => CarriedFormState
}

export interface CarriedFormState {
  /** Further inputs to fill in again after the login. */
  inputs?: readonly { name: string; value: string }[]
  /** The page, below the form's own, that asks whether to save the ticks that were sent. */
  ticks?: { path: string; query: Record<string, string> } | undefined
}

export interface FormDefinition<P extends TProperties> extends AnyForm {
  readonly fields: Readonly<Record<keyof P & string, FormField>>
  /** Its fields as they were typed, by their names. */
  rawValues(raw: RawForm): Record<string, string>
  check(raw: RawForm): ValidationResult<Static<TObject<P>>>
  /** A hash of all values, which tells a repeated request from a different one under the same key. */
  digest(value: Static<TObject<P>>): string
  /** The same values under the names that the older JSON has for them. */
  toJson(value: Static<TObject<P>>): Record<string, unknown>
}

/** The part of a property's schema that this file reads. */
interface FieldProperty extends FieldMetadata {
  type: 'string' | 'integer'
  default?: unknown
  minLength?: number
  maxLength?: number
  minimum?: number
  maximum?: number
  multiline?: boolean
  secret?: boolean
  errorKey?: MessageKey
}

/** A schema with notes, as `line`, `whole` and the other functions above make it. */
export type FieldSchema = TSchema & FieldProperty

type FieldValidator = (raw: unknown, form: RawForm) => FieldResult<unknown>

const ajv = new Ajv({ allErrors: true, strict: false })

interface FormOptions<V> {
  hidden?: readonly string[]
  /** Fields with rules of their own, which may look at the others. */
  validators?: { [K in keyof V]?: (raw: unknown, form: RawForm) => FieldResult<V[K]> }
}

/** Derives a form from a schema: the fields' names, limits and error messages. */
export function defineForm<P extends Record<string, FieldSchema>>(
  schema: TObject<P>,
  { hidden = [], validators = {} }: FormOptions<Static<TObject<P>>> = {}
): FormDefinition<P> {
  type Value = Static<TObject<P>>
  const customValidators = validators as Record<string, FieldValidator | undefined>
  const properties = Object.entries<FieldSchema>(schema.properties).map(([key, property]) => {
    const name = property.field ?? key
    const check = customValidators[key] ?? createValidator(property, ajv.compile<unknown>(property))
    return { key, name, property, check: withLengthGuard(property, check) }
  })
  const required = properties.filter(({ property }) => property.default === undefined)
  const optional = properties.filter(({ property }) => property.default !== undefined)
  const fields = Object.fromEntries(properties.map(({ key, name, property }) => [key, toFormField(name, property)]))

  return {
    fields: fields as Record<keyof P & string, FormField>,
    hidden,

    rawValues: raw => Object.fromEntries(properties.map(({ name }) => [name, rawValue(raw, name)])),

    check(raw) {
      const errors: FieldErrors = {}
      const value: Record<string, unknown> = {}
      for (const { key, name, check } of properties) {
        const checked = check(raw[name], raw)
        if (checked.error) errors[name] = checked.error
        else value[key] = checked.value
      }
      return Object.keys(errors).length > 0 ? { ok: false, errors } : { ok: true, value: value as Value }
    },

    // What was left empty is left out: the digest of a form stays what it was when a release adds a field.
    digest(value) {
      const values = value as Record<string, string | number>
      const filled = optional.filter(({ key, property }) => values[key] !== property.default)
      return computeDigest(
        ...required.map(({ key }) => values[key] ?? ''),
        ...filled.flatMap(({ key }) => [key, values[key] ?? ''])
      )
    },

    toJson: value =>
      Object.fromEntries(
        properties.map(({ key, property }) => [property.json ?? key, (value as Record<string, unknown>)[key]])
      )
  }
}

function toFormField(name: string, property: FieldProperty): FormField {
  const { label, minimum, maximum, minLength, maxLength } = property
  const limits = property.default === undefined ? ['required'] : []
  if (maximum !== undefined) limits.push(`data-max="${maximum}"`)
  // No maxlength on passwords: the browser would silently cut a pasted one.
  if (maxLength !== undefined && !property.secret) limits.push(`maxlength="${maxLength}"`)
  return {
    name,
    label,
    isSecret: property.secret === true,
    hasLines: property.multiline === true,
    limits: limits.join(' '),
    min: minimum ?? minLength ?? null
  }
}

const withLengthGuard =
  ({ maxLength, secret }: FieldProperty, check: FieldValidator): FieldValidator =>
  (raw, form) =>
    typeof raw === 'string' && maxLength !== undefined && !secret && isFarLongerThan(raw, maxLength)
      ? failField('field.tooLong', { max: maxLength })
      : check(raw, form)

/** Reads a field as it arrives and holds it against its schema. */
function createValidator(property: FieldProperty, validate: ValidateFunction): FieldValidator {
  const parse = property.type === 'integer' ? parseInteger : property.multiline ? parseMultiline : parseLine
  return raw => {
    if (Array.isArray(raw)) return failField('field.repeated')
    if (raw === undefined || raw === null) {
      return property.default === undefined ? failField('field.required') : { value: property.default }
    }
    const value = parse(raw)
    if (value === undefined) return failField(property.default === undefined ? 'field.required' : 'field.invalid')
    return validate(value) ? { value } : toFieldError(property, validate.errors ?? [])
  }
}

function toFieldError(
  { minimum, maximum, maxLength, errorKey }: FieldProperty,
  errors: ErrorObject[]
): { error: FieldError } {
  const failedKeywords = new Set(errors.map(({ keyword }) => keyword))
  if (failedKeywords.has('pattern')) return failField('field.controlCharacters')
  if (failedKeywords.has('minLength')) return failField('field.required')
  if (failedKeywords.has('maxLength') && maxLength !== undefined) return failField('field.tooLong', { max: maxLength })
  return minimum !== undefined && maximum !== undefined && errorKey
    ? failField(errorKey, { min: minimum, max: maximum })
    : failField('field.invalid')
}

function parseLine(raw: unknown): string | undefined {
  if (typeof raw !== 'string') return undefined
  // Left as it is, control characters around it included: they are refused.
  if (hasControlCharacters(raw)) return raw
  return hasVisibleCharacters(raw) ? stripInvisible(raw).trim() : ''
}

function parseMultiline(raw: unknown): string | undefined {
  if (typeof raw !== 'string') return undefined
  const text = stripInvisible(raw.replace(/\r\n?/g, '\n')).trim()
  return hasVisibleCharacters(text) || hasControlCharacters(text) ? text : ''
}

const MAX_DIGITS = 24

function parseInteger(raw: unknown): number | undefined {
  const text = typeof raw === 'number' ? String(raw) : raw
  if (typeof text !== 'string') return undefined
  if (isFarLongerThan(text, MAX_DIGITS)) return Number.NaN
  const digits = stripInvisible(text).trim()
  if (digits === '') return undefined
  return digits.length <= MAX_DIGITS && /^\d+$/.test(digits) ? Number(digits) : Number.NaN
}
