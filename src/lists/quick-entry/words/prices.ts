import { priceWords as en } from './en/prices.ts'
import { priceWords as es } from './es/prices.ts'
import { priceWords as pt } from './pt/prices.ts'
import { mergeWordLists } from './word-lists.ts'

export const PRICE_WORDS = mergeWordLists(pt, en, es)
