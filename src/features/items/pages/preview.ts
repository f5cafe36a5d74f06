import type { FastifyInstance, FastifyReply } from 'fastify'
import { parsePastedText } from '../../../formats/parsers/pasted-text.ts'
import { type ColumnSummary, summarizeImportTables } from '../../../formats/parsers/tables/summary.ts'
import { COLUMN_ROLES } from '../../../formats/types.ts'
import { getFormBody } from '../../../http/request/body-parser.ts'
import {
  type ColumnChoices,
  isLayoutDoubt,
  parseColumnChoices,
  presentColumnChooser
} from '../../../http/request/column-choices.ts'
import { getRequestTranslator } from '../../../http/request/language.ts'
import { getProductKey } from '../../../lists/product-key.ts'
import type { KeptRecipeService } from '../../../lists/recipes/service.ts'
import { quickEntryForm } from '../../../model/items/schema.ts'
import { MAX_INGREDIENTS } from '../../../model/limits.ts'
import { hasBasisChoice } from '../../../model/prices/basis.ts'
import { toDisplayedColumns } from '../../../model/row/columns.ts'
import { listShopChoices } from '../../../model/shops/shop-choices.ts'
import { notFoundError } from '../../../shared/errors.ts'
import { type AnyFormDefinition, rawValue } from '../../../shared/form-schema.ts'
import { hasMoreCodePointsThan, MAX_TEXT_FIELD_LENGTH } from '../../../shared/text.ts'
import { findParsesWithNumberInName } from '../../../text/amounts/numbered-names.ts'
import type { QuickEntryParseResult } from '../../../text/entries.ts'
import { dropSettledPriceDoubts } from '../../../text/items/price-doubts.ts'
import type { PreviewResponse } from '../../../text/preview-format.ts'
import { mayBePastedTable } from '../../../text/table-hint.ts'
import { type EntryTextDeps, loadParseOptions } from '../forms/entry-text.ts'

const previewForm: AnyFormDefinition = {
  fields: quickEntryForm.fields,
  hidden: ['columns', 'do', 'offer', 'names', 'titled']
}

/** All items of a pasted table go to the open list. */
const PASTED_COLUMN_ROLES = COLUMN_ROLES.filter(role => role !== 'list')

/** Returns the items' names, and those that they would have if a number belonged to the name. */
const getPossibleNames = (parsed: QuickEntryParseResult): string[] =>
  parsed.ok ? [...parsed.entries, ...parsed.texts.flatMap(findParsesWithNumberInName)].map(({ name }) => name) : []

async function presentTable(
  reply: FastifyReply,
  parsed: QuickEntryParseResult,
  tables: ColumnSummary[][],
  choices: ColumnChoices
): Promise<NonNullable<PreviewResponse['table']>> {
  const t = getRequestTranslator(reply.request)
  const messages = parsed.ok ? parsed.doubts.map(({ why }) => why) : parsed.errors.map(({ error }) => error)
  const columns = { ...presentColumnChooser(tables, choices), roles: PASTED_COLUMN_ROLES }
  const isOpen = !parsed.ok || parsed.doubts.some(isLayoutDoubt) || columns.choices !== ''
  return {
    parsed,
    messages: messages.map(({ key, params }) => t(key, params)),
    columns: columns.choices,
    chooserHtml: tables.length > 0 ? await reply.server.view('items/preview-columns', { t, columns, isOpen }) : ''
  }
}

/** Registers the route that completes the list page's preview of a text. It stores nothing, and responds with JSON. */
export function registerEntryPreviewRoute(
  scope: FastifyInstance,
  deps: EntryTextDeps & { keptRecipeService: KeptRecipeService }
): void {
  const { itemService, keptRecipeService } = deps
  const options = { compress: false, config: { form: previewForm, page: `${scope.prefix}/` } } as const
  scope.post('/rever', options, async (request, reply): Promise<PreviewResponse> => {
    const { db, list } = request
    const view = await itemService.findListView(db, list)
    if (!view) throw notFoundError()
    const fields = getFormBody(request)
    const text = rawValue(fields, 'entry')
    const choices = parseColumnChoices(fields)
    const parseOptions = { ...(await loadParseOptions(request, deps, text)), columns: choices.roles }
    const parsed = parsePastedText(text, { ...parseOptions, hasTitle: Boolean(fields.titled) })
    // `names` has those of the ingredients that are not in the text, one on each line.
    const others = rawValue(fields, 'names').split('\n', MAX_INGREDIENTS)
    const names = [
      ...getPossibleNames(parsed),
      ...others.filter(name => name && !hasMoreCodePointsThan(name, MAX_TEXT_FIELD_LENGTH))
    ]
    const toKey = (name: string) => getProductKey(parseOptions.language)({ name })
    const productKeys = new Set(names.map(toKey))
    const priceBases = await itemService.findPriceBases(
      db,
      list,
      parsed.ok ? parsed.entries.filter(hasBasisChoice) : []
    )
    const settled = parsed.ok ? dropSettledPriceDoubts(parsed, priceBases) : parsed
    reply.header('cache-control', 'no-store')
    return {
      shops: parseOptions.shops,
      ...(fields.offer !== undefined && {
        offeredShops: listShopChoices('', await itemService.findOfferedShops(db, list))
      }),
      listed: view.items
        .filter(({ name, doneAt }) => doneAt === null && productKeys.has(toKey(name)))
        .map(item => {
          const { id, name, thousandths, unit, shop } = item
          const { note, needs, amountFact } = toDisplayedColumns(item, parseOptions.language)
          return { id, name, thousandths, unit, shop, note, ...(needs && { needs }), ...(amountFact && { amountFact }) }
        }),
      remembered: await itemService.findRememberedNames(db, list, names),
      priceBases,
      cupboard: { version: view.list.version, choices: await keptRecipeService.readCupboard(db, list) },
      ...(mayBePastedTable(text, parseOptions.language) && {
        table: await presentTable(reply, settled, summarizeImportTables(text, parseOptions), choices)
      })
    }
  })
}
