import type { I18nMessageParams, MessageKey } from '../i18n/catalogue.ts'

/** A form field's validation error: a message key and its parameters. */
export interface FieldError {
  key: MessageKey
  params?: I18nMessageParams
}

export type FieldValidationResult<V> = { value: V; error?: undefined } | { value?: undefined; error: FieldError }

export const createFieldErrorResult = (key: MessageKey, params?: I18nMessageParams): { error: FieldError } => ({
  error: params ? { key, params } : { key }
})
