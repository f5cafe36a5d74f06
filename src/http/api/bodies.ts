import type { FastifyInstance } from 'fastify'
import { checkBodyHeaders, decodeBytes, parseQuery, refuseCharset } from '../request/body-parser.ts'
import { invalid, Problem } from './problem.ts'

/** A route without a body schema takes no body, or `{}`. @throws Problem invalid */
function refuseMembers(body: unknown): void {
  if (typeof body !== 'object' || body === null || Array.isArray(body)) {
    const error = { key: 'problem.field.type', params: { type: 'object' } } as const
    throw invalid({ field: 'body', in: 'body', pointer: '', error })
  }
  const names = Object.keys(body)
  if (names.length === 0) return
  throw invalid(...names.map(field => ({ field, in: 'body', error: { key: 'problem.field.unknown' } }) as const))
}

/** JSON in UTF-8, each member of an object once. */
export function bodies(scope: FastifyInstance): void {
  checkBodyHeaders(scope)
  scope.removeAllContentTypeParsers()
  const parseJson = scope.getDefaultJsonParser('error', 'error')
  scope.addContentTypeParser(
    ['application/json', 'application/merge-patch+json'],
    { parseAs: 'buffer' },
    (request, body, done) => {
      try {
        refuseCharset(request, body as Buffer)
        const text = decodeBytes(body as Buffer)
        // A client that names the type of what it does not send.
        if (text === '') return done(null, undefined)
        parseJson(request, text, (error, value) => {
          if (error) return done(new Problem('bad_json'), undefined)
          const twice = findDuplicate(text)
          if (twice) done(invalid({ ...twice, in: 'body', error: { key: 'problem.field.duplicate' } }), undefined)
          else done(null, value)
        })
      } catch (error) {
        done(error as Error, undefined)
      }
    }
  )
  scope.addHook('preValidation', async request => {
    request.query = parseQuery(request)
    if (request.body !== undefined && request.routeOptions.schema?.body === undefined) refuseMembers(request.body)
  })
}

/**
 * The name of a member that an object of a JSON text has twice, with where it is; undefined when there is none. The text
 * has been parsed before: it is JSON. No parser of Node 20 tells, and which of the two was meant cannot be known.
 */
function findDuplicate(text: string): { field: string; pointer: string } | undefined {
  /** The objects and arrays that are open: the names so far, or how many elements. */
  const open: { names: Set<string> | undefined; at: string | number }[] = []
  let before = ''
  for (const [token] of text.matchAll(/"(?:[^"\\]|\\.)*"|[{}[\],:]/g)) {
    const inner = open.at(-1)
    if (token === '{') open.push({ names: new Set(), at: '' })
    else if (token === '[') open.push({ names: undefined, at: 0 })
    else if (token === '}' || token === ']') open.pop()
    else if (token === ',' && typeof inner?.at === 'number') inner.at++
    else if (token === ':' && inner?.names) {
      const field = JSON.parse(before) as string
      inner.at = field
      if (inner.names.has(field)) return { field, pointer: open.map(({ at }) => `/${escapePointer(at)}`).join('') }
      inner.names.add(field)
    }
    before = token
  }
  return undefined
}

const escapePointer = (at: string | number) => String(at).replaceAll('~', '~0').replaceAll('/', '~1')
