import type { FastifyInstance, FastifyRequest } from 'fastify'
import Type, { type Static } from 'typebox'
import type { Config } from '../../config/config.ts'
import { getCaller } from '../../http/api/bearer.ts'
import { Problem } from '../../http/api/problem.ts'
import { keyOf, noQuery, replayed, writeHeaders } from '../../http/api/request.ts'
import { asChange, listParams } from '../../http/api/resources/item.ts'
import { listAsJson } from '../../http/api/resources/list.ts'
import { answers, OF_WRITES, ref } from '../../http/api/response-schemas.ts'
import { logSecurity } from '../../http/logging/security-log.ts'
import { siteAddress } from '../../http/request/public-url.ts'
import { refusal } from '../../http/response/error-map.ts'
import { parseId } from '../../lists/ids.ts'
import type { Lists } from '../../lists/service.ts'
import { GUEST_DAYS, INVITED_DAYS, type NewInvitation } from '../../lists/sharing/invitations.ts'
import type { Sharing } from '../../lists/sharing/service.ts'

const role = (description: string) => Type.String({ enum: ['writer', 'reader'], description })

const memberSchema = Type.Object(
  {
    id: Type.String({ description: 'By which paths name them.' }),
    name: Type.String({ description: 'What they are called.' }),
    role: Type.String({ enum: ['owner', 'writer', 'reader'], description: 'What they may do with the list.' })
  },
  { $id: 'Member', description: 'Somebody who uses a list.', examples: [{ id: '3', name: 'Rui', role: 'writer' }] }
)
const membersSchema = Type.Object(
  { members: Type.Array(ref('Member'), { description: 'The owner first, the others as they came.' }) },
  { $id: 'Members', description: 'Who uses a list.' }
)
const newInvitationSchema = Type.Object(
  {
    role: Type.Optional(role('What the invited may do; by default `writer`.')),
    days: Type.Optional(Type.Integer({ minimum: 1, maximum: 365, description: 'How long it is valid; by default 7.' })),
    isReusable: Type.Optional(Type.Boolean({ description: 'Whether several people may accept it.' }))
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
    id: Type.String({ description: 'Names the invitation, and opens nothing.' }),
    url: Type.String({
      description: 'The link to send, told this once. A path where the service does not know its address.'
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
        description: 'What whoever has it may do: see the list, or tick and add, too. By default `read`.'
      })
    ),
    days: Type.Optional(Type.Integer({ minimum: 1, maximum: 365, description: 'How long it works; by default 365.' }))
  },
  {
    $id: 'NewGuestLink',
    additionalProperties: false,
    description: 'A link to make for who has no account.',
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
    description: 'A link that shows a list to whoever has it.',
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
  ...listParams.properties,
  member: Type.String({ description: 'The id of a member.', examples: ['3'] })
})

/** Who uses a list, for programs. */
export function sharingApi(
  api: FastifyInstance,
  { config, lists, sharing }: { config: Config; lists: Lists; sharing: Sharing }
): void {
  for (const schema of [
    ...[memberSchema, membersSchema, newInvitationSchema, invitationSchema],
    ...[newGuestLinkSchema, guestLinkSchema]
  ]) {
    api.addSchema(schema)
  }
  const about = { tags: ['members'], querystring: noQuery }

  const make = async (request: FastifyRequest, wanted: NewInvitation) => {
    const made = await sharing.invite(request.db, request.list, wanted, keyOf(request))
    if (!('token' in made)) throw refusal(made.status)
    logSecurity(request, wanted.isGuest ? 'guest.linked' : 'invitation.made', { role: wanted.role })
    const { id, token, expiresAt } = made
    const url = `${siteAddress(config, request)}/${wanted.isGuest ? 'p' : 'convite'}/${token}`
    return { id, url, expiresAt: new Date(expiresAt).toISOString() }
  }

  api.get(
    '/lists/:list/members',
    {
      schema: {
        ...about,
        operationId: 'listMembers',
        summary: 'Who uses a list',
        params: listParams,
        response: answers({ description: 'The members.', body: ref('Members') }, 404)
      }
    },
    async ({ db, list }) => {
      const people = await sharing.people(db, list)
      if (!people) throw new Problem('not_found')
      return { members: people.map(one => ({ ...one, id: String(one.id) })) }
    }
  )

  api.delete(
    '/lists/:list/members/:member',
    {
      config: { needs: 'reader' },
      schema: {
        ...about,
        operationId: 'removeMember',
        summary: 'Take somebody off a list, or leave it',
        params: memberParams,
        headers: writeHeaders,
        response: answers({ description: 'They no longer see the list.', body: ref('Change') }, ...OF_WRITES, 404)
      }
    },
    async (request, reply) => {
      const { db, list } = request
      const member = parseId((request.params as Static<typeof memberParams>).member)
      if (member === undefined) throw new Problem('not_found')
      if (list.role !== 'owner' && member !== list.actorId) throw new Problem('not_allowed')
      const outcome = await sharing.setRole(db, list, member, null, keyOf(request))
      if (!('listId' in outcome)) throw refusal(outcome.status)
      logSecurity(request, 'member.changed', { list: outcome.listId, member, role: 'none' })
      return replayed(reply, outcome.status).send(asChange(outcome))
    }
  )

  api.post<{ Body: Static<typeof newInvitationSchema> }>(
    '/lists/:list/invitations',
    {
      config: { needs: 'owner' },
      schema: {
        ...about,
        operationId: 'inviteMember',
        summary: 'Make a link that invites to a list',
        params: listParams,
        headers: writeHeaders,
        body: ref('NewInvitation'),
        response: answers({ status: 201, description: 'The link.', body: ref('Invitation') }, ...OF_WRITES, 404)
      }
    },
    async (request, reply) => {
      const { role = 'writer', days = INVITED_DAYS, isReusable = false } = request.body
      return reply
        .status(201)
        .send(await make(request, { role: role === 'reader' ? role : 'writer', days, isReusable }))
    }
  )

  api.post<{ Body: Static<typeof newGuestLinkSchema> }>(
    '/lists/:list/guest-links',
    {
      config: { needs: 'owner' },
      schema: {
        ...about,
        operationId: 'makeGuestLink',
        summary: 'Make a link that shows a list without an account',
        params: listParams,
        headers: writeHeaders,
        body: ref('NewGuestLink'),
        response: answers({ status: 201, description: 'The link.', body: ref('GuestLink') }, ...OF_WRITES, 404)
      }
    },
    async (request, reply) => {
      const { may = 'read', days = GUEST_DAYS } = request.body
      const role = may === 'write' ? 'writer' : 'reader'
      return reply.status(201).send(await make(request, { role, days, isReusable: true, isGuest: true }))
    }
  )

  api.post(
    '/invitations/:token/accept',
    {
      schema: {
        ...about,
        operationId: 'acceptInvitation',
        summary: 'Join the list of an invitation',
        params: tokenParams,
        headers: writeHeaders,
        response: answers({ description: 'The list.', body: ref('List') }, ...OF_WRITES, 404)
      }
    },
    async (request, reply) => {
      const { token } = request.params as Static<typeof tokenParams>
      const { id: accountId } = getCaller(request).account
      const outcome = await sharing.accept(request.db, accountId, token, keyOf(request))
      if (!('listId' in outcome)) throw refusal(outcome.status)
      if (outcome.status === 'done') logSecurity(request, 'invitation.accepted', { list: outcome.listId })
      const joined = await lists.find(request.db, await sharing.accessTo(request.db, accountId, outcome.listId))
      if (!joined) throw new Problem('not_found')
      return reply.send(listAsJson(joined))
    }
  )
}
