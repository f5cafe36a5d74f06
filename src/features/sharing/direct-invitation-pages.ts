import type { FastifyInstance, FastifyRequest } from 'fastify'
import { requireExistingList } from '../../http/auth/list-access.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { toSafeLocalPath } from '../../http/request/local-path.ts'
import { getRawFormIdempotencyKey, rejectAction } from '../../http/response/form-actions.ts'
import { sendRedirect } from '../../http/response/respond.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import { parseNumericId } from '../../lists/ids.ts'
import type { SharingService } from '../../lists/sharing/service.ts'
import { badRequestError } from '../../shared/errors.ts'
import { rawValue } from '../../shared/form-schema.ts'
import { invitationReplyForm, isWriterOrReaderRole, sharingActionForm, withdrawInvitationForm } from './forms.ts'

const LISTS_PATH = '/listas/'

/** Reads an invitation's id from a form field. A malformed one becomes an id that no invitation has. */
function readInvitationId(request: FastifyRequest, field: string): string {
  const id = rawValue(getFormBody(request), field)
  return /^[\w-]{43}$/.test(id) ? id : ''
}

/** Registers the buttons with which a list's owner invites a user without a link, and withdraws that invitation. */
export function registerDirectInviteRoutes(
  scope: FastifyInstance,
  { sharingService }: { sharingService: SharingService }
): void {
  const config = { page: `${scope.prefix}/partilhar`, requiredRole: 'owner' } as const

  scope.post(
    '/partilhar/convidar',
    { compress: false, config: { ...config, form: sharingActionForm } },
    async (request, reply) => {
      const { db, list } = request
      const fields = getFormBody(request)
      const id = parseNumericId(fields.id)
      const role = rawValue(fields, 'role') || 'writer'
      if (id === undefined || !isWriterOrReaderRole(role)) throw badRequestError()
      const redirectTo = `${list.base}/partilhar`
      const terms = { role, sharesHistory: rawValue(fields, 'history') === '1' }
      const result = await sharingService.inviteDirectly(db, list, id, terms, getRawFormIdempotencyKey(request))
      if (!isSuccess(result)) return rejectAction(reply, result.status, { redirectTo })
      if (result.status === 'applied') logSecurityEvent(request, 'invitation.made', { member: id, role })
      return sendRedirect(reply, {
        redirectTo,
        flash: { kind: 'success', key: 'flash.invited', params: { name: result.name } },
        json: { status: result.status }
      })
    }
  )

  scope.post(
    '/partilhar/retirar',
    { compress: false, config: { ...config, form: withdrawInvitationForm } },
    async (request, reply) => {
      const { db, list } = request
      const id = parseNumericId(getFormBody(request).id)
      if (id === undefined) throw badRequestError()
      await requireExistingList(request)
      const withdrawn = await sharingService.withdrawInvitation(db, list, id, readInvitationId(request, 'invitation'))
      return sendRedirect(reply, {
        redirectTo: `${list.base}/partilhar`,
        flash: withdrawn ? { kind: 'success', key: 'flash.withdrawn' } : { kind: 'info', key: 'received.gone' },
        json: { withdrawn }
      })
    }
  )
}

/** Registers the buttons with which the invited user accepts or declines. */
export function registerDirectInvitationReplyRoutes(
  scope: FastifyInstance,
  { sharingService }: { sharingService: SharingService }
): void {
  const options = { compress: false, config: { form: invitationReplyForm, page: LISTS_PATH } } as const
  const getReturnPath = (request: FastifyRequest) => toSafeLocalPath(getFormBody(request).next) ?? LISTS_PATH

  scope.post('/convites/aceitar', options, async (request, reply) => {
    const { id } = getSignedInAccount(request)
    const result = await sharingService.acceptReceivedInvitation(request.db, id, readInvitationId(request, 'id'))
    if (!isSuccess(result)) return rejectAction(reply, result.status, { redirectTo: getReturnPath(request) })
    const { status, listId, owner } = result
    if (status === 'applied') logSecurityEvent(request, 'invitation.accepted', { list: listId })
    return sendRedirect(reply, {
      redirectTo: `/listas/${listId}/`,
      flash: { kind: 'success', key: 'flash.joined', params: { owner } },
      json: { status, id: listId }
    })
  })

  scope.post('/convites/recusar', options, async (request, reply) => {
    const { id } = getSignedInAccount(request)
    const declined = await sharingService.declineReceivedInvitation(request.db, id, readInvitationId(request, 'id'))
    return sendRedirect(reply, {
      redirectTo: getReturnPath(request),
      flash: { kind: 'info', key: declined ? 'flash.declined' : 'received.gone' },
      json: { declined }
    })
  })
}
