// Decides an item's aisle: the one that was sent with it, or else the list's correction for its name, or else a guess.

import type { Language } from '../../i18n/index.ts'
import { guessAisle, guessItemAisle } from '../../model/aisles/guess.ts'
import { isOwnAisleId, withAisleId } from '../../model/aisles/item-aisle.ts'
import { listLexiconLanguages } from '../../model/aisles/lexicon-files.ts'
import { MAX_ITEMS_PER_LIST } from '../../model/limits.ts'
import { memoize } from '../../shared/memoize.ts'
import type { Db } from '../../store/db.ts'
import { findCorrectedAisle, readAisleCorrections } from './corrections.ts'

/** An item whose aisle is empty if it has none yet. */
interface NamedItem {
  name: string
  unit?: string | undefined
  aisle: string
}

/** The language assumed when the writer's is unknown. It is that of the Flask application. */
const FALLBACK_LANGUAGE: Language = 'pt'

/** Rows without an aisle are guessed on every read, so their guesses are cached by name. */
const getFallbackGuess = memoize(name => guessAisle(name, FALLBACK_LANGUAGE), MAX_ITEMS_PER_LIST)

/** Returns the item with a built-in aisle. Without a language, the guess is the same for every reader. */
export function withGuessedAisle<I extends NamedItem>(item: I, language?: Language): I {
  if (item.aisle !== '' && !isOwnAisleId(item.aisle)) return item
  const guess = language ? guessItemAisle(item, language) : getFallbackGuess(item.name)
  return { ...item, aisle: withAisleId(guess, item.aisle || guess) }
}

/** Gives items the list's corrected aisle for their names, where it has one. */
export async function applyAisleCorrections<I extends NamedItem>(
  db: Db,
  listId: number,
  items: readonly I[],
  language: Language
): Promise<I[]> {
  const names = items.map(({ name }) => name)
  const corrections = await readAisleCorrections(db, listId, names, language)
  return items.map(item => ({ ...item, aisle: findCorrectedAisle(corrections, item.name, language) ?? item.aisle }))
}

/** Returns the aisle of a renamed item. An aisle that was only guessed is guessed again; a chosen one stays. */
export async function findAisleAfterRename(
  db: Db,
  listId: number,
  item: NamedItem,
  name: string,
  language: Language = FALLBACK_LANGUAGE
): Promise<string> {
  const corrections = await readAisleCorrections(db, listId, [name, item.name], language)
  const oldCorrection = findCorrectedAisle(corrections, item.name, language)
  // The user who added the item may have used another language.
  const wasGuessed =
    item.aisle !== oldCorrection &&
    listLexiconLanguages(language).some(
      other => item.aisle === guessAisle(item.name, other) || item.aisle === guessItemAisle(item, other)
    )
  return (
    findCorrectedAisle(corrections, name, language) ??
    (wasGuessed ? guessItemAisle({ ...item, name }, language) : item.aisle)
  )
}
