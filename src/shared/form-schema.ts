import { Ajv, type ErrorObject, type ValidateFunction } from 'ajv'
import Type, { type Static, type TObject, type TProperties, type TSchema } from 'typebox'
import type { MessageKey } from '../i18n/index.ts'
import { createFieldErrorResult, type FieldError, type FieldValidationResult } from './field-error.ts'
import {
  CONTROL_CHARS_REGEX_CLASS,
  hasControlCharacters,
  hasVisibleCharacters,
  isTextTooLongToClean,
  MAX_TEXT_FIELD_LENGTH,
  stripInvisible
} from './text.ts'

export type FieldErrors<F extends string = string> = Partial<Record<F, FieldError>>

export type FormValidationResult<V, F extends string = string> =
  | { ok: true; value: V }
  | { ok: false; errors: FieldErrors<F> }

/**
 * A form's unvalidated fields. A value may be absent, a string, a number from JSON, or an array if the field was sent
 * twice.
 */
export type RawFormValues = Record<string, unknown>

export function combineFieldResults<V, F extends string>(
  fields: Record<F, FieldValidationResult<unknown>>,
  value: () => V
): FormValidationResult<V, F> {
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

/** Returns a field's submitted value as a string, without validation; empty if it is neither a string nor a number. */
export const rawValue = (form: RawFormValues, name: string): string => {
  const value = form[name]
  return typeof value === 'string' || typeof value === 'number' ? String(value) : ''
}

/** The metadata that a property carries besides the JSON Schema keywords. */
interface FieldMetadata {
  label: MessageKey
  /** The field's name in HTML forms, if it differs from the property's. */
  field?: string
}

/** Adds metadata to a schema and keeps it in the schema's type, which TypeBox's own options would not. */
const withMetadata = <S extends TSchema, N extends FieldMetadata>(schema: S, metadata: N): S & N =>
  Object.assign(schema, metadata)

/** Defines a required single-line text field. */
export const textField = <M extends FieldMetadata & { maxLength?: number }>(metadata: M) =>
  withMetadata(Type.String({ minLength: 1, pattern: `^[^${CONTROL_CHARS_REGEX_CLASS}]*$` }), {
    maxLength: MAX_TEXT_FIELD_LENGTH,
    ...metadata
  })

/** Defines a single-line text field that may be left empty. */
export const optionalTextField = <M extends FieldMetadata & { maxLength?: number }>(metadata: M) =>
  withMetadata(Type.String({ pattern: `^[^${CONTROL_CHARS_REGEX_CLASS}]*$`, default: '' }), {
    maxLength: MAX_TEXT_FIELD_LENGTH,
    ...metadata
  })

/** Defines a multi-line text field that may be left empty. */
export const multilineField = <M extends FieldMetadata & { maxLength: number }>(metadata: M) =>
  withMetadata(Type.String({ pattern: `^(?:[^${CONTROL_CHARS_REGEX_CLASS}]|\\n)*$`, default: '' }), {
    multiline: true,
    ...metadata
  })

/**
 * Defines an integer field. `errorKey` is the message for an invalid value, and gets the parameters `min` and `max`.
 */
export const integerField = <M extends FieldMetadata & { minimum: number; maximum: number; errorKey: MessageKey }>(
  metadata: M
) => withMetadata(Type.Integer(), metadata)

/** Defines a text field without built-in validation. The form that uses it supplies the validator. */
export const customTextField = (metadata: FieldMetadata & { maxLength?: number; multiline?: boolean }) =>
  withMetadata(Type.String(), metadata)

/** Defines an integer field whose validator is supplied by the form. */
export const customIntegerField = (metadata: FieldMetadata) => withMetadata(Type.Integer(), metadata)

/** Defines a field, such as a password, that has a custom validator and is never rendered back to the user. */
export const secretTextField = (metadata: FieldMetadata & { minLength?: number; maxLength?: number }) =>
  withMetadata(Type.String(), { secret: true, ...metadata })

/** The description of a form field that templates render it from. */
export interface FormFieldDescriptor {
  name: string
  label: MessageKey
  isSecret: boolean
  hasLines: boolean
  /** The constraints as HTML attributes, as in `required maxlength="140"`. */
  limits: string
  min: number | null
}

/** The names and descriptions of a form's fields, without their value types. */
export interface AnyFormDefinition {
  /** The visible fields, keyed by property name, in the schema's order. */
  readonly fields: Readonly<Record<string, FormFieldDescriptor>>
  /** The names of the form's hidden inputs. */
  readonly hidden: readonly string[]
  /** The names of the fields that may be submitted any number of times, such as checkboxes. */
  readonly repeated?: readonly string[]
  /**
   * Returns the state to carry through the login, besides the fields, if the form is submitted after its session ended.
   */
  readonly afterLogin?: (raw: RawFormValues) => FormStateAcrossLogin
}

export interface FormStateAcrossLogin {
  /** Further inputs to fill in again after the login. */
  inputs?: readonly { name: string; value: string }[]
  /** The page, relative to the form's own, that offers to save the submitted ticks. */
  ticks?: { path: string; query: Record<string, string> } | undefined
}

export interface FormDefinition<P extends TProperties> extends AnyFormDefinition {
  readonly fields: Readonly<Record<keyof P & string, FormFieldDescriptor>>
  /** Returns the submitted values without validation, keyed by field name. */
  rawValues(raw: RawFormValues): Record<string, string>
  check(raw: RawFormValues): FormValidationResult<Static<TObject<P>>>
  /** Validates the value of one field, such as a member of an API request. */
  checkField(key: keyof P & string, value: unknown): FieldValidationResult<unknown>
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

/** A field's JSON Schema with its form metadata, as built by `textField`, `integerField` and the like. */
export type FormFieldJsonSchema = TSchema & FieldProperty

type FieldValidator = (raw: unknown, form: RawFormValues) => FieldValidationResult<unknown>

const ajv = new Ajv({ allErrors: true, strict: false })

interface FormOptions<V> {
  hidden?: readonly string[]
  /** Custom validators by field. Each also gets the whole form, so it can check other fields. */
  validators?: { [K in keyof V]?: (raw: unknown, form: RawFormValues) => FieldValidationResult<V[K]> }
}

/**
 * Defines a form from a TypeBox schema, deriving its field names, constraints and error messages. It is not a Fastify
 * body schema, because an invalid form must return the page with the user's input.
 */
export function defineForm<P extends Record<string, FormFieldJsonSchema>>(
  schema: TObject<P>,
  { hidden = [], validators = {} }: FormOptions<Static<TObject<P>>> = {}
): FormDefinition<P> {
  type Value = Static<TObject<P>>
  const customValidators = validators as Record<string, FieldValidator | undefined>
  const properties = Object.entries<FormFieldJsonSchema>(schema.properties).map(([key, property]) => {
    const name = property.field ?? key
    const check = customValidators[key] ?? createValidator(property, ajv.compile<unknown>(property))
    return { key, name, property, check: withLengthGuard(property, check) }
  })
  const checksByKey = new Map(properties.map(({ key, check }) => [key, check]))
  const fields = Object.fromEntries(properties.map(({ key, name, property }) => [key, toFormField(name, property)]))

  return {
    fields: fields as Record<keyof P & string, FormFieldDescriptor>,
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

    checkField: (key, value) => (checksByKey.get(key) as FieldValidator)(value, {})
  }
}

function toFormField(name: string, property: FieldProperty): FormFieldDescriptor {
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
    typeof raw === 'string' && maxLength !== undefined && !secret && isTextTooLongToClean(raw, maxLength)
      ? createFieldErrorResult('field.tooLong', { max: maxLength })
      : check(raw, form)

/** Returns a function that parses a submitted value and validates it against its schema. */
function createValidator(property: FieldProperty, validate: ValidateFunction): FieldValidator {
  const parse = property.type === 'integer' ? parseInteger : property.multiline ? parseMultiline : parseLine
  return raw => {
    if (Array.isArray(raw)) return createFieldErrorResult('field.repeated')
    if (raw === undefined || raw === null) {
      return property.default === undefined ? createFieldErrorResult('field.required') : { value: property.default }
    }
    const value = parse(raw)
    if (value === undefined)
      return createFieldErrorResult(property.default === undefined ? 'field.required' : 'field.invalid')
    return validate(value) ? { value } : toFieldError(property, validate.errors ?? [])
  }
}

function toFieldError(
  { minimum, maximum, maxLength, errorKey }: FieldProperty,
  errors: ErrorObject[]
): { error: FieldError } {
  const failedKeywords = new Set(errors.map(({ keyword }) => keyword))
  if (failedKeywords.has('pattern')) return createFieldErrorResult('field.controlCharacters')
  if (failedKeywords.has('minLength')) return createFieldErrorResult('field.required')
  if (failedKeywords.has('maxLength') && maxLength !== undefined)
    return createFieldErrorResult('field.tooLong', { max: maxLength })
  return minimum !== undefined && maximum !== undefined && errorKey
    ? createFieldErrorResult(errorKey, { min: minimum, max: maximum })
    : createFieldErrorResult('field.invalid')
}

function parseLine(raw: unknown): string | undefined {
  if (typeof raw !== 'string') return undefined
  // Not trimmed, so that control characters at either end are rejected too.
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
  if (isTextTooLongToClean(text, MAX_DIGITS)) return Number.NaN
  const digits = stripInvisible(text).trim()
  if (digits === '') return undefined
  return digits.length <= MAX_DIGITS && /^\d+$/.test(digits) ? Number(digits) : Number.NaN
}
