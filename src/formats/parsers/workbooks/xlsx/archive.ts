/** Streams the XML files in a ZIP archive. A damaged archive throws. */

import { unescape as percentDecode } from 'node:querystring'
import { crc32 } from 'node:zlib'
import sax from 'sax'
import yauzl from 'yauzl'

/** Bounds the parser's stack. A workbook's elements nest about ten deep. */
const MAX_DEPTH = 100
/** `strictEntities` allows only the five entities that XML predefines. */
const PARSER_OPTIONS = { position: true, strictEntities: true }

export interface XmlElement {
  /** The name without its namespace prefix. */
  name: string
  parentName: string | undefined
  attributes: Partial<Record<string, string>>
  text: string
}

export interface XmlArchive {
  /** The total size that the archive declares for its files. `read` throws if a file is larger than declared. */
  uncompressedBytes: number
  has(path: string): boolean
  /** Yields the elements that end in each chunk of a file, so children come before their parent. */
  read(path: string): AsyncGenerator<XmlElement[]>
}

function createXmlParser(onElement: (element: XmlElement) => void): sax.SAXParser {
  const parser = sax.parser(true, PARSER_OPTIONS)
  const open: XmlElement[] = []
  parser.onopentag = tag => {
    if (open.length >= MAX_DEPTH) throw new Error('XML is nested too deeply')
    const { name, attributes } = tag as sax.Tag
    open.push({ name: name.slice(name.indexOf(':') + 1), parentName: open.at(-1)?.name, attributes, text: '' })
  }
  parser.ontext = text => {
    const element = open.at(-1)
    if (element) element.text += text
  }
  parser.oncdata = parser.ontext
  parser.onclosetag = () => onElement(open.pop() as XmlElement)
  parser.onerror = error => {
    throw error
  }
  return parser
}

/** Part names are URIs, and ignore case (ECMA-376, part 2). */
const toPartKey = (path: string): string => percentDecode(path).toLowerCase()

export async function openXmlArchive(bytes: Buffer): Promise<XmlArchive> {
  const zip = await yauzl.fromBufferPromise(bytes)
  const entries = new Map<string, yauzl.Entry>()
  let uncompressedBytes = 0
  for await (const entry of zip.eachEntry()) {
    entries.set(toPartKey(`/${entry.fileName}`), entry)
    uncompressedBytes += entry.uncompressedSize
  }

  async function* read(path: string): AsyncGenerator<XmlElement[]> {
    const entry = entries.get(toPartKey(path))
    if (!entry) throw new Error(`${path} is missing`)
    const elements: XmlElement[] = []
    const parser = createXmlParser(element => elements.push(element))
    const decoder = new TextDecoder('utf-8', { fatal: true })
    let checksum = 0
    for await (const chunk of await zip.openReadStreamPromise(entry)) {
      checksum = crc32(chunk, checksum)
      parser.write(decoder.decode(chunk, { stream: true }))
      yield elements.splice(0)
    }
    parser.close()
    if (checksum !== entry.crc32) throw new Error(`${path} is damaged`)
  }
  return { uncompressedBytes, has: path => entries.has(toPartKey(path)), read }
}
