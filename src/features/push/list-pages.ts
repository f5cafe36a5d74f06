import type { FastifyInstance } from 'fastify'
import Type from 'typebox'
import { listLabel } from '../../http/auth/list-access.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestLanguage, getRequestTranslator, wantsJson } from '../../http/request/language.ts'
import type { FlashMessage } from '../../http/response/flash.ts'
import { formIdempotencyKey } from '../../http/response/form-actions.ts'
import { sendRedirect, sendRejection } from '../../http/response/respond.ts'
import { formatDuration, translateMessage } from '../../i18n/index.ts'
import type { ListService } from '../../lists/service.ts'
import type { AnnouncementService } from '../../push/announcements.ts'
import type { PushSubscriptionService } from '../../push/subscriptions/service.ts'
import { badRequestError, notFoundError } from '../../shared/errors.ts'
import { defineForm } from '../../shared/form-schema.ts'

const muteForm = defineForm(Type.Object({}), { hidden: ['muted'] })
const announcementForm = defineForm(Type.Object({}), { hidden: ['operation'] })

interface PushListDeps {
  listService: ListService
  pushSubscriptionService: PushSubscriptionService
  announcementService: AnnouncementService
}

/** Registers a list's notifications page, on which a user mutes it, and the button "I'm going shopping". */
export function registerListNotificationRoutes(
  scope: FastifyInstance,
  { listService, pushSubscriptionService: subscriptions, announcementService }: PushListDeps
): void {
  const page = `${scope.prefix}/`

  scope.get('/notificacoes', async (request, reply) => {
    const { db, list } = request
    const info = await listService.find(db, list)
    if (!info) throw notFoundError()
    return reply.page('push/list', {
      base: list.base,
      name: listLabel(request, info),
      isMuted: await subscriptions.isMuted(db, list.actorId, info.id)
    })
  })

  const muteOptions = { compress: false, config: { form: muteForm, page, requiredRole: 'reader' } } as const
  scope.post('/notificacoes', muteOptions, async (request, reply) => {
    const { muted } = getFormBody(request)
    if (muted !== '1' && muted !== '0') throw badRequestError('bad_field')
    const { status } = await subscriptions.setMuted(request.db, request.list, muted === '1')
    if (status === 'listNotFound') throw notFoundError()
    return sendRedirect(reply, {
      redirectTo: `${request.list.base}/notificacoes`,
      flash: { kind: 'success', key: muted === '1' ? 'push.flash.muted' : 'push.flash.unmuted' },
      json: { status }
    })
  })

  scope.post('/avisar', { compress: false, config: { form: announcementForm, page } }, async (request, reply) => {
    const { db, list } = request
    const key = formIdempotencyKey(getFormBody(request), 'shopping')
    const result = await announcementService.announceShopping(db, list, key)
    if (result.status === 'listNotFound') throw notFoundError()

    const t = getRequestTranslator(request)
    const redirectTo = `${list.base}/`
    if (result.status === 'rateLimited') {
      const { retryAfterSeconds } = result
      // Whole minutes, as the seconds are of no use to a shopper.
      const wait = formatDuration(getRequestLanguage(request), Math.ceil(retryAfterSeconds / 60) * 60)
      const flash: FlashMessage = { kind: 'error', key: 'push.tooSoon', params: { wait } }
      if (!wantsJson(request)) return sendRedirect(reply, { redirectTo, flash })
      const message = translateMessage(t, flash)
      const rejection = { status: 429, error: 'rate_limited', message, retryAfterSeconds }
      return sendRejection(reply, { ...rejection, page: async () => message })
    }
    const flash: FlashMessage =
      result.recipients === 0
        ? { kind: 'info', key: 'push.toldNobody' }
        : { kind: 'success', key: 'push.told', params: { count: result.recipients } }
    const json = { ...result, message: translateMessage(t, flash) }
    return sendRedirect(reply, { redirectTo, flash, json })
  })
}
