import { Readable } from 'node:stream'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { AccountData } from '../../accounts/data/export.ts'
import { confirmationForm } from '../../accounts/schema.ts'
import type { Accounts } from '../../accounts/service.ts'
import { forgetAccount, visitorOf } from '../../http/auth/device-cookie.ts'
import { refusePassword } from '../../http/auth/failed-attempts.ts'
import { nameOfList } from '../../http/auth/list-access.ts'
import { clearWhatScriptsKept } from '../../http/auth/logout.ts'
import { getAccount } from '../../http/auth/require-login.ts'
import { signOut } from '../../http/auth/session.ts'
import { logSecurity } from '../../http/logging/security-log.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import type { Store } from '../../open-store.ts'
import { isolated } from '../../shared/text.ts'
import { findInheritedLists } from './inherited-lists.ts'

const LEAVE = '/conta/apagar'

/** A copy of all that an account has, and its end. */
export function accountDataPages(
  app: FastifyInstance,
  { store, accounts, data }: { store: Store; accounts: Accounts; data: AccountData }
): void {
  const show = async (request: FastifyRequest, reply: FastifyReply, wrong: Wrong) => {
    const { db } = request
    const { id } = getAccount(request)
    const inherited = await findInheritedLists(store, db, id)
    const inheritedItemCount = inherited.reduce((sum, { itemCount }) => sum + itemCount, 0)
    return reply.page('account/delete', {
      fields: confirmationForm.fields,
      lacksPassword: !(await accounts.hasPassword(db, id)),
      // A member may delete items between the two counts.
      itemCount: Math.max(0, (await data.countItems(db, id)) - inheritedItemCount),
      inherited: inherited.map(list => ({ list: isolated(nameOfList(request, list)), name: isolated(list.heir) })),
      ...wrong
    })
  }

  app.get('/conta/copia.json', { config: { readsHistory: true } }, async (request, reply) => {
    const now = new Date()
    const parts = data.copyOf(request.db, getAccount(request).id, now)
    // Read before the answer begins, so that an outage gets the usual error page.
    const first = await parts.next()
    logSecurity(request, 'data.copied')
    reply.headers({
      'cache-control': 'no-store',
      'content-disposition': `attachment; filename="carrinho-${now.toISOString().slice(0, 10)}.json"`
    })
    reply.type('application/json; charset=utf-8')
    return reply.send(Readable.from(startingWith(first, parts)))
  })

  app.get(LEAVE, (request, reply) => respond(request, reply, { page: () => show(request, reply, nothingWrong) }))

  app.post(LEAVE, { config: { form: confirmationForm, page: LEAVE } }, async (request, reply) => {
    const form = { error: 'account', page: (wrong: Wrong) => show(request, reply, wrong) }
    const checked = confirmationForm.check(fieldsOf(request))
    if (!checked.ok) return respond(request, reply, { ...form, status: 400, errors: checked.errors })
    const { id } = getAccount(request)
    const result = await accounts.close(request.db, id, checked.value.current, visitorOf(request))
    if (result !== 'closed') return refusePassword(request, reply, result, form)
    logSecurity(request, 'account.deleted', { account: id })
    await signOut(request, reply)
    forgetAccount(request, reply, id)
    clearWhatScriptsKept(request, reply)
    const { log } = request
    await data.clear(request.db, id, error => log.warn({ err: error }, 'an account is not wholly deleted yet'))
    return respond(request, reply, {
      goTo: '/',
      flash: { kind: 'info', key: 'flash.accountDeleted' },
      json: { status: 'deleted' }
    })
  })
}

async function* startingWith<T>(
  { value, done }: IteratorResult<T, void>,
  rest: AsyncIterable<T>
): AsyncGenerator<T, void> {
  if (done) return
  yield value
  yield* rest
}
