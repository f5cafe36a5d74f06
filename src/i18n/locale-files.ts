// Reads the translations, which are in i18next's JSON v4 format. CONTRIBUTING.md describes them.

import { readdirSync } from 'node:fs'
import { IS_BUNDLED, readPackageText, resolveFromPackageRoot } from '../shared/release.ts'
import type { Language } from './languages.ts'

/** A file's texts by their keys, which for a plural end in its category: `list.left_one`. */
export type LocaleFile = Readonly<Record<string, string>>

/** The build copies the files, so that a server has exactly the languages for which it has browser scripts. */
const FOLDER = IS_BUNDLED ? 'dist/locales' : 'locales'

const LANGUAGE_TAG = /^[a-z]{2,3}(-[A-Z][a-z]{3})?(-([A-Z]{2}|\d{3}))?$/

/** Reads a file without its empty texts, which translation tools write for what is not translated yet. */
function readLocaleFile(language: string): LocaleFile {
  const path = `${FOLDER}/${language}.json`
  try {
    if (!LANGUAGE_TAG.test(language)) throw new Error('its name must be a language tag, such as pl, pt-BR or zh-Hant')
    const entries = Object.entries(JSON.parse(readPackageText(path)))
    return Object.fromEntries(entries.filter(([, text]) => typeof text === 'string' && text.trim())) as LocaleFile
  } catch (error) {
    throw new Error(`${path} cannot be used: ${(error as Error).message}`)
  }
}

/** The interface languages. */
export const SUPPORTED_LANGUAGES: readonly Language[] = readdirSync(resolveFromPackageRoot(FOLDER))
  .flatMap(name => /^(\w.*)\.json$/.exec(name)?.[1] ?? [])
  .sort()

/** Read at start-up: a ready server must not depend on the release directory, whose storage may fail. */
export const LOCALE_FILES: ReadonlyMap<Language, LocaleFile> = new Map(
  SUPPORTED_LANGUAGES.map(language => [language, readLocaleFile(language)])
)

export const isSupportedLanguage = (value: unknown): value is Language => LOCALE_FILES.has(value as Language)
