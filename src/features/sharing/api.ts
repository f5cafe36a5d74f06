import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import Type, { type Static } from 'typebox'
import type { Config } from '../../config/config.ts'
import { getApiCaller } from '../../http/api/bearer.ts'
import { getIdempotencyKey, setHeaderIfReplayed } from '../../http/api/etag-and-idempotency-headers.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { ApiProblem } from '../../http/api/problem.ts'
import { toListIdAndVersionJson } from '../../http/api/resources/item.ts'
import { toListJson } from '../../http/api/resources/list.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getPublicBaseUrl } from '../../http/request/public-url.ts'
import { problemForReason } from '../../http/response/error-map.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import { parseNumericId } from '../../lists/ids.ts'
import type { ListService } from '../../lists/service.ts'
import {
  DEFAULT_INVITATION_DAYS,
  GUEST_LINK_VALID_DAYS,
  type NewInvitationOptions
} from '../../lists/sharing/invitations.ts'
import type { SharingService } from '../../lists/sharing/service.ts'

const roleSchema = (description: string) => Type.String({ enum: ['writer', 'reader'], description })

const memberSchema = Type.Object(
  {
    id: Type.String({ description: 'The id used in paths.' }),
    name: Type.String({ description: 'What they are called.' }),
    role: Type.String({ enum: ['owner', 'writer', 'reader'], description: 'What they may do with the list.' })
  },
  { $id: 'Member', description: 'A user with access to a list.', examples: [{ id: '3', name: 'Rui', role: 'writer' }] }
)
const membersSchema = Type.Object(
  { members: Type.Array(createSchemaRef('Member'), { description: 'The owner first, the others as they came.' }) },
  { $id: 'Members', description: 'Who uses a list.' }
)
const newInvitationSchema = Type.Object(
  {
    role: Type.Optional(roleSchema('What the invited may do; by default `writer`.')),
    days: Type.Optional(Type.Integer({ minimum: 1, maximum: 365, description: 'How long it is valid; by default 7.' })),
    isReusable: Type.Optional(Type.Boolean({ description: 'Whether several people may accept it.' })),
    history: Type.Optional(
      Type.Boolean({
        description: 'Whether they also see what happened before they joined, as far as you do; by default `false`.'
      })
    )
  },
  {
    $id: 'NewInvitation',
    additionalProperties: false,
    description: 'An invitation to make.',
    examples: [{ role: 'writer', days: 7 }]
  }
)
const invitationSchema = Type.Object(
  {
    id: Type.String({ description: 'Identifies the invitation. It grants no access.' }),
    url: Type.String({
      description: 'The link to send, returned only here. Only a path if the server does not know its public URL.'
    }),
    expiresAt: Type.String({ format: 'date-time', description: 'Until when it can be accepted.' })
  },
  {
    $id: 'Invitation',
    description: 'An invitation to a list.',
    examples: [
      {
        id: 'f3kq0cY7mE2y5T1nq9bW8a',
        url: 'https://carrinho.example/convite/Zk3v9wq1R0i7cXb2Lh5nTg',
        expiresAt: '2026-12-27T18:30:00.000Z'
      }
    ]
  }
)

const newGuestLinkSchema = Type.Object(
  {
    may: Type.Optional(
      Type.String({
        enum: ['read', 'write'],
        description: 'What a guest may do: see the list, or also tick and add. By default `read`.'
      })
    ),
    days: Type.Optional(Type.Integer({ minimum: 1, maximum: 365, description: 'How long it works; by default 365.' }))
  },
  {
    $id: 'NewGuestLink',
    additionalProperties: false,
    description: 'A link to create for guests without an account.',
    examples: [{ may: 'write', days: 365 }]
  }
)
const guestLinkSchema = Type.Object(
  {
    ...invitationSchema.properties,
    expiresAt: Type.String({ format: 'date-time', description: 'Until when it works.' })
  },
  {
    $id: 'GuestLink',
    description: 'A link that shows a list to anyone who has it.',
    examples: [
      {
        id: 'n1Xb0qY2vK8e4T6mz9cR5d',
        url: 'https://carrinho.example/p/Q7f2xk1Rz0u8mWc4Va9sLe',
        expiresAt: '2027-12-20T18:30:00.000Z'
      }
    ]
  }
)

const tokenParams = Type.Object({ token: Type.String({ description: 'The end of an invitation’s link.' }) })
const memberParams = Type.Object({
  member: Type.String({ description: 'The id of a member.', examples: ['3'] })
})

