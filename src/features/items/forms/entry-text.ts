import type { FastifyRequest } from 'fastify'
import { parsePastedText } from '../../../formats/parsers/pasted-text.ts'
import { getInputLanguage, getRequestCurrency } from '../../../http/request/language.ts'
import type { TranslateFunction } from '../../../i18n/index.ts'
import { type ItemService, type NewItem, toNewItem } from '../../../lists/items/service.ts'
import { loadKnownShops, mayNameKnownShop } from '../../../lists/shops/known-shops.ts'
import type { ShopService } from '../../../lists/shops/service.ts'
import { toIngredientFields } from '../../../model/recipes/adding.ts'
import type { FieldError } from '../../../shared/field-error.ts'
import type { QuickEntryLineError, QuickEntryParseResult } from '../../../text/entries.ts'
import { dropSettledPriceDoubts, isPriceForEachDoubtful } from '../../../text/items/price-doubts.ts'
import { LINE_BREAK, MAX_QUICK_ENTRY_LINE_LENGTH } from '../../../text/markup/text-lines.ts'
import { findMoney } from '../../../text/prices/money.ts'
import { isInRecipe } from '../../../text/recipes/splitting.ts'
import { mayBeTable } from '../../../text/table-hint.ts'
import { withVocabulary } from '../../../text/words/vocabulary.ts'

export interface EntryTextDeps {
  itemService: ItemService
  shopService: Pick<ShopService, 'findKnownNames'>
}

/** Matches what is money only in some currencies: `5p`, `12 500 $`. */
const LOCAL_MONEY = /\dp\b|\d\s\d{3}/

const mayHavePrice = (text: string): boolean =>
  LOCAL_MONEY.test(text) ||
  findMoney(text.slice(0, MAX_QUICK_ENTRY_LINE_LENGTH).replace(/\s+/g, ' '), '', true).length > 0

/** Loads the known shops, and the list's aisles and currency, each only if it can change how this text is read. */
export async function loadParseOptions(request: FastifyRequest, deps: EntryTextDeps, text: string) {
  const hasLines = LINE_BREAK.test(text.trim())
  const isPasted = hasLines || mayBeTable(text)
  const language = getInputLanguage(request)
  const needsShops = isPasted || mayNameKnownShop(text, language)
  const needsCurrency = isPasted ? /\d/.test(text) : withVocabulary(language, () => mayHavePrice(text.trim()))
  const currency = needsCurrency ? await deps.itemService.getCurrency(request.db, request.list) : ''
  return {
    shops: needsShops ? await loadKnownShops(deps, request.db, request.list) : [],
    aisleNames: hasLines ? await deps.itemService.getAisleNames(request.db, request.list) : undefined,
    expectedCurrency: currency || getRequestCurrency(request),
    hasCurrency: currency !== '',
    language
  }
}

/** Parses text that was typed or pasted for the request's list. */
export async function parseEntryText(
  request: FastifyRequest,
  deps: EntryTextDeps,
  text: string,
  hasTitle = false
): Promise<QuickEntryParseResult> {
  const parsed = parsePastedText(text, { ...(await loadParseOptions(request, deps, text)), hasTitle })
  if (!parsed.ok) return parsed
  const doubtful = parsed.entries.filter(isPriceForEachDoubtful)
  return dropSettledPriceDoubts(parsed, await deps.itemService.findPriceBases(request.db, request.list, doubtful))
}

/** Converts parsed quick-entry lines to new items, each with the text that it came from. */
export const quickEntryToNewItems = ({ entries, texts, recipes }: QuickEntryParseResult & { ok: true }): NewItem[] =>
  entries.map((entry, index) => {
    const recipe = recipes?.find(range => isInRecipe(entry, range))
    return {
      ...toNewItem(entry),
      written: texts[index] ?? '',
      ...(recipe && toIngredientFields(recipe.title, false))
    }
  })

/** Returns the first error of a quick-entry text as a field error, with the line number where that helps. */
export function quickEntryErrorsToFieldError(errors: readonly QuickEntryLineError[], t: TranslateFunction): FieldError {
  const [{ line, error } = { line: 1, error: { key: 'field.required' as const } }] = errors
  if (errors.length === 1 && line === 1) return error
  return { key: 'quick.inLine', params: { line, problem: t(error.key, 'params' in error ? error.params : undefined) } }
}
