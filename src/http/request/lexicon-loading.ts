import type { FastifyInstance } from 'fastify'
import { loadLexicons } from '../../model/aisles/lexicon-files.ts'
import { getInputLanguage } from './language.ts'

/** Reads the lexicon of a request's language, and that of its API token, before the handler guesses an aisle. */
export function registerLexiconLoading(app: FastifyInstance): void {
  const logFailure = (err: unknown) =>
    app.logThrottled('lexicon', () => app.log.warn({ err }, 'failed to read a lexicon, guessing aisles without it'))

  app.addHook('preHandler', (request, _reply, done) => {
    const tokenLanguage = request.caller?.language
    const loading = loadLexicons(getInputLanguage(request), logFailure)
    const loadingForToken = tokenLanguage && loadLexicons(tokenLanguage, logFailure)
    if (loading || loadingForToken) void Promise.all([loading, loadingForToken]).then(() => done())
    else done()
  })
}
