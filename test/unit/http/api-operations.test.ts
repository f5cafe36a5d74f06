import assert from 'node:assert/strict'
import { test } from 'node:test'
import Fastify, { type FastifySchema } from 'fastify'
import Type, { type TObject } from 'typebox'
import { createOperationGroup } from '../../../src/http/api/operations.ts'

type OperationGroup = ReturnType<typeof createOperationGroup>
type Operation = Parameters<OperationGroup['get']>[1]

const COMMON_STATUSES = [200, 400, 401, 429, 500, 503, 504]

/** Registers an operation, and returns the parameters, headers and further statuses of its route. */
function describeRoute(method: keyof OperationGroup, url: string, options: Partial<Operation> = {}) {
  const app = Fastify()
  let schema: FastifySchema = {}
  app.addHook('onRoute', route => {
    schema = route.schema ?? {}
  })
  const operation = { operationId: 'sample', summary: 'A sample', success: { description: 'Done.' }, ...options }
  createOperationGroup(app, 'lists')[method](url, operation, async () => null)
  const getNames = (part: unknown) => Object.keys((part as TObject | undefined)?.properties ?? {})
  const statuses = Object.keys(schema.response ?? {}).map(Number)
  return {
    params: getNames(schema.params),
    headers: getNames(schema.headers),
    statuses: statuses.filter(status => !COMMON_STATUSES.includes(status))
  }
}

test('an API operation gets its parameters and a 404 from its path', () => {
  const params = Type.Object({ label: Type.String() })
  assert.deepEqual(describeRoute('get', '/lists/:list/labels/:label', { params }), {
    params: ['list', 'label'],
    headers: [],
    statuses: [404]
  })
})

test('an API operation with an undeclared path parameter cannot be registered', () => {
  assert.throws(() => describeRoute('get', '/labels/:label'), /must declare :label/)
})

test('an API write gets an Idempotency-Key and its errors, unless it ignores the key', () => {
  assert.deepEqual(describeRoute('post', '/labels'), {
    params: [],
    headers: ['Idempotency-Key'],
    statuses: [403, 409, 413, 415, 422]
  })
  assert.deepEqual(describeRoute('post', '/labels', { config: { ignoresIdempotencyKey: true } }), {
    params: [],
    headers: [],
    statuses: [403, 413, 415]
  })
})

test('a conditional API operation gets the header and the statuses of its condition', () => {
  assert.deepEqual(describeRoute('get', '/labels', { ifNoneMatch: 'optional' }), {
    params: [],
    headers: ['If-None-Match'],
    statuses: [304]
  })
  assert.deepEqual(describeRoute('put', '/labels', { ifMatch: 'required' }), {
    params: [],
    headers: ['Idempotency-Key', 'If-Match'],
    statuses: [403, 409, 412, 413, 415, 422, 428]
  })
})
