import type {
  FastifyContextConfig,
  FastifyInstance,
  FastifySchema,
  HTTPMethods,
  RawReplyDefaultExpression,
  RawRequestDefaultExpression,
  RawServerDefault,
  RouteGenericInterface,
  RouteHandlerMethod
} from 'fastify'
import Type, { type TObject, type TProperties } from 'typebox'
import { IDEMPOTENCY_KEY_HEADER, IF_MATCH_HEADERS, IF_NONE_MATCH_HEADER } from './etag-and-idempotency-headers.ts'
import {
  buildErrorSchemas,
  buildSuccessSchemas,
  type ErrorResponse,
  type ErrorStatus,
  type SuccessResponse,
  withNotModified
} from './response-schemas.ts'

/** What is particular to one API operation. The rest of its schema follows from its method and path. */
interface Operation {
  operationId: string
  summary: string
  description?: string
  config?: FastifyContextConfig
  /** The path parameters other than `:list` and `:item`. */
  params?: TObject
  /** Without it, every query parameter is rejected. */
  querystring?: TObject
  /** The request headers other than `Idempotency-Key`, `If-Match` and `If-None-Match`. */
  headers?: TObject
  /** Set if the handler calls `parseIfMatch`. Require it for a write that could overwrite another user's change. */
  ifMatch?: 'required' | 'optional'
  /** Set if the handler sends an ETag and may return 304, as `sendWithEtag` does. */
  ifNoneMatch?: 'optional'
  body?: object
  success: SuccessResponse | SuccessResponse[]
  /** The error statuses beyond those that follow from the method, the path and `ifMatch`. */
  errors?: ErrorStatus[]
  /** The error statuses that have a meaning of their own in this operation. */
  customErrors?: Record<number, ErrorResponse>
}

type Handler<Route extends RouteGenericInterface> = RouteHandlerMethod<
  RawServerDefault,
  RawRequestDefaultExpression,
  RawReplyDefaultExpression,
  Route
>

const SHARED_PATH_PARAMS: TProperties = {
  list: Type.String({ description: 'The id of a list, or `first` for the first one.', examples: ['first'] }),
  item: Type.String({ description: 'The id of an item.', examples: ['0f8fad5b-d9cb-469f-a165-70867728950e'] })
}

const emptyQuerySchema = Type.Object({}, { additionalProperties: false })

/**
 * Creates the functions that register API operations under an OpenAPI tag. They are called like Fastify's `get` and
 * `post`, with an `Operation` as the options.
 */
export function createOperationGroup(api: FastifyInstance, tag: string) {
  const forMethod =
    (method: HTTPMethods) =>
    <Route extends RouteGenericInterface>(url: string, operation: Operation, handler: Handler<Route>): void => {
      const schema = { tags: [tag], ...buildRouteSchema(method, url, operation) }
      api.route<Route>({ method, url, schema, config: operation.config ?? {}, handler })
    }
  return {
    get: forMethod('GET'),
    post: forMethod('POST'),
    put: forMethod('PUT'),
    patch: forMethod('PATCH'),
    delete: forMethod('DELETE')
  }
}

function buildRouteSchema(method: HTTPMethods, url: string, operation: Operation): FastifySchema {
  const { operationId, summary, description, querystring = emptyQuerySchema, body, ifMatch, ifNoneMatch } = operation
  const isWrite = method !== 'GET'
  const hasIdempotencyKey = isWrite && !operation.config?.ignoresIdempotencyKey
  const params = buildParamsSchema(url, operation.params)
  const headers: TProperties = {
    ...(hasIdempotencyKey && IDEMPOTENCY_KEY_HEADER),
    ...(ifMatch && IF_MATCH_HEADERS[ifMatch]),
    ...(ifNoneMatch && IF_NONE_MATCH_HEADER),
    ...operation.headers?.properties
  }

  const successes = [operation.success].flat()
  const errors: ErrorStatus[] = [400, 401, 429, 500, 503, 504, ...(operation.errors ?? [])]
  if (params) errors.push(404)
  if (isWrite) errors.push(403, 413, 415)
  if (hasIdempotencyKey) errors.push(409, 422)
  if (ifMatch) errors.push(412)
  if (ifMatch === 'required') errors.push(428)

  // Fastify warns about a part that is present but undefined.
  return {
    operationId,
    summary,
    ...(description && { description }),
    ...(params && { params }),
    querystring,
    ...(Object.keys(headers).length > 0 && { headers: Type.Object(headers) }),
    ...(body && { body }),
    response: {
      ...buildSuccessSchemas(ifNoneMatch ? withNotModified(successes) : successes, { hasIdempotencyKey }),
      ...buildErrorSchemas(errors, operation.customErrors)
    }
  }
}

/** Returns undefined for a path without parameters. */
function buildParamsSchema(url: string, ownParams: TObject | undefined): TObject | undefined {
  const names = url.match(/(?<=:)\w+/g)
  if (!names) return undefined
  const properties: TProperties = {}
  for (const name of names) {
    const schema = ownParams?.properties[name] ?? SHARED_PATH_PARAMS[name]
    if (!schema) throw new Error(`the operation at ${url} must declare :${name} in its params`)
    properties[name] = schema
  }
  return Type.Object(properties)
}
