import type { FastifyInstance } from 'fastify'
import type { Static } from 'typebox'
import type { Config } from '../../config/config.ts'
import { getApiCaller } from '../../http/api/bearer.ts'
import { getIdempotencyKey, setHeaderIfReplayed } from '../../http/api/etag-and-idempotency-headers.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { ApiProblem, createInvalidFieldsProblem, getApiLanguage } from '../../http/api/problem.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { problemForReason } from '../../http/response/error-map.ts'
import { formatDuration } from '../../i18n/index.ts'
import { toStoredLanguage } from '../../i18n/stored-language.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { OutboundClient } from '../../outbound/client.ts'
import type { AnnouncementService } from '../../push/announcements.ts'
import { checkSubscription } from '../../push/subscriptions/schema.ts'
import type { PushSubscriptionService } from '../../push/subscriptions/service.ts'
import {
  announcementSchema,
  newAnnouncementSchema,
  newSubscriptionSchema,
  pushKeySchema,
  subscriptionParamsSchema,
  subscriptionSchema
} from './api-schema.ts'
import { getSubscriberOrigin } from './subscriber.ts'

interface PushApiDeps {
  config: Config
  outboundClient: OutboundClient
  pushSubscriptionService: PushSubscriptionService
  announcementService: AnnouncementService
}

/** Registers the API routes for push subscriptions and announcements. */
export function registerPushApiRoutes(
  api: FastifyInstance,
  { config, outboundClient, pushSubscriptionService: subscriptions, announcementService }: PushApiDeps
): void {
  const schemas = [pushKeySchema, newSubscriptionSchema, subscriptionSchema, newAnnouncementSchema, announcementSchema]
  for (const schema of schemas) api.addSchema(schema)
  const operations = createOperationGroup(api, 'notifications')

  operations.get(
    '/push',
    {
      operationId: 'getPushKey',
      summary: 'The key to subscribe to notifications with',
      success: { description: 'The key.', body: createSchemaRef('PushKey') }
    },
    async ({ db }) => ({ publicKey: await subscriptions.getPublicKey(db) })
  )

  operations.post<{ Body: Static<typeof newSubscriptionSchema> }>(
    '/push/subscriptions',
    {
      operationId: 'subscribeToPush',
      summary: 'Turn notifications on for a device',
      description:
        'Messages are in the language of `Accept-Language`. The subscription ends with the token. The endpoint identifies it, not the idempotency key: posting it again updates it. It ends another account’s subscription with the same endpoint and keys. One that its push service has reported as gone gets 400.',
      body: createSchemaRef('NewPushSubscription'),
      success: { status: 201, description: 'The subscription.', body: createSchemaRef('PushSubscription') }
    },
    async (request, reply) => {
      const { endpoint, keys } = request.body
      const checked = checkSubscription(outboundClient, { endpoint, ...keys })
      if (!checked.ok) {
        const fields = Object.entries(checked.errors).map(([field, error]) => {
          const pointer = field === 'endpoint' ? '/endpoint' : `/keys/${field}`
          return { field, in: 'body', pointer, error } as const
        })
        throw createInvalidFieldsProblem(...fields)
      }
      const { account, tokenId } = getApiCaller(request)
      const result = await subscriptions.subscribe(request.db, {
        ...checked.value,
        accountId: account.id,
        credential: tokenId,
        ...toStoredLanguage(getApiLanguage(request)),
        origin: getSubscriberOrigin(config, request)
      })
      if (result.status === 'subscriptionGone') {
        throw createInvalidFieldsProblem({ field: 'endpoint', in: 'body', error: { key: 'push.goneEndpoint' } })
      }
      if (!isSuccess(result)) throw problemForReason(result.status)
      return setHeaderIfReplayed(reply, result.status).status(201).send({ id: result.id })
    }
  )

  operations.delete<{ Params: Static<typeof subscriptionParamsSchema> }>(
    '/push/subscriptions/:id',
    {
      operationId: 'unsubscribeFromPush',
      summary: 'Turn notifications off for a device',
      description: 'A retry that comes minutes later may get 404.',
      params: subscriptionParamsSchema,
      success: { status: 204, description: 'The subscription has ended.' }
    },
    async (request, reply) => {
      const ref = { accountId: getApiCaller(request).account.id, id: request.params.id }
      const status = await subscriptions.unsubscribe(request.db, ref, getIdempotencyKey(request))
      if (status === 'notFound') throw problemForReason(status)
      return setHeaderIfReplayed(reply, status).status(204).send()
    }
  )

  operations.post(
    '/lists/:list/announcements',
    {
      operationId: 'announce',
      summary: 'Tell the other users of a list that you are going shopping',
      description: 'Allowed once in ten minutes for each user and list. Its idempotency key is stored for an hour.',
      body: createSchemaRef('NewAnnouncement'),
      success: { status: 202, description: 'The notifications are queued.', body: createSchemaRef('Announcement') }
    },
    async (request, reply) => {
      const result = await announcementService.announceShopping(request.db, request.list, getIdempotencyKey(request))
      if (result.status === 'listNotFound') throw problemForReason(result.status)
      if (result.status === 'rateLimited') {
        const { retryAfterSeconds } = result
        throw new ApiProblem('rate_limited', {
          text: 'push.tooSoon',
          params: { wait: formatDuration(getApiLanguage(request), retryAfterSeconds) },
          headers: { 'retry-after': String(retryAfterSeconds) }
        })
      }
      return setHeaderIfReplayed(reply, result.status).status(202).send({ recipients: result.recipients })
    }
  )
}
