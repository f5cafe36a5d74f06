import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { renderSVG } from 'uqr'
import type { Config } from '../../config/config.ts'
import { nameOfList } from '../../http/auth/list-access.ts'
import { getAccount } from '../../http/auth/require-login.ts'
import { logSecurity } from '../../http/logging/security-log.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { siteAddress } from '../../http/request/public-url.ts'
import { pageKey, refuseButton, refuseForm } from '../../http/response/form-actions.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import { parseId } from '../../lists/ids.ts'
import type { Lists } from '../../lists/service.ts'
import type { Sharing } from '../../lists/sharing/service.ts'
import { newKey } from '../../shared/crypto.ts'
import { badRequest, notFound } from '../../shared/errors.ts'
import { typed } from '../../shared/form-schema.ts'
import { hasControl } from '../../shared/text.ts'
import { GUEST_TERMS, inviteForm, isMemberRole, sharingButtons, TERMS } from './forms.ts'

interface Parts {
  config: Config
  lists: Lists
  sharing: Sharing
}

/** Who uses a list: the owner invites, changes what somebody may do, and hands the list over; everybody else may leave. */
export function sharingPage(pages: FastifyInstance, { config, lists, sharing }: Parts): void {
  const page = `${pages.prefix}/`

  const read = async (request: FastifyRequest) => {
    const { db, list } = request
    const info = await lists.find(db, list)
    if (!info) throw notFound()
    const isOwner = list.role === 'owner'
    return {
      base: list.base,
      name: nameOfList(request, info),
      role: list.role,
      people: (await sharing.people(db, list)) ?? [],
      invitations: isOwner ? await sharing.invitations(db, list) : []
    }
  }

  const show = async (request: FastifyRequest, reply: FastifyReply, wrong: Wrong) =>
    reply.page('sharing/sharing', {
      ...(await read(request)),
      me: getAccount(request).id,
      terms: TERMS,
      guestTerms: GUEST_TERMS,
      operation: newKey(),
      ...wrong
    })

  pages.get('/partilhar', (request, reply) =>
    respond(request, reply, { json: () => read(request), page: () => show(request, reply, nothingWrong) })
  )

  const forOwner = { compress: false, config: { form: sharingButtons, page, needs: 'owner' } } as const

  pages.post(
    '/partilhar',
    { ...forOwner, config: { form: inviteForm, page, needs: 'owner' } },
    async (request, reply) => {
      const fields = fieldsOf(request)
      const role = typed(fields, 'role') || 'writer'
      const isGuest = typed(fields, 'guest') === '1'
      const terms: readonly number[] = isGuest ? GUEST_TERMS : TERMS
      const days = Number(typed(fields, 'days') || terms[0])
      if (!isMemberRole(role) || !terms.includes(days)) throw badRequest()
      const wanted = { role, days, isReusable: typed(fields, 'many') === '1', isGuest }
      const { db, list } = request
      const made = await sharing.invite(db, list, wanted, typed(fields, 'operation') || undefined)
      if (!('token' in made)) {
        const field = isGuest ? 'guest' : 'invite'
        return refuseForm(request, reply, made.status, { field, page: wrong => show(request, reply, wrong) })
      }
      logSecurity(request, isGuest ? 'guest.linked' : 'invitation.made', { role })
      const url = `${siteAddress(config, request)}/${isGuest ? 'p' : 'convite'}/${made.token}`
      const { name, base } = await read(request)
      // The only page that shows the link: no redirect, which would have to carry it along.
      return respond(request, reply, {
        json: () => ({ id: made.id, url }),
        page: () => reply.page('sharing/invitation', { name, base, url, code: codeOf(url), ...wanted })
      })
    }
  )

  pages.post('/partilhar/revogar', forOwner, async (request, reply) => {
    const { db, list } = request
    const id = typed(fieldsOf(request), 'id')
    // PostgreSQL refuses a query with a NUL.
    const revoked = !hasControl(id) && (await sharing.revoke(db, list, id))
    return respond(request, reply, {
      goTo: `${list.base}/partilhar`,
      flash: revoked
        ? { kind: 'success', key: 'flash.invitationRevoked' }
        : { kind: 'info', key: 'flash.invitationGone' },
      json: { revoked }
    })
  })

  pages.post('/partilhar/papel', forOwner, async (request, reply) => {
    const { db, list } = request
    const fields = fieldsOf(request)
    const id = parseId(fields.id)
    const role = typed(fields, 'role')
    if (id === undefined || !(isMemberRole(role) || role === 'owner' || role === 'none')) throw badRequest()
    const name = (await sharing.people(db, list))?.find(one => one.id === id)?.name ?? ''
    const key = pageKey(fields, 'role', id, role)
    const countLinks = async () => (await sharing.invitations(db, list)).length
    const linksBefore = role === 'owner' ? 0 : await countLinks()
    const result =
      role === 'owner'
        ? await sharing.handOver(db, list, id, { key })
        : await sharing.setRole(db, list, id, role === 'none' ? null : role, key)
    if (!('listId' in result)) return refuseButton(request, reply, result.status, { goTo: `${list.base}/partilhar` })
    logSecurity(request, 'member.changed', { list: result.listId, member: id, role })
    const cancelled = linksBefore > 0 ? linksBefore - (await countLinks()) : 0
    return respond(request, reply, {
      // What was the owner's first list is one of somebody else's now.
      goTo: role === 'owner' ? `/listas/${result.listId}/partilhar` : `${list.base}/partilhar`,
      flash: {
        ...{ kind: 'success', key: `flash.member.${role}`, params: { name } },
        ...(cancelled > 0 && { also: [{ key: 'flash.linksCancelled', params: { count: cancelled } }] })
      },
      json: { status: result.status, version: result.version }
    })
  })

  pages.post(
    '/partilhar/sair',
    { ...forOwner, config: { form: sharingButtons, page, needs: 'reader' } },
    async (request, reply) => {
      const { db, list } = request
      const me = getAccount(request).id
      const { name } = await read(request)
      const result = await sharing.setRole(db, list, me, null, pageKey(fieldsOf(request), 'leave'))
      if (!('listId' in result)) {
        return refuseButton(request, reply, result.status, { goTo: `${list.base}/partilhar` })
      }
      logSecurity(request, 'member.changed', { list: result.listId, member: me, role: 'none' })
      return respond(request, reply, {
        goTo: '/listas/',
        flash: { kind: 'success', key: 'flash.leftList', params: { name } },
        json: { status: result.status }
      })
    }
  )
}

/** The link as a QR code; undefined where the link is only a path. */
const codeOf = (url: string): string | undefined =>
  url.startsWith('/') ? undefined : renderSVG(url, { border: 2, pixelSize: 4 })
