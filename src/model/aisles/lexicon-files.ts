// Reads the word lists in resources/aisles/. The README there describes their format.

import { readdirSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { findFurtherLanguage } from '../../i18n/input-language.ts'
import {
  cacheByLanguage,
  isParserLanguage,
  type Language,
  listFallbackLanguages,
  PARSER_LANGUAGES
} from '../../i18n/languages.ts'
import { normalizePackageText, readPackageText, resolveFromPackageRoot } from '../../shared/release.ts'
import { AISLES } from './aisle.ts'

const FOLDER = 'resources/aisles'
const FILE_NAMES = [...AISLES, 'brands', 'neutral', 'modifiers', 'icons', 'grammar'] as const
type LexiconFiles = Record<(typeof FILE_NAMES)[number], string>

/** How long a request waits for the files of its language. */
const LOAD_TIMEOUT_MS = 1000

/** The names of the files that exist, for each language that has a lexicon. */
const namesByLanguage = new Map(
  readdirSync(resolveFromPackageRoot(FOLDER), { withFileTypes: true })
    .filter(entry => entry.isDirectory())
    .map(({ name: language }) => {
      const found = readdirSync(resolveFromPackageRoot(`${FOLDER}/${language}`))
      return [language, FILE_NAMES.filter(name => found.includes(`${name}.txt`))]
    })
)

export const LEXICON_LANGUAGES: readonly Language[] = [...namesByLanguage.keys()]

const createEmptyFiles = () => Object.fromEntries(FILE_NAMES.map(name => [name, ''])) as LexiconFiles

export function readLexiconFiles(language: Language): LexiconFiles {
  const files = createEmptyFiles()
  for (const name of namesByLanguage.get(language) ?? [])
    files[name] = readPackageText(`${FOLDER}/${language}/${name}.txt`)
  return files
}

/** Every guess may need the parser languages, so those are read at start-up. */
const filesByLanguage = new Map<Language, LexiconFiles>(
  PARSER_LANGUAGES.map(language => [language, readLexiconFiles(language)])
)
/** The lexicons that `loadLexicons` has been asked for and has not read yet, each with the wait for it unless it failed. */
const unavailable = new Map<Language, Promise<void> | undefined>()

/** Returns a lexicon's files. Outside a server, they are read on first use. */
export function getLexiconFiles(language: Language): LexiconFiles {
  const files = filesByLanguage.get(language) ?? readLexiconFiles(language)
  filesByLanguage.set(language, files)
  return files
}

const listCandidates = cacheByLanguage(language => {
  const fallbacks = listFallbackLanguages(language)
  // The nearest parser language is followed by the others in their own order.
  const nearest = fallbacks.slice(0, fallbacks.findIndex(isParserLanguage) + 1)
  const further = findFurtherLanguage(language) ?? []
  return [...new Set(nearest.concat(further, PARSER_LANGUAGES))].filter(other => namesByLanguage.has(other))
})

/**
 * Returns the lexicons by which a user's names are read: their own, if there is one, that of a further language in
 * their input language, and those of the parser languages. So a further lexicon changes nothing for other users.
 */
export function listLexiconLanguages(language: Language): readonly [Language, ...Language[]] {
  const candidates = listCandidates(language)
  const available = unavailable.size === 0 ? candidates : candidates.filter(other => !unavailable.has(other))
  return available as [Language, ...Language[]]
}

async function load(language: Language): Promise<void> {
  const files = createEmptyFiles()
  // One at a time, so that hanging storage blocks only one thread of Node's pool.
  for (const name of namesByLanguage.get(language) ?? [])
    files[name] = normalizePackageText(
      await readFile(resolveFromPackageRoot(`${FOLDER}/${language}/${name}.txt`), 'utf8')
    )
  filesByLanguage.set(language, files)
  unavailable.delete(language)
}

/**
 * Reads the lexicons of a user's language without blocking, because the release directory's storage may fail. Until one
 * has been read, names are guessed without it. Returns undefined if there is nothing to wait for.
 */
export function loadLexicons(language: Language, onError: (error: unknown) => void): Promise<unknown> | undefined {
  const missing = listCandidates(language).filter(other => !filesByLanguage.has(other))
  if (missing.length === 0) return undefined
  for (const other of missing.filter(candidate => !unavailable.get(candidate))) {
    const loading = load(other).catch(error => {
      unavailable.set(other, undefined)
      onError(error)
    })
    unavailable.set(other, Promise.race([loading, sleep(LOAD_TIMEOUT_MS, undefined, { ref: false })]))
  }
  return Promise.all(missing.map(other => unavailable.get(other)))
}

export const toLines = (text: string): string[] => text.split('\n').filter(line => line !== '' && !line.startsWith('#'))

/** Returns the lines of a file that has `[section]` headers, each with its section. */
export function toSectionLines<Section extends string>(text: string): [Section, string][] {
  let section = ''
  return toLines(text).flatMap(line => {
    if (!line.startsWith('[')) return [[section as Section, line]]
    section = line.slice(1, -1)
    return []
  })
}
