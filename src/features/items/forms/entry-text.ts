import type { FastifyRequest } from 'fastify'
import type { TranslateFunction } from '../../../i18n/index.ts'
import { type NewItem, toNewItem } from '../../../lists/items/service.ts'
import {
  parseQuickEntryText,
  type QuickEntryLineError,
  type QuickEntryParseResult
} from '../../../lists/quick-entry/entries.ts'
import { POSSIBLE_SHOP_MENTION_REGEX } from '../../../lists/quick-entry/shops.ts'
import type { ShopService } from '../../../lists/shops/service.ts'
import type { FieldError } from '../../../shared/field-error.ts'

/** Parses typed lines. The account's shops are fetched only if the text may name one, as in `pão no Lidl`. */
export async function parseWithKnownShops(
  { db, list }: FastifyRequest,
  shopService: Pick<ShopService, 'findKnownNames'>,
  text: string
): Promise<QuickEntryParseResult> {
  const parsed = parseQuickEntryText(text)
  const needsShops = parsed.ok
    ? POSSIBLE_SHOP_MENTION_REGEX.test(text)
    : parsed.errors.some(({ error }) => error.key === 'quick.onlyShop')
  return needsShops ? parseQuickEntryText(text, { shops: await shopService.findKnownNames(db, list.actorId) }) : parsed
}

/** Converts parsed quick-entry lines to new items, each with the text that it came from. */
export const quickEntryToNewItems = ({ entries, texts }: QuickEntryParseResult & { ok: true }): NewItem[] =>
  entries.map((entry, index) => ({ ...toNewItem(entry), written: texts[index] ?? '' }))

/** Returns the first error of a quick-entry text as a field error, with the line number where that helps. */
export function quickEntryErrorsToFieldError(errors: readonly QuickEntryLineError[], t: TranslateFunction): FieldError {
  const [{ line, error } = { line: 1, error: { key: 'field.required' as const } }] = errors
  if (errors.length === 1 && line === 1) return error
  return { key: 'quick.inLine', params: { line, problem: t(error.key, 'params' in error ? error.params : undefined) } }
}
