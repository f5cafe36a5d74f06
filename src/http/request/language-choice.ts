import type { FastifyInstance, FastifyReply } from 'fastify'
import Type from 'typebox'
import { isSupportedLanguage } from '../../i18n/index.ts'
import { defineForm } from '../../shared/form-schema.ts'
import { toSafeRedirectPath } from '../auth/require-login.ts'
import { getFormBody } from './body-parser.ts'
import { setCookie } from './cookies.ts'
import { LANGUAGE_COOKIE_NAME } from './language.ts'

const YEAR_SECONDS = 365 * 24 * 60 * 60

const languageForm = defineForm(Type.Object({}), { hidden: ['lang', 'next'] })

/** Stores the user's language in a cookie. Ignores a value that is not a supported language. */
export function setLanguageCookie(reply: FastifyReply, lang: unknown): void {
  if (isSupportedLanguage(lang)) setCookie(reply, LANGUAGE_COOKIE_NAME, lang, YEAR_SECONDS)
}

export function registerSetLanguageRoute(app: FastifyInstance): void {
  app.post('/idioma', { config: { form: languageForm } }, async (request, reply) => {
    const { lang, next } = getFormBody(request)
    setLanguageCookie(reply, lang)
    return reply.redirect(toSafeRedirectPath(next), 303)
  })
}
