import type { FastifyInstance } from 'fastify'
import Type, { type Static } from 'typebox'
import { getIdempotencyKey, setHeaderIfReplayed } from '../../http/api/etag-and-idempotency-headers.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { ApiProblem, createInvalidFieldsProblem } from '../../http/api/problem.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { problemForReason } from '../../http/response/error-map.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import { END_OF_TIME } from '../../lists/purchases/trip-reader.ts'
import type { TripService } from '../../lists/purchases/trip-service.ts'
import type { Trip } from '../../lists/purchases/trips.ts'
import { QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { centsToJson, MAX_PRICE, parsePriceField } from '../../model/prices/price.ts'

const money = (description: string) => Type.Unsafe<number | null>({ type: ['number', 'null'], description })

const tripItemSchema = Type.Object({
  name: Type.String({ description: 'What was bought.' }),
  quantity: Type.Number({ description: 'How much.' }),
  unit: Type.String({ description: 'Empty for pieces.' }),
  cost: money('Null without a price.')
})
const tripSchema = Type.Object(
  {
    id: Type.String({ description: 'It stays the same once something is paid.' }),
    at: Type.String({ format: 'date-time', description: 'The time of the first tick.' }),
    shop: Type.String({ description: 'Empty if it is not known.' }),
    items: Type.Array(tripItemSchema, { description: 'The ticked items, whether or not they were cleared.' }),
    total: money('The cost of the items that have a price; null if none has.'),
    paid: money('What was paid, in the list’s currency; null if nobody has entered it.')
  },
  {
    $id: 'Trip',
    description: 'One shop’s ticks on one day.',
    examples: [
      {
        id: '49881-5d0b1c7e2a',
        at: '2026-11-26T18:30:00.000Z',
        shop: 'Mercado',
        items: [{ name: 'Laranjas', quantity: 2, unit: 'kg', cost: 3.18 }],
        total: 3.18,
        paid: 3.2
      }
    ]
  }
)
const tripsSchema = Type.Object(
  {
    trips: Type.Array(createSchemaRef('Trip'), { description: 'The newest first, in whole months.' }),
    next: Type.Unsafe({ type: ['string', 'null'], description: 'The path of the next page, or null.' })
  },
  { $id: 'Trips', description: 'A page of trips.' }
)
const paymentSchema = Type.Object(
  { paid: money(`From 0 to ${MAX_PRICE} with up to two decimals, in the list’s currency. Null removes it.`) },
  { $id: 'TripPayment', description: 'What was paid.', additionalProperties: false, examples: [{ paid: 54.2 }] }
)
const querySchema = Type.Object(
  { before: Type.Optional(Type.Integer({ minimum: 1, maximum: END_OF_TIME, description: 'The cursor from `next`.' })) },
  { additionalProperties: false }
)

const toTripJson = ({ id, at, shop, items, total, payment }: Trip): Static<typeof tripSchema> => ({
  id,
  at: new Date(at).toISOString(),
  shop,
  items: items.map(({ name, thousandths, unit, cost }) => ({
    name,
    quantity: thousandths / QUANTITY_SCALE,
    unit,
    cost: centsToJson(cost)
  })),
  total: centsToJson(total),
  paid: centsToJson(payment?.paid ?? null)
})

export function registerTripApiRoutes(api: FastifyInstance, { tripService }: { tripService: TripService }): void {
  for (const schema of [tripSchema, tripsSchema, paymentSchema]) api.addSchema(schema)
  const operations = createOperationGroup(api, 'changes')

  operations.get<{ Querystring: Static<typeof querySchema> }>(
    '/lists/:list/trips',
    {
      operationId: 'listTrips',
      summary: 'What was bought on a list, by trip',
      config: { readsHistory: true },
      querystring: querySchema,
      success: { description: 'A page of trips.', body: createSchemaRef('Trips') }
    },
    async ({ db, list, query }) => {
      const page = await tripService.getPage(db, list, query.before)
      if (!page) throw new ApiProblem('not_found')
      return { trips: page.trips.map(toTripJson), next: page.older ? `${list.base}/trips?before=${page.older}` : null }
    }
  )

  operations.patch<{ Params: { trip: string }; Body: Static<typeof paymentSchema> }>(
    '/lists/:list/trips/:trip',
    {
      operationId: 'updateTrip',
      summary: 'Enter what was paid for a trip',
      config: { readsHistory: true },
      params: Type.Object({ trip: Type.String({ description: 'The id of a trip.', examples: ['49881-5d0b1c7e2a'] }) }),
      body: createSchemaRef('TripPayment'),
      success: [
        { description: 'The trip.', body: createSchemaRef('Trip') },
        { status: 204, description: 'The trip is gone, because it has neither items nor a payment.' }
      ]
    },
    async (request, reply) => {
      const { db, list, params, body } = request
      const { value: cents, error } = parsePriceField(body.paid)
      if (error) throw createInvalidFieldsProblem({ field: 'paid', in: 'body', error })
      const result = await tripService.pay(db, list, params.trip, { cents }, getIdempotencyKey(request))
      if (isSuccess(result)) setHeaderIfReplayed(reply, result.status)
      else if (result.status !== 'nothingToDo') throw problemForReason(result.status)
      const [trip] = await tripService.find(db, list, params.trip)
      return trip ? toTripJson(trip) : reply.status(204).send()
    }
  )
}
