import type { FastifyRequest } from 'fastify'
import {
  getTranslatorForLanguage,
  isLanguage,
  type Language,
  negotiateLanguage,
  type Translate
} from '../../i18n/index.ts'
import { cookieValues, trustedCookieValues } from './cookies.ts'

export const LANGUAGE_COOKIE = 'carrinho_lang'

/** Cached, as a page asks for its language about five times. */
const languageCache = new WeakMap<FastifyRequest, Language>()

/** What was chosen on the page, or else what the browser asks for. */
export function getRequestLanguage(request: FastifyRequest): Language {
  const language = languageCache.get(request) ?? detectLanguage(request)
  languageCache.set(request, language)
  return language
}

function detectLanguage(request: FastifyRequest): Language {
  // By its plain name also over TLS: one of before, or planted by another host, changes nothing but the language.
  const chosen = [...trustedCookieValues(request, LANGUAGE_COOKIE), ...cookieValues(request, LANGUAGE_COOKIE)].find(
    isLanguage
  )
  return chosen ?? negotiateLanguage(request.headers['accept-language'])
}

export const getRequestTranslator = (request: FastifyRequest): Translate =>
  getTranslatorForLanguage(getRequestLanguage(request))

/** Whether JSON was sent. What people write in a page comes as a form, also from its scripts. */
export const hasJsonBody = ({ headers }: FastifyRequest): boolean =>
  (headers['content-type'] ?? '').startsWith('application/json')

/** Whether a program asked, not a person: it gets JSON, also for errors. */
export function wantsJson(request: FastifyRequest): boolean {
  const accept = request.headers.accept
  if (accept?.includes('application/json')) return !accept.includes('text/html')
  return !accept?.includes('text/html') && hasJsonBody(request)
}
