import { itemWords as en } from './en/items.ts'
import { itemWords as es } from './es/items.ts'
import { itemWords as pt } from './pt/items.ts'
import { mergeWordLists } from './word-lists.ts'

/** Writes out the four forms of each word with a `*`. */
function inflect(lists: typeof en): typeof en {
  const expand = (list: string) => list.replace(/\b(\w+)\*([^,]*)/g, '$1o$2, $1a$2, $1os$2, $1as$2')
  return Object.fromEntries(Object.entries(lists).map(([name, list]) => [name, expand(list)])) as typeof en
}

export const ITEM_WORDS = mergeWordLists(inflect(pt), en, inflect(es))
