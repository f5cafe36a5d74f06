import type { FastifyRequest } from 'fastify'
import {
  getTranslatorForLanguage,
  isSupportedLanguage,
  type Language,
  negotiateLanguage,
  type TranslateFunction
} from '../../i18n/index.ts'
import { negotiateInputLanguage } from '../../i18n/input-negotiation.ts'
import { negotiateMoneyLocale } from '../../i18n/negotiation.ts'
import { getLocaleCurrency } from '../../model/prices/locale-currency.ts'
import { cookieValues, trustedCookieValues } from './cookies.ts'

export const LANGUAGE_COOKIE_NAME = 'carrinho_lang'

/** Returns the language from the user's cookie, or else the best match for `Accept-Language`. */
export function getRequestLanguage(request: FastifyRequest): Language {
  // Accept the unprefixed cookie over TLS too: a planted one can change only the language.
  const chosen = [
    ...trustedCookieValues(request, LANGUAGE_COOKIE_NAME),
    ...cookieValues(request, LANGUAGE_COOKIE_NAME)
  ].find(isSupportedLanguage)
  return chosen ?? negotiateLanguage(request.headers['accept-language'])
}

/** Returns the language in which the user's text is read. See ../../i18n/input-language.ts. */
export const getInputLanguage = (request: FastifyRequest): Language =>
  negotiateInputLanguage(getRequestLanguage(request), request.headers['accept-language'])

/** Returns the currency of the browser's locale. The language cookie plays no part. */
export const getRequestCurrency = (request: FastifyRequest): string =>
  getLocaleCurrency(request.headers['accept-language'])

export const getRequestMoneyLocale = (request: FastifyRequest): string =>
  negotiateMoneyLocale(getRequestLanguage(request), request.headers['accept-language'])

/** Returns what a list's services need to know about the user's locale. */
export const getActorLocale = (request: FastifyRequest): { language: Language; localeCurrency: string } => ({
  language: getInputLanguage(request),
  localeCurrency: getRequestCurrency(request)
})

export const getRequestTranslator = (request: FastifyRequest): TranslateFunction =>
  getTranslatorForLanguage(getRequestLanguage(request))

/** Checks whether the request body is JSON. Pages submit user input as forms, even from their scripts. */
export const hasJsonBody = ({ headers }: FastifyRequest): boolean =>
  (headers['content-type'] ?? '').startsWith('application/json')

/** Checks whether the client expects JSON rather than HTML, for errors too. */
export function wantsJson(request: FastifyRequest): boolean {
  const accept = request.headers.accept
  if (accept?.includes('application/json')) return !accept.includes('text/html')
  return !accept?.includes('text/html') && hasJsonBody(request)
}
