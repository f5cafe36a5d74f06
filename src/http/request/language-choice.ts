import type { FastifyInstance } from 'fastify'
import Type from 'typebox'
import { isSupportedLanguage } from '../../i18n/index.ts'
import { defineForm } from '../../shared/form-schema.ts'
import { toSafeRedirectPath } from '../auth/require-login.ts'
import { getFormBody } from './body-parser.ts'
import { setCookie } from './cookies.ts'
import { LANGUAGE_COOKIE_NAME } from './language.ts'

const YEAR_SECONDS = 365 * 24 * 60 * 60

const languageForm = defineForm(Type.Object({}), { hidden: ['lang', 'next'] })

export function registerSetLanguageRoute(app: FastifyInstance): void {
  app.post('/idioma', { config: { form: languageForm } }, async (request, reply) => {
    const { lang, next } = getFormBody(request)
    if (isSupportedLanguage(lang)) setCookie(reply, LANGUAGE_COOKIE_NAME, lang, YEAR_SECONDS)
    return reply.redirect(toSafeRedirectPath(next), 303)
  })
}
