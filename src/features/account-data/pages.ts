import { Readable } from 'node:stream'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { AccountDataService } from '../../accounts/data/export.ts'
import { currentPasswordForm } from '../../accounts/schema.ts'
import type { AccountService } from '../../accounts/service.ts'
import type { AccountStore } from '../../accounts/store.ts'
import type { TokenService } from '../../accounts/tokens/service.ts'
import { getAuthRequestSource, removeDeviceToken } from '../../http/auth/device-cookie.ts'
import { rejectFailedPasswordCheck } from '../../http/auth/failed-attempts.ts'
import { listDisplayName } from '../../http/auth/list-access.ts'
import { endLoginSession } from '../../http/auth/login-session.ts'
import { setClearSiteDataHeader } from '../../http/auth/logout.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { type FormErrors, NO_ERRORS, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import { isolateBidi } from '../../shared/text.ts'
import { findListsPassedToNewOwners } from './inherited-lists.ts'

const DELETE_ACCOUNT_PATH = '/conta/apagar'

interface AccountDataRoutesDeps {
  store: AccountStore
  accountService: AccountService
  accountDataService: AccountDataService
  tokenService: Pick<TokenService, 'list'>
}

/** Registers the routes that export all of an account's data and delete the account. */
export function registerAccountExportDeleteRoutes(
  app: FastifyInstance,
  { store, accountService, accountDataService, tokenService }: AccountDataRoutesDeps
): void {
  const renderPage = async (request: FastifyRequest, reply: FastifyReply, formErrors: FormErrors) => {
    const { db } = request
    const { id } = getSignedInAccount(request)
    const inherited = await findListsPassedToNewOwners(store, db, id)
    const inheritedItemCount = inherited.reduce((sum, { itemCount }) => sum + itemCount, 0)
    return reply.page('account/delete', {
      fields: currentPasswordForm.fields,
      lacksPassword: !(await accountService.hasPassword(db, id)),
      tokens: await tokenService.list(db, id),
      // A member may delete items between the two counts.
      itemCount: Math.max(0, (await accountDataService.countItems(db, id)) - inheritedItemCount),
      inherited: inherited.map(list => ({
        list: isolateBidi(listDisplayName(request, list)),
        name: isolateBidi(list.heir)
      })),
      ...formErrors
    })
  }

  app.get('/conta/copia.json', { config: { readsHistory: true } }, async (request, reply) => {
    const now = new Date()
    const chunks = accountDataService.exportJson(request.db, getSignedInAccount(request).id, now)
    // Read before the response starts, so that an outage gets the usual error page.
    const first = await chunks.next()
    logSecurityEvent(request, 'data.copied')
    reply.headers({
      'cache-control': 'no-store',
      'content-disposition': `attachment; filename="carrinho-${now.toISOString().slice(0, 10)}.json"`
    })
    reply.type('application/json; charset=utf-8')
    return reply.send(Readable.from(prependResult(first, chunks)))
  })

  app.get(DELETE_ACCOUNT_PATH, (request, reply) => renderPage(request, reply, NO_ERRORS))

  app.post(
    DELETE_ACCOUNT_PATH,
    { config: { form: currentPasswordForm, page: DELETE_ACCOUNT_PATH } },
    async (request, reply) => {
      const form = { error: 'account', page: (formErrors: FormErrors) => renderPage(request, reply, formErrors) }
      const checked = currentPasswordForm.check(getFormBody(request))
      if (!checked.ok) return sendRejection(reply, { ...form, status: 400, errors: checked.errors })
      const { id } = getSignedInAccount(request)
      const result = await accountService.close(request.db, id, checked.value.current, getAuthRequestSource(request))
      if (result.status !== 'closed') return rejectFailedPasswordCheck(request, reply, result, form)
      logSecurityEvent(request, 'account.deleted', { account: id })
      await endLoginSession(request, reply)
      removeDeviceToken(request, reply, id)
      setClearSiteDataHeader(request, reply)
      const { log } = request
      await accountDataService.purge(request.db, id, error =>
        log.warn({ err: error }, 'account deletion is incomplete')
      )
      return sendRedirect(reply, {
        redirectTo: '/',
        flash: { kind: 'info', key: 'flash.accountDeleted' },
        json: { status: 'deleted' }
      })
    }
  )
}

async function* prependResult<T>(
  { value, done }: IteratorResult<T, void>,
  rest: AsyncIterable<T>
): AsyncGenerator<T, void> {
  if (done) return
  yield value
  yield* rest
}
