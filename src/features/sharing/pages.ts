import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { renderSVG } from 'uqr'
import type { Config } from '../../config/config.ts'
import { listLabel, requireExistingList } from '../../http/auth/list-access.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestLanguage } from '../../http/request/language.ts'
import { getPublicBaseUrl } from '../../http/request/public-url.ts'
import { getShareableBaseUrl } from '../../http/request/shareable-url.ts'
import { getPendingFlashKey } from '../../http/response/flash.ts'
import {
  formIdempotencyKey,
  getRawFormIdempotencyKey,
  rejectAction,
  rejectForm
} from '../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendPage, sendRedirect } from '../../http/response/respond.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import { parseNumericId } from '../../lists/ids.ts'
import type { ListService } from '../../lists/service.ts'
import type { SharingService } from '../../lists/sharing/service.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { badRequestError, notFoundError } from '../../shared/errors.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { hasControlCharacters } from '../../shared/text.ts'
import {
  GUEST_LINK_EXPIRY_DAY_CHOICES,
  INVITATION_EXPIRY_DAY_CHOICES,
  invitationOrGuestLinkForm,
  isWriterOrReaderRole,
  sharingActionForm
} from './forms.ts'

interface SharingRoutesDeps {
  config: Config
  listService: ListService
  sharingService: SharingService
}

/**
 * Registers a list's sharing page: the owner invites members, changes their roles and transfers ownership; other
 * members may leave.
 */