/** Registers the API routes for a list's members, invitations and guest links. */
export function registerSharingApiRoutes(
  api: FastifyInstance,
  { config, listService, sharingService }: { config: Config; listService: ListService; sharingService: SharingService }
): void {
  for (const schema of [
    memberSchema,
    membersSchema,
    newInvitationSchema,
    invitationSchema,
    newGuestLinkSchema,
    guestLinkSchema
  ]) {
    api.addSchema(schema)
  }
  const operations = createOperationGroup(api, 'members')

  const sendNewLink = async (request: FastifyRequest, reply: FastifyReply, invitation: NewInvitationOptions) => {
    const created = await sharingService.invite(request.db, request.list, invitation, getIdempotencyKey(request))
    if (!isSuccess(created)) throw problemForReason(created.status)
    logSecurityEvent(request, invitation.isGuest ? 'guest.linked' : 'invitation.made', { role: invitation.role })
    const { id, token, expiresAt } = created
    const url = `${getPublicBaseUrl(config, request)}/${invitation.isGuest ? 'p' : 'convite'}/${token}`
    return setHeaderIfReplayed(reply, created.status)
      .status(201)
      .send({ id, url, expiresAt: new Date(expiresAt).toISOString() })
  }

  operations.get(
    '/lists/:list/members',
    {
      operationId: 'listMembers',
      summary: 'Who uses a list',
      success: { description: 'The members.', body: createSchemaRef('Members') }
    },
    async ({ db, list }) => {
      const members = await sharingService.findMembers(db, list)
      if (!members) throw new ApiProblem('not_found')
      return { members: members.map(member => ({ ...member, id: String(member.id) })) }
    }
  )

  operations.delete(
    '/lists/:list/members/:member',
    {
      operationId: 'removeMember',
      summary: 'Remove a member from a list, or leave it',
      config: { requiredRole: 'reader' },
      params: memberParams,
      success: { description: 'They no longer see the list.', body: createSchemaRef('Change') }
    },
    async (request, reply) => {
      const { db, list } = request
      const member = parseNumericId((request.params as Static<typeof memberParams>).member)
      if (member === undefined) throw new ApiProblem('not_found')
      if (list.role !== 'owner' && member !== list.actorId) throw new ApiProblem('not_allowed')
      const outcome = await sharingService.setRole(db, list, member, null, getIdempotencyKey(request))
      if (!isSuccess(outcome)) throw problemForReason(outcome.status)
      logSecurityEvent(request, 'member.changed', { list: outcome.listId, member, role: 'none' })
      return setHeaderIfReplayed(reply, outcome.status).send(toListIdAndVersionJson(outcome))
    }
  )

  operations.post<{ Body: Static<typeof newInvitationSchema> }>(
    '/lists/:list/invitations',
    {
      operationId: 'inviteMember',
      summary: 'Make a link that invites to a list',
      config: { requiredRole: 'owner' },
      body: createSchemaRef('NewInvitation'),
      success: { status: 201, description: 'The link.', body: createSchemaRef('Invitation') }
    },
    async (request, reply) => {
      const {
        role = 'writer',
        days = DEFAULT_INVITATION_DAYS,
        isReusable = false,
        history: sharesHistory = false
      } = request.body
      return sendNewLink(request, reply, { role: role === 'reader' ? role : 'writer', days, isReusable, sharesHistory })
    }
  )

  operations.post<{ Body: Static<typeof newGuestLinkSchema> }>(
    '/lists/:list/guest-links',
    {
      operationId: 'makeGuestLink',
      summary: 'Make a link that shows a list without an account',
      config: { requiredRole: 'owner' },
      body: createSchemaRef('NewGuestLink'),
      success: { status: 201, description: 'The link.', body: createSchemaRef('GuestLink') }
    },
    async (request, reply) => {
      const { may = 'read', days = GUEST_LINK_VALID_DAYS } = request.body
      const role = may === 'write' ? 'writer' : 'reader'
      return sendNewLink(request, reply, { role, days, isReusable: true, isGuest: true })
    }
  )

  operations.post(
    '/invitations/:token/accept',
    {
      operationId: 'acceptInvitation',
      summary: 'Join the list of an invitation',
      params: tokenParams,
      success: { description: 'The list.', body: createSchemaRef('List') }
    },
    async (request, reply) => {
      const { token } = request.params as Static<typeof tokenParams>
      const { id: accountId } = getApiCaller(request).account
      const outcome = await sharingService.accept(request.db, accountId, token, getIdempotencyKey(request))
      if (outcome.status !== 'member' && !isSuccess(outcome)) throw problemForReason(outcome.status)
      if (outcome.status === 'applied') logSecurityEvent(request, 'invitation.accepted', { list: outcome.listId })
      const joined = await listService.find(
        request.db,
        await sharingService.resolveAccess(request.db, accountId, outcome.listId)
      )
      if (!joined) throw new ApiProblem('not_found')
      const isRetry = outcome.status === 'member' ? outcome.isRetry : outcome.status === 'replayed'
      return setHeaderIfReplayed(reply, isRetry ? 'replayed' : 'applied').send(toListJson(request, joined))
    }
  )
}
