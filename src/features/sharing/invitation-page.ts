import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { nameOfList } from '../../http/auth/list-access.ts'
import { linkScope } from '../../http/auth/public-links.ts'
import { sendToLogin } from '../../http/auth/require-login.ts'
import { logSecurity } from '../../http/logging/security-log.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { pageKey, refuseForm } from '../../http/response/form-actions.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import type { Invitation } from '../../lists/sharing/invitations.ts'
import type { Sharing } from '../../lists/sharing/service.ts'
import { newKey } from '../../shared/crypto.ts'
import { notFound } from '../../shared/errors.ts'
import { sharingButtons } from './forms.ts'

/** What a link invites to, for whoever has it, and the button that accepts. */
export async function invitationPage(site: FastifyInstance, { sharing }: { sharing: Sharing }): Promise<void> {
  await site.register(async pages => {
    await linkScope(pages)

    const find = async (request: FastifyRequest): Promise<{ token: string; invitation: Invitation }> => {
      const { token } = request.params as { token: string }
      const invitation = await sharing.findInvitation(request.db, token)
      if (!invitation) throw notFound()
      return { token, invitation }
    }

    const show = async (request: FastifyRequest, reply: FastifyReply, wrong: Wrong) => {
      const { token, invitation } = await find(request)
      const { account, db } = request
      const { owner, list, role, closed } = invitation
      const isMember = account ? await sharing.isMember(db, invitation, account.id) : false
      // A closed link reveals nothing about the list, which may have another name or owner by now.
      if (closed && !isMember) return reply.page('sharing/invitation-closed', { closed })
      return reply.page('sharing/invited', {
        ...{ owner, role, token, isMember },
        name: nameOfList(request, { name: list, isFirst: false, owner }),
        base: `/listas/${invitation.listId}`,
        operation: newKey(),
        ...wrong
      })
    }

    pages.get('/convite/:token', (request, reply) =>
      respond(request, reply, { page: () => show(request, reply, nothingWrong) })
    )

    const options = { compress: false, config: { form: sharingButtons } } as const
    pages.post('/convite/:token', options, async (request, reply) => {
      const { account, db } = request
      const { token, invitation } = await find(request)
      if (!account) return sendToLogin(request, reply)
      const result = await sharing.accept(db, account.id, token, pageKey(fieldsOf(request), 'accept'))
      if (!('listId' in result)) {
        return refuseForm(request, reply, result.status, { page: wrong => show(request, reply, wrong) })
      }
      if (result.status === 'done') logSecurity(request, 'invitation.accepted', { list: result.listId })
      const { listId } = result
      return respond(request, reply, {
        goTo: `/listas/${listId}/`,
        flash: { kind: 'success', key: 'flash.joined', params: { owner: invitation.owner } },
        json: { status: result.status, id: listId }
      })
    })
  })
}