export function registerSharingRoutes(
  scope: FastifyInstance,
  { config, listService, sharingService }: SharingRoutesDeps
): void {
  const page = `${scope.prefix}/`

  const loadSharing = async (request: FastifyRequest) => {
    const { db, list } = request
    const info = await listService.find(db, list)
    if (!info) throw notFoundError()
    const isOwner = list.role === 'owner'
    return {
      base: list.base,
      name: listLabel(request, info),
      role: list.role,
      people: (await sharingService.findMembers(db, list)) ?? [],
      invitations: isOwner ? await sharingService.listValidLinks(db, list) : []
    }
  }

  const getMemberName = async ({ db, list }: FastifyRequest, id: number): Promise<string> =>
    (await sharingService.findMembers(db, list))?.find(member => member.id === id)?.name ?? ''

  const loadInvitees = async (request: FastifyRequest) => {
    if (request.list.role !== 'owner') return []
    const { compare } = new Intl.Collator(getRequestLanguage(request))
    return (await sharingService.findInvitees(request.db, request.list)).sort((a, b) => compare(a.name, b.name))
  }

  const renderPage = async (request: FastifyRequest, reply: FastifyReply, formErrors: FormErrors) =>
    reply.page('sharing/sharing', {
      ...(await loadSharing(request)),
      invitees: await loadInvitees(request),
      withoutHistory:
        request.list.role === 'owner' ? await sharingService.findMembersWithoutHistory(request.db, request.list) : [],
      me: getSignedInAccount(request).id,
      flashKey: getPendingFlashKey(request),
      terms: INVITATION_EXPIRY_DAY_CHOICES,
      guestTerms: GUEST_LINK_EXPIRY_DAY_CHOICES,
      operation: generateRandomId(),
      ...formErrors
    })

  scope.get('/partilhar', (request, reply) =>
    sendPage(reply, {
      json: () => loadSharing(request),
      page: () => renderPage(request, reply, NO_ERRORS)
    })
  )

  const ownerOptions = { compress: false, config: { form: sharingActionForm, page, requiredRole: 'owner' } } as const

  scope.post(
    '/partilhar',
    { ...ownerOptions, config: { form: invitationOrGuestLinkForm, page, requiredRole: 'owner' } },
    async (request, reply) => {
      const fields = getFormBody(request)
      const role = rawValue(fields, 'role') || 'writer'
      const isGuest = rawValue(fields, 'guest') === '1'
      const allowedDays: readonly number[] = isGuest ? GUEST_LINK_EXPIRY_DAY_CHOICES : INVITATION_EXPIRY_DAY_CHOICES
      const days = Number(rawValue(fields, 'days') || allowedDays[0])
      if (!isWriterOrReaderRole(role) || !allowedDays.includes(days)) throw badRequestError()
      const sharesHistory = !isGuest && rawValue(fields, 'history') === '1'
      const invitation = { role, days, isReusable: rawValue(fields, 'many') === '1', isGuest, sharesHistory }
      const { db, list } = request
      const created = await sharingService.invite(db, list, invitation, getRawFormIdempotencyKey(request))
      if (!isSuccess(created)) {
        const field = isGuest ? 'guest' : 'invite'
        return rejectForm(reply, created.status, {
          field,
          page: formErrors => renderPage(request, reply, formErrors)
        })
      }
      logSecurityEvent(request, isGuest ? 'guest.linked' : 'invitation.made', { role })
      const siteUrl = getPublicBaseUrl(config, request)
      const path = `/${isGuest ? 'p' : 'convite'}/${created.token}`
      const url = `${siteUrl}${path}`
      const { name, base } = await loadSharing(request)
      // Only this response shows the link. A redirect would have to carry it along.
      return sendPage(reply, {
        json: () => ({ id: created.id, url }),
        page: () => {
          const { baseUrl, limitedTo } = getShareableBaseUrl(config, request, siteUrl)
          const sharedUrl = `${baseUrl}${path}`
          const code = limitedTo === 'computer' ? undefined : renderQrCode(sharedUrl)
          return reply.page('sharing/invitation', { name, base, url, sharedUrl, limitedTo, code, ...invitation })
        }
      })
    }
  )

  scope.post('/partilhar/revogar', ownerOptions, async (request, reply) => {
    await requireExistingList(request)
    const { db, list } = request
    const id = rawValue(getFormBody(request), 'id')
    // PostgreSQL rejects a query with a NUL.
    const revoked = !hasControlCharacters(id) && (await sharingService.revoke(db, list, id))
    return sendRedirect(reply, {
      redirectTo: `${list.base}/partilhar`,
      flash: revoked
        ? { kind: 'success', key: 'flash.invitationRevoked' }
        : { kind: 'info', key: 'flash.invitationGone' },
      json: { revoked }
    })
  })

  scope.get<{ Querystring: RawFormValues }>(
    '/partilhar/entregar',
    { config: { requiredRole: 'owner' } },
    async (request, reply) => {
      const { base, name, people } = await loadSharing(request)
      const heir = people.find(({ id, role }) => id === parseNumericId(request.query.id) && role !== 'owner')
      if (!heir) return reply.redirect(`${base}/partilhar`, 302)
      return reply.page('sharing/hand-over', { base, name, heir, operation: generateRandomId() })
    }
  )

  scope.post('/partilhar/historico', ownerOptions, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const id = parseNumericId(fields.id)
    if (id === undefined) throw badRequestError()
    const redirectTo = `${list.base}/partilhar`
    const result = await sharingService.shareHistory(db, list, id, formIdempotencyKey(fields, 'history', id))
    if (!isSuccess(result)) return rejectAction(reply, result.status, { redirectTo })
    logSecurityEvent(request, 'member.changed', { list: result.listId, member: id, history: 'shared' })
    return sendRedirect(reply, {
      redirectTo,
      flash: { kind: 'success', key: 'flash.member.history', params: { name: await getMemberName(request, id) } },
      json: { status: result.status, version: result.version }
    })
  })

  scope.post('/partilhar/papel', ownerOptions, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const id = parseNumericId(fields.id)
    const role = rawValue(fields, 'role')
    if (id === undefined || !(isWriterOrReaderRole(role) || role === 'owner' || role === 'none'))
      throw badRequestError()
    const name = await getMemberName(request, id)
    const key = formIdempotencyKey(fields, 'role', id, role)
    const countLinks = async () => (await sharingService.listValidLinks(db, list)).length
    const linksBefore = role === 'owner' ? 0 : await countLinks()
    const result =
      role === 'owner'
        ? await sharingService.handOver(db, list, id, { key })
        : await sharingService.setRole(db, list, id, role === 'none' ? null : role, key)
    if (!isSuccess(result)) return rejectAction(reply, result.status, { redirectTo: `${list.base}/partilhar` })
    logSecurityEvent(request, 'member.changed', { list: result.listId, member: id, role })
    const cancelled = linksBefore > 0 ? linksBefore - (await countLinks()) : 0
    return sendRedirect(reply, {
      // After a transfer, the former owner's first list has the URL of an ordinary list.
      redirectTo: role === 'owner' ? `/listas/${result.listId}/partilhar` : `${list.base}/partilhar`,
      flash: {
        kind: 'success',
        key: `flash.member.${role}`,
        params: { name },
        ...(cancelled > 0 && { also: [{ key: 'flash.linksCancelled', params: { count: cancelled } }] })
      },
      json: { status: result.status, version: result.version }
    })
  })

  scope.post(
    '/partilhar/sair',
    { ...ownerOptions, config: { form: sharingActionForm, page, requiredRole: 'reader' } },
    async (request, reply) => {
      const { db, list } = request
      const accountId = getSignedInAccount(request).id
      const { name } = await loadSharing(request)
      const result = await sharingService.setRole(
        db,
        list,
        accountId,
        null,
        formIdempotencyKey(getFormBody(request), 'leave')
      )
      if (!isSuccess(result)) {
        return rejectAction(reply, result.status, { redirectTo: `${list.base}/partilhar` })
      }
      logSecurityEvent(request, 'member.changed', { list: result.listId, member: accountId, role: 'none' })
      return sendRedirect(reply, {
        redirectTo: '/listas/',
        flash: { kind: 'success', key: 'flash.leftList', params: { name } },
        json: { status: result.status }
      })
    }
  )
}

/** Renders the link as an SVG QR code. Returns undefined if the link is only a path. */
const renderQrCode = (url: string): string | undefined =>
  url.startsWith('/') ? undefined : renderSVG(url, { border: 2, pixelSize: 4 })
