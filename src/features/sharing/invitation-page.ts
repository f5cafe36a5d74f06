import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { listDisplayName } from '../../http/auth/list-access.ts'
import { registerPublicLinkGuards } from '../../http/auth/public-links.ts'
import { sendLoginRequired } from '../../http/auth/require-login.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { formIdempotencyKey, rejectForm } from '../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendRedirect } from '../../http/response/respond.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { InvitationWithStatus } from '../../lists/sharing/invitations.ts'
import type { SharingService } from '../../lists/sharing/service.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { notFoundError } from '../../shared/errors.ts'
import { sharingActionForm } from './forms.ts'

/** Registers the page of an invitation link, which needs no login, and the button that accepts the invitation. */
export async function registerInvitationRoutes(
  scope: FastifyInstance,
  { sharingService }: { sharingService: SharingService }
): Promise<void> {
  await scope.register(async invitationScope => {
    await registerPublicLinkGuards(invitationScope)

    const getInvitation = async (
      request: FastifyRequest
    ): Promise<{ token: string; invitation: InvitationWithStatus }> => {
      const { token } = request.params as { token: string }
      const invitation = await sharingService.findInvitation(request.db, token)
      if (!invitation) throw notFoundError()
      return { token, invitation }
    }

    const renderPage = async (request: FastifyRequest, reply: FastifyReply, formErrors: FormErrors) => {
      const { token, invitation } = await getInvitation(request)
      const { account, db } = request
      const { owner, list, role, closed } = invitation
      const isMember = account ? await sharingService.isMember(db, invitation, account.id) : false
      // A link that is no longer valid reveals nothing about the list, which may have another name or owner by now.
      if (closed && !isMember) return reply.page('sharing/invitation-closed', { closed })
      return reply.page('sharing/invited', {
        owner,
        role,
        token,
        isMember,
        name: listDisplayName(request, { name: list, isFirst: false, owner }),
        base: `/listas/${invitation.listId}`,
        operation: generateRandomId(),
        ...formErrors
      })
    }

    invitationScope.get('/convite/:token', (request, reply) => renderPage(request, reply, NO_ERRORS))

    const options = { compress: false, config: { form: sharingActionForm } } as const
    invitationScope.post('/convite/:token', options, async (request, reply) => {
      const { account, db } = request
      const { token, invitation } = await getInvitation(request)
      if (!account) return sendLoginRequired(request, reply)
      const result = await sharingService.accept(
        db,
        account.id,
        token,
        formIdempotencyKey(getFormBody(request), 'accept')
      )
      if (!isSuccess(result) && result.status !== 'member') {
        return rejectForm(reply, result.status, { page: formErrors => renderPage(request, reply, formErrors) })
      }
      if (result.status === 'applied') logSecurityEvent(request, 'invitation.accepted', { list: result.listId })
      const { listId } = result
      return sendRedirect(reply, {
        redirectTo: `/listas/${listId}/`,
        flash: { kind: 'success', key: 'flash.joined', params: { owner: invitation.owner } },
        json: { status: result.status, id: listId }
      })
    })
  })
}
