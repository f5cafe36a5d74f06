import Type from 'typebox'
import { createFieldErrorResult, type FieldValidationResult } from '../../shared/field-error.ts'
import {
  customIntegerField,
  customTextField,
  defineForm,
  secretTextField,
  textField
} from '../../shared/form-schema.ts'
import { validateCurrentPasswordField } from '../schema.ts'

export const TOKEN_SCOPES = ['read', 'write'] as const
export type TokenScope = (typeof TOKEN_SCOPES)[number]

/** The token lifetimes that the form offers. 0 means that the token never expires. */
export const TOKEN_LIFETIME_OPTIONS_DAYS = [30, 90, 365, 0] as const
export const MAX_TOKEN_LIFETIME_DAYS = 3650

const tokenSchema = Type.Object({
  name: textField({ label: 'label.name' }),
  scope: customTextField({ label: 'label.tokenScope' }),
  days: customIntegerField({ label: 'label.tokenDays' }),
  current: secretTextField({ field: 'password', label: 'label.confirmPassword' })
})

export const isTokenScope = (raw: unknown): raw is TokenScope => TOKEN_SCOPES.includes(raw as TokenScope)

/** Parses a token's lifetime in days from a form or the command line. Returns undefined if it is invalid. */
export function parseTokenLifetimeDays(raw: unknown): number | undefined {
  const text = typeof raw === 'number' ? String(raw) : raw
  if (typeof text !== 'string' || !/^\d{1,4}$/.test(text)) return undefined
  return Number(text) <= MAX_TOKEN_LIFETIME_DAYS ? Number(text) : undefined
}

function checkDays(raw: unknown): FieldValidationResult<number> {
  const days = parseTokenLifetimeDays(raw)
  return days === undefined ? createFieldErrorResult('field.days', { max: MAX_TOKEN_LIFETIME_DAYS }) : { value: days }
}

/**
 * The form that creates an API token. The token's id is derived from `operation`, so resubmitting the form creates no
 * second token.
 */
export const newApiTokenForm = defineForm(tokenSchema, {
  hidden: ['operation'],
  validators: {
    scope: raw => (isTokenScope(raw) ? { value: raw } : createFieldErrorResult('field.invalid')),
    days: checkDays,
    current: validateCurrentPasswordField
  }
})
/** The inputs of `newApiTokenForm` that a user fills in to connect a task app. */
export const connectAppForm = defineForm(Type.Pick(tokenSchema, ['name', 'current']), {
  hidden: ['operation'],
  validators: { current: validateCurrentPasswordField }
})
/** The form behind the buttons that revoke an API token. */
export const revokeTokenForm = defineForm(Type.Object({}), { hidden: ['id'] })
