import type { FastifyInstance } from 'fastify'
import Type from 'typebox'
import type { Config } from '../../config/config.ts'
import { getCurrentSessionHash } from '../../http/auth/login-session.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestLanguage } from '../../http/request/language.ts'
import { rejectAction } from '../../http/response/form-actions.ts'
import { sendRedirect } from '../../http/response/respond.ts'
import { toStoredLanguage } from '../../i18n/stored-language.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { OutboundClient } from '../../outbound/client.ts'
import { checkSubscription } from '../../push/subscriptions/schema.ts'
import type { PushSubscriptionService } from '../../push/subscriptions/service.ts'
import { defineForm, rawValue } from '../../shared/form-schema.ts'
import { getSubscriberOrigin } from './subscriber.ts'

const ACCOUNT_PATH = '/conta'

/** Declares no fields, so that an endpoint is never carried through a login in a URL. */
const deviceForm = defineForm(Type.Object({}))

interface PushDeviceDeps {
  config: Config
  outboundClient: OutboundClient
  pushSubscriptionService: PushSubscriptionService
}

/** Registers the routes with which web/push/ turns notifications on and off for the session's browser. */
export function registerPushDeviceRoutes(
  scope: FastifyInstance,
  { config, outboundClient, pushSubscriptionService: subscriptions }: PushDeviceDeps
): void {
  const options = { compress: false, config: { form: deviceForm, page: ACCOUNT_PATH } } as const

  scope.get('/notificacoes/chave', async ({ db }, reply) => {
    reply.header('cache-control', 'no-store')
    return { publicKey: await subscriptions.getPublicKey(db) }
  })

  scope.post('/notificacoes/ligar', options, async (request, reply) => {
    if (request.isSharedComputer) return rejectAction(reply, 'sharedComputer', { redirectTo: ACCOUNT_PATH })
    const fields = getFormBody(request)
    const checked = checkSubscription(outboundClient, {
      endpoint: rawValue(fields, 'endpoint'),
      p256dh: rawValue(fields, 'p256dh'),
      auth: rawValue(fields, 'auth')
    })
    if (!checked.ok) return rejectAction(reply, 'unusableSubscription', { redirectTo: ACCOUNT_PATH })
    const subscription = {
      ...checked.value,
      accountId: getSignedInAccount(request).id,
      credential: getCurrentSessionHash(request),
      ...toStoredLanguage(getRequestLanguage(request)),
      origin: getSubscriberOrigin(config, request)
    }
    const result = await subscriptions.subscribe(request.db, subscription, { isSession: true })
    if (!isSuccess(result)) return rejectAction(reply, result.status, { redirectTo: ACCOUNT_PATH })
    return sendRedirect(reply, { redirectTo: ACCOUNT_PATH, json: result })
  })

  scope.post('/notificacoes/desligar', options, async (request, reply) => {
    await subscriptions.unsubscribeSession(request.db, getSignedInAccount(request).id, getCurrentSessionHash(request))
    return sendRedirect(reply, { redirectTo: ACCOUNT_PATH, json: { status: 'applied' } })
  })
}
