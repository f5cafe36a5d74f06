// Builds and sends 207 responses (RFC 4918, section 13).

import { STATUS_CODES } from 'node:http'
import { Readable } from 'node:stream'
import { setImmediate as yieldToEventLoop } from 'node:timers/promises'
import type { FastifyReply } from 'fastify'
import { malformedRequestError } from './errors.ts'
import { findChild, formatDocumentStart, formatElement, formatHref, XML_CONTENT_TYPE, type XmlElement } from './xml.ts'

const MAX_PROPERTIES = 100
const CHUNK_LENGTH = 64 * 1024

export interface DavResource {
  path: string
  /** Maps each property's name to a function that returns its content as XML. */
  properties: Record<string, () => string>
}

/** The properties that RFC 4791 and 6578 leave out of `allprop`. */
const isOnlySentByName = (name: string): boolean => name === 'c:calendar-data' || name === 'd:sync-token'

const formatStatus = (status: number): string => formatElement('d:status', `HTTP/1.1 ${status} ${STATUS_CODES[status]}`)

export const formatPropstat = (properties: string[], status: number): string =>
  formatElement('d:propstat', formatElement('d:prop', properties.join('')) + formatStatus(status))

export const formatResponse = (path: string, content: string): string =>
  formatElement('d:response', formatHref(path) + content)

export const formatNotFound = (path: string): string => formatResponse(path, formatStatus(404))

/** Creates a function that formats a resource with the properties that a request's body names, by default all. */
export function createResourceFormatter(body: XmlElement | undefined): (resource: DavResource) => string {
  const prop = findChild(body, 'd:prop')
  const named = new Set((prop ?? findChild(body, 'd:include'))?.children.map(({ name }) => name))
  if (named.size > MAX_PROPERTIES) throw malformedRequestError()
  const wantsValues = !findChild(body, 'd:propname')

  return ({ path, properties }) => {
    const unnamed = prop ? [] : Object.keys(properties).filter(name => !named.has(name) && !isOnlySentByName(name))
    const found: string[] = []
    const missing: string[] = []
    for (const name of [...named, ...unnamed]) {
      const getContent = properties[name]
      if (getContent) found.push(formatElement(name, wantsValues ? getContent() : ''))
      else missing.push(formatElement(name))
    }
    if (missing.length === 0) return formatResponse(path, formatPropstat(found, 200))
    return formatResponse(path, (found.length > 0 ? formatPropstat(found, 200) : '') + formatPropstat(missing, 404))
  }
}

type XmlElements = AsyncIterable<string> | string[]

async function* iterateChunks(elements: XmlElements): AsyncGenerator<string, void> {
  let chunk = formatDocumentStart('d:multistatus')
  for await (const element of elements) {
    chunk += element
    if (chunk.length < CHUNK_LENGTH) continue
    yield chunk
    chunk = ''
    await yieldToEventLoop()
  }
  yield `${chunk}</d:multistatus>`
}

/**
 * Sends a long response as fast as the client reads it. An error before the first chunk is full gets its own status. A
 * later one closes the connection, so that no client takes a part of a list for the whole.
 */
export async function sendMultistatus(reply: FastifyReply, elements: XmlElements): Promise<FastifyReply> {
  const chunks = iterateChunks(elements)
  const first = (await chunks.next()).value as string
  reply.status(207).type(XML_CONTENT_TYPE)
  if (first.length < CHUNK_LENGTH) return reply.send(first)
  const stream = Readable.from(chunks, { objectMode: false })
  stream.unshift(first)
  return reply.send(stream)
}
