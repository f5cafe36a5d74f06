import type { FastifyInstance } from 'fastify'
import { decodeUtf8, parseQueryString, registerContentEncodingCheck } from '../request/body-parser.ts'
import { ApiProblem, createInvalidFieldsProblem } from './problem.ts'

/**
 * Rejects any body but `{}`, for a route without a body schema.
 * @throws ApiProblem invalid
 */
function assertEmptyBody(body: unknown): void {
  if (typeof body !== 'object' || body === null || Array.isArray(body)) {
    const error = { key: 'problem.field.type', params: { type: 'object' } } as const
    throw createInvalidFieldsProblem({ field: 'body', in: 'body', pointer: '', error })
  }
  const names = Object.keys(body)
  if (names.length === 0) return
  throw createInvalidFieldsProblem(
    ...names.map(field => ({ field, in: 'body', error: { key: 'problem.field.unknown' } }) as const)
  )
}

/** Registers the API's body parser, which accepts only UTF-8 JSON without duplicate members. */
export function registerJsonBodyParser(scope: FastifyInstance): void {
  registerContentEncodingCheck(scope)
  scope.removeAllContentTypeParsers()
  const parseJson = scope.getDefaultJsonParser('error', 'error')
  scope.addContentTypeParser(
    ['application/json', 'application/merge-patch+json'],
    { parseAs: 'buffer' },
    (request, body, done) => {
      try {
        const text = decodeUtf8(body as Buffer)
        // Some clients send a Content-Type without a body.
        if (text === '') return done(null, undefined)
        parseJson(request, text, (error, value) => {
          if (error) return done(new ApiProblem('bad_json'), undefined)
          const duplicate = findDuplicateMember(text)
          if (duplicate)
            done(
              createInvalidFieldsProblem({ ...duplicate, in: 'body', error: { key: 'problem.field.duplicate' } }),
              undefined
            )
          else done(null, value)
        })
      } catch (error) {
        done(error as Error, undefined)
      }
    }
  )
  scope.addHook('preValidation', async request => {
    if (request.is404) return
    request.query = parseQueryString(request)
    if (request.body !== undefined && request.routeOptions.schema?.body === undefined) assertEmptyBody(request.body)
  })
}

/**
 * Finds a member name that occurs twice in one object of a valid JSON text, and returns it with its JSON pointer. No
 * parser in Node 20 reports duplicates, and the intended value cannot be known.
 */
function findDuplicateMember(text: string): { field: string; pointer: string } | undefined {
  /** The enclosing objects and arrays, each with its member names so far and its current name or index. */
  const stack: { names: Set<string> | undefined; segment: string | number }[] = []
  let previousToken = ''
  for (const [token] of text.matchAll(/"(?:[^"\\]|\\.)*"|[{}[\],:]/g)) {
    const current = stack.at(-1)
    if (token === '{') stack.push({ names: new Set(), segment: '' })
    else if (token === '[') stack.push({ names: undefined, segment: 0 })
    else if (token === '}' || token === ']') stack.pop()
    else if (token === ',' && typeof current?.segment === 'number') current.segment++
    else if (token === ':' && current?.names) {
      const field = JSON.parse(previousToken) as string
      current.segment = field
      if (current.names.has(field))
        return { field, pointer: stack.map(({ segment }) => `/${escapePointer(segment)}`).join('') }
      current.names.add(field)
    }
    previousToken = token
  }
  return undefined
}

const escapePointer = (segment: string | number) => String(segment).replaceAll('~', '~0').replaceAll('/', '~1')
