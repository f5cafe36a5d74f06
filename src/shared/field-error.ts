import type { MessageKey, MessageParams } from '../i18n/catalogue.ts'

/** A form field's validation error: a message key and its parameters. */
export interface FieldError {
  key: MessageKey
  params?: MessageParams
}

export type FieldResult<V> = { value: V; error?: undefined } | { value?: undefined; error: FieldError }

export const failField = (key: MessageKey, params?: MessageParams): { error: FieldError } => ({
  error: params ? { key, params } : { key }
})
