import { MAX_IMPORT_BYTES } from '../../../model/limits.ts'
import { tryParseJson } from '../../../shared/json.ts'
import type { ImportParseOptions, ParsedFile, ParseFailure } from '../../types.ts'
import { createImportCollector, rejectFile } from '../collector.ts'
import { convertKnownFormat, isProductCatalogue } from './known-formats.ts'
import { collectJsonLists } from './lists.ts'
import type { JsonObject } from './members.ts'

/** Parses imported JSON: our own exports and responses, those of other applications, and lists of any other shape. */

/**
 * Parses the lists in a JSON object or array. Returns a failure for text that looks like one but is broken, and
 * undefined for any other text.
 */
export function parseJsonImport(source: string, options: ImportParseOptions): ParsedFile | ParseFailure | undefined {
  if (!/^\s*(?:[{[]|\/[/*])/.test(source)) return undefined
  const trimmed = (source.length > MAX_IMPORT_BYTES ? source : stripJsonExtensions(source)).trimStart()
  if (!/^[{[]/.test(trimmed)) return undefined
  // `[Padaria]` and `[ ] leite` are plain text, not broken JSON.
  const looksLikeJson = /^(?:\{|\[\s*[{"])/.test(trimmed)
  const tooComplex = checkComplexity(trimmed)
  if (tooComplex) return looksLikeJson ? tooComplex : undefined
  const root = (tryParseJson(trimmed) ?? tryParseJsonLines(trimmed)) as JsonObject | unknown[] | undefined
  if (root === undefined) return looksLikeJson ? rejectFile('file.cutOff') : undefined
  const collector = createImportCollector(options)
  const object = convertKnownFormat(Array.isArray(root) ? { items: root } : root, collector)
  if (isProductCatalogue(object)) return rejectFile('file.products')
  collectJsonLists(object, collector, options)
  // `GET /carrinho/` paginates long lists.
  if (typeof object.next === 'string') collector.reportWarning(object.next, { key: 'file.part' })
  if (collector.parsed.lists.length > 0 || collector.isFull()) return collector.result()
  return rejectFile(Array.isArray(object.recipes) ? 'file.products' : 'file.noLists')
}

const STRING = String.raw`("[^"\\\n]*(?:\\.[^"\\\n]*){0,5000}"?)`
const COMMENT = new RegExp(String.raw`${STRING}|//.*|/\*[^]*?(?:\*/|$)`, 'g')
const TRAILING_COMMA = new RegExp(String.raw`${STRING}|,(?=\s*[\]}])`, 'g')

/** Removes the comments and trailing commas of JSON that was written by hand. */
const stripJsonExtensions = (json: string): string =>
  /^\s*\/[/*]|[,{[]\s*\/[/*]|,\s*[\]}]/.test(json) ? json.replace(COMMENT, '$1').replace(TRAILING_COMMA, '$1') : json

/** Parses JSON Lines, which has one object on each line. */
const tryParseJsonLines = (text: string) =>
  /^\{.*\}[ \t]*\n/.test(text) ? tryParseJson(`[${text.replace(/\}[ \t]*\n\s*\{/g, '},{')}]`) : undefined

const MAX_DEPTH = 1000
/** The maximum number of values. The longest list that we export has 100,000, and each takes up to 64 bytes of memory. */
const MAX_VALUES = 1_000_000

/** Rejects JSON that is nested so deeply, or has so many values, that parsing it would be slow or exhaust the memory. */
function checkComplexity(json: string): ParseFailure | undefined {
  let [depth, values, isInString] = [0, 0, false]
  for (let index = 0; index < json.length; index += 1) {
    const character = json[index]
    if (character === '"') isInString = !isInString
    else if (isInString) index += character === '\\' ? 1 : 0
    else if (character === ']' || character === '}') depth -= 1
    else if (character === ',' || character === '[' || character === '{') {
      values += 1
      depth += character === ',' ? 0 : 1
      if (depth >= MAX_DEPTH) return rejectFile('file.noLists')
      if (values > MAX_VALUES) return rejectFile('file.tooManyValues', MAX_VALUES)
    }
  }
  return undefined
}
