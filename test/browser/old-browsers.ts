import bcd from '@mdn/browser-compat-data' with { type: 'json' }
import type { CompatStatement, Identifier, SimpleSupportStatement } from '@mdn/browser-compat-data'

/** The oldest supported browsers: those of phones that were new five years ago, and of some older ones. */
const OLDEST_BROWSERS = { safari_ios: '14', chrome_android: '87', firefox: '84' } as const
/** The newest ECMAScript edition whose syntax all supported browsers can parse. */
export const MAX_ECMA_VERSION = 2021

const isAtMost = (version: string, limit: string): boolean => {
  const [actual = 0, maximum = 0] = [version, limit].map(text => Number.parseFloat(text.replace('≤', '')))
  return actual <= maximum
}

function isSupportedBy(statement: SimpleSupportStatement, version: string): boolean {
  const { version_added: added, version_removed: removed, flags, prefix, alternative_name: otherName } = statement
  if (typeof added !== 'string' || added === 'preview' || flags || prefix || otherName) return false
  return isAtMost(added, version) && !(typeof removed === 'string' && isAtMost(removed, version))
}

/** Returns true if at least one of the oldest supported browsers lacks the feature. */
const isUnsupported = ({ support }: CompatStatement): boolean =>
  Object.entries(OLDEST_BROWSERS).some(([browser, version]) => {
    const statements = [support[browser as keyof typeof OLDEST_BROWSERS] ?? { version_added: false as const }].flat()
    return !statements.some(statement => isSupportedBy(statement as SimpleSupportStatement, version))
  })

const isUnsupportedAt = (tree: Identifier | undefined, ...path: string[]): boolean => {
  let node = tree
  for (const name of path) node = node?.[name] as Identifier | undefined
  return node?.__compat ? isUnsupported(node.__compat) : false
}

/** APIs that Playwright itself needs to evaluate code in a page. */
const NEEDED_BY_PLAYWRIGHT = ['BigInt64Array', 'BigUint64Array']

/**
 * The objects and methods that an oldest supported browser lacks, each as a path such as `['AbortSignal',
 * 'timeout_static']`.
 */
export const APIS_MISSING_IN_OLD_BROWSERS: string[][] = [bcd.api as Identifier, bcd.javascript.builtins as Identifier]
  .flatMap(tree => findUnsupportedPaths(tree, []))
  .filter(([name = '']) => !NEEDED_BY_PLAYWRIGHT.includes(name))

function findUnsupportedPaths(tree: Identifier, path: string[]): string[][] {
  return Object.entries(tree).flatMap(([key, value]) => {
    if (key === '__compat' || key === path.at(-1)) return []
    const child = value as Identifier
    // Members of `Window` are globals.
    const childPath = path[0] === 'Window' ? [key] : [...path, key]
    if (child.__compat && isUnsupported(child.__compat)) return [childPath]
    return findUnsupportedPaths(child, path.length === 0 ? [key] : childPath)
  })
}

/**
 * Deletes the APIs at `paths`. Runs in the page before its scripts. It must contain no inner function, because it is
 * sent to the page as text.
 */
export function removeBrowserApis(paths: string[][]): void {
  const { hasOwnProperty: hasOwn } = Object.prototype
  type ApiObject = { [name: string]: ApiObject | undefined }
  for (const path of paths) {
    const key = path[path.length - 1] ?? ''
    const name = key.replace(/_static$/, '')
    let owner = globalThis as unknown as ApiObject | undefined
    for (const step of path.slice(0, -1)) owner = owner?.[step]
    if (!owner) continue
    // When an interface is removed, remove its prototype's members too, so that existing instances lose them.
    const members = /^[A-Z]/.test(name) && hasOwn.call(owner, name) ? owner[name]?.prototype : undefined
    for (const member of members ? Object.getOwnPropertyNames(members) : []) {
      if (members && member !== 'constructor') Reflect.deleteProperty(members, member)
    }
    Reflect.deleteProperty(owner, name)
    // The static `Response.json()` is recent, but the instance method of the same name is not.
    if (owner.prototype && name === key) Reflect.deleteProperty(owner.prototype, name)
  }
}

const lengthUnits: [RegExp, string][] = [
  [/\d(dvh|dvw|dvb|dvi|dvmin|dvmax)\b/, 'viewport_percentage_units_dynamic'],
  [/\d(svh|svw|svb|svi|svmin|svmax)\b/, 'viewport_percentage_units_small'],
  [/\d(lvh|lvw|lvb|lvi|lvmin|lvmax)\b/, 'viewport_percentage_units_large'],
  [/\d(cqw|cqh|cqi|cqb|cqmin|cqmax)\b/, 'container_query_length_units']
]

function findUnsupportedInValue(property: string, value: string): string[] {
  const words = value.match(/(?<![\w.-])[a-z][\w-]*\(?/gi) ?? []
  const types = Object.values(bcd.css.types as Identifier) as Identifier[]
  const missingWords = words.filter(word => {
    if (!word.endsWith('(')) return isUnsupportedAt(bcd.css.properties, property, word)
    const name = word.slice(0, -1)
    return isUnsupportedAt(bcd.css.types, name) || types.some(type => isUnsupportedAt(type, name))
  })
  const units = lengthUnits.filter(([unit, name]) => unit.test(value) && isUnsupportedAt(bcd.css.types, 'length', name))
  return [...missingWords, ...units.map(([unit]) => unit.exec(value)?.[1] ?? '')].map(
    feature => `${property}: ${feature}`
  )
}

/**
 * Returns the features in a style sheet that an oldest supported browser lacks and that have no fallback declaration.
 */
export function findUnsupportedCss(css: string): string[] {
  const found: string[] = []
  const plain = css.replace(/\/\*[\s\S]*?\*\//g, '').replace(/"[^"]*"|'[^']*'/g, '""')
  /** For each open block, the properties that already have a declaration which all browsers support. */
  const blocks: Set<string>[] = []
  for (const [, text = '', end] of plain.matchAll(/([^{};]*)([{};])/g)) {
    const part = text.trim()
    if (end === '{') {
      if (blocks.length > 0 && !part.startsWith('@') && !/^(from|to|[\d.]+%)/.test(part) && blocks.at(-1)?.size) {
        found.push(`nested rule: ${part}`)
      }
      const [, rule] = /^@([\w-]+)/.exec(part) ?? []
      if (rule && isUnsupportedAt(bcd.css['at-rules'], rule)) found.push(`@${rule}`)
      if (rule === 'media' && /[<>]/.test(part)) found.push('@media: range')
      if (!rule) {
        for (const [, name = ''] of part.matchAll(/::?([\w-]+)/g)) {
          if (isUnsupportedAt(bcd.css.selectors, name)) found.push(`:${name}`)
        }
      }
      blocks.push(new Set())
    } else {
      const [, property = '', value = ''] = /^([\w-]+)\s*:([\s\S]*)$/.exec(part) ?? []
      const missing = property.startsWith('--')
        ? findUnsupportedInValue('', value)
        : isUnsupportedAt(bcd.css.properties, property)
          ? [property]
          : findUnsupportedInValue(property, value)
      const supportedProperties = blocks.at(-1)
      if (missing.length === 0) supportedProperties?.add(property)
      else if (!supportedProperties?.has(property)) found.push(...missing)
      if (end === '}') blocks.pop()
    }
  }
  return [...new Set(found)]
}
