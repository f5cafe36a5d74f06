// The XML of requests and responses. A name is written `{namespace}local`, or with its prefix if it has one below.

import { setImmediate as yieldToEventLoop } from 'node:timers/promises'
import sax from 'sax'

const PREFIXES = new Map([
  ['DAV:', 'd'],
  ['urn:ietf:params:xml:ns:caldav', 'c'],
  ['http://calendarserver.org/ns/', 'cs']
])
const RESERVED_NAMESPACES = ['http://www.w3.org/XML/1998/namespace', 'http://www.w3.org/2000/xmlns/']

export const XML_CONTENT_TYPE = 'application/xml; charset=utf-8'

const MAX_DEPTH = 16
/** Enough for a multiget of the longest list. */
const MAX_NODES = 45_000
/** sax copies the namespaces in scope for every element. */
const MAX_NAMESPACES = 32
/** A response repeats the names of unknown properties for every item. */
const MAX_NAME_LENGTH = 200
/** Other requests run between two slices. No tag may be longer, because sax reads attributes in quadratic time. */
const SLICE_LENGTH = 16 * 1024
const PARSER_OPTIONS = { xmlns: true, position: true, strictEntities: true }

export interface XmlElement {
  name: string
  attributes: Record<string, string | undefined>
  children: XmlElement[]
  text: string
}

function toElement({ uri, local, attributes }: sax.QualifiedTag): XmlElement {
  const prefix = PREFIXES.get(uri)
  const name = prefix ? `${prefix}:${local}` : `{${uri}}${local}`
  // sax accepts `a:1` and `xml:a`, which could not be written back with a default namespace.
  const isWritable = /^[\p{L}_]/u.test(local) && !RESERVED_NAMESPACES.includes(uri)
  if (name.length > MAX_NAME_LENGTH || !isWritable) throw new Error('invalid element name')
  const values = Object.values(attributes).map(attribute => [attribute.name, attribute.value])
  return { name, attributes: Object.fromEntries(values), children: [], text: '' }
}

/** @throws Error if the text is not well-formed, has a DOCTYPE or exceeds a limit */
export async function parseXml(text: string): Promise<XmlElement> {
  const parser = sax.parser(true, PARSER_OPTIONS)
  const document: XmlElement = { name: '', attributes: {}, children: [], text: '' }
  const open = [document]
  const getCurrent = () => open.at(-1) ?? document
  let [nodeCount, namespaceCount] = [0, 0]
  parser.onerror = error => {
    throw error
  }
  parser.ondoctype = () => {
    throw new Error('a DOCTYPE is not allowed')
  }
  parser.onopennamespace = () => namespaceCount++
  parser.onclosenamespace = () => namespaceCount--
  parser.onattribute = () => nodeCount++
  parser.onopentag = tag => {
    if (open.length > MAX_DEPTH) throw new Error('XML is nested too deeply')
    if (++nodeCount > MAX_NODES || namespaceCount > MAX_NAMESPACES) throw new Error('XML has too many nodes')
    const element = toElement(tag as sax.QualifiedTag)
    getCurrent().children.push(element)
    open.push(element)
  }
  parser.onclosetag = () => open.pop()
  parser.ontext = content => {
    getCurrent().text += content
  }
  parser.oncdata = parser.ontext

  for (let start = 0; start < text.length; start += SLICE_LENGTH) {
    if (start > 0) await yieldToEventLoop()
    parser.write(text.slice(start, start + SLICE_LENGTH))
    if (parser.position - parser.startTagPosition > SLICE_LENGTH) throw new Error('a tag or text is too long')
  }
  parser.close()
  const [root, secondRoot] = document.children
  if (!root || secondRoot) throw new Error('XML needs one root element')
  return root
}

export const findChild = (parent: XmlElement | undefined, name: string): XmlElement | undefined =>
  parent?.children.find(child => child.name === name)

export const findChildren = (parent: XmlElement, name: string): XmlElement[] =>
  parent.children.filter(child => child.name === name)

const ESCAPES: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '\r': '&#13;' }

/** Escapes an element's text, and replaces the characters that XML cannot hold. */
export const escapeXml = (text: string): string =>
  text.replace(/[&<>]|[^\t\n -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, character => ESCAPES[character] ?? '\ufffd')

/** @param content XML, in which text is already escaped */
export function formatElement(name: string, content = ''): string {
  const end = name.lastIndexOf('}')
  const tag = name.slice(end + 1)
  const namespace = end < 0 ? '' : ` xmlns="${escapeXml(name.slice(1, end)).replaceAll('"', '&quot;')}"`
  return content === '' ? `<${tag}${namespace}/>` : `<${tag}${namespace}>${content}</${tag}>`
}

export const formatHref = (path: string): string => formatElement('d:href', escapeXml(path))

/** Formats the XML declaration and the root's start tag. */
export function formatDocumentStart(root: string): string {
  const namespaces = [...PREFIXES].map(([uri, prefix]) => ` xmlns:${prefix}="${uri}"`)
  return `<?xml version="1.0" encoding="utf-8"?>\n<${root}${namespaces.join('')}>`
}
