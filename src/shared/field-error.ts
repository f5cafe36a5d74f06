import type { MessageKey, MessageParams } from '../i18n/catalogue.ts'

/** What is wrong with a field: a catalogue key and its parameters. */
export interface FieldError {
  key: MessageKey
  params?: MessageParams
}

export type FieldResult<V> = { value: V; error?: undefined } | { value?: undefined; error: FieldError }

export const failField = (key: MessageKey, params?: MessageParams): { error: FieldError } => ({
  error: params ? { key, params } : { key }
})
