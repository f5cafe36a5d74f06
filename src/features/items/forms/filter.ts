import { parseNumericId } from '../../../lists/ids.ts'
import { itemFieldsForm, quickEntryForm } from '../../../model/items/schema.ts'
import { badRequestError } from '../../../shared/errors.ts'
import { type RawFormValues, rawValue } from '../../../shared/form-schema.ts'
import { isTextTooLongToClean, MAX_TEXT_FIELD_LENGTH } from '../../../shared/text.ts'

/** Selects the part of a list that is shown: a page number and, optionally, one shop. */
export interface PageAndShopFilter {
  /** The page number, counted from 1. A number that is too high shows the last page. */
  page: number
  /** Shows only this shop's items; undefined shows all shops. */
  shop: string | undefined
}

/**
 * Parses the page and shop filter from a query string or a form's hidden fields. `?loja=Lidl` selects that shop, and
 * `?loja=` the items without a shop. A form's `vista` takes precedence.
 */
export function parsePageAndShopFilter(fields: unknown): PageAndShopFilter {
  const values = fields as RawFormValues
  const shop = values.vista ?? values.loja
  // No shop has such a long name, and comparing it would be slow.
  if (typeof shop === 'string' && isTextTooLongToClean(shop, MAX_TEXT_FIELD_LENGTH)) throw badRequestError('bad_field')
  return { page: parseNumericId(values.pagina) ?? 1, shop: typeof shop === 'string' ? shop : undefined }
}

/**
 * Returns the shop in whose view an addition was entered, from `vista`. Without that field, `loja` becomes the shop of the
 * added items. Servers up to release 1.2 know only `loja`, so forms that do nothing but add send it empty.
 */
export const parseViewedShop = (fields: RawFormValues): string | undefined =>
  fields.vista === undefined ? undefined : parsePageAndShopFilter(fields).shop

interface ListLocation {
  base: string
}

/** Builds the URL of a list's page with this filter. */
export function buildFilteredListUrl({ base }: ListLocation, { page, shop }: PageAndShopFilter): string {
  const query = new URLSearchParams()
  if (shop !== undefined) query.set('loja', shop)
  if (page !== 1) query.set('pagina', String(page))
  return query.size === 0 ? `${base}/` : `${base}/?${query}`
}

const DRAFT_FIELD_NAMES = Object.values({ ...quickEntryForm.fields, ...itemFieldsForm.fields }).map(({ name }) => name)
/** The maximum length of a list URL that carries unsent text. Load balancers reject longer URLs. */
const MAX_URL_LENGTH = 3900

/**
 * Returns a submitted list page's filter and the unsent text of its add-item forms, as hidden inputs for the next form.
 */
export const getFilterAndDraftInputs = (fields: RawFormValues): { name: string; value: string }[] =>
  ['loja', 'pagina', ...DRAFT_FIELD_NAMES]
    .filter(name => (name === 'loja' ? typeof fields[name] === 'string' : rawValue(fields, name) !== ''))
    .map(name => ({ name, value: (name === 'loja' && rawValue(fields, 'vista')) || rawValue(fields, name) }))

/**
 * Builds the URL of the list page on which a button was pressed, with the text that was typed there but not yet added.
 */
export function buildListUrlWithDraft(list: ListLocation, fields: RawFormValues): string {
  const url = buildFilteredListUrl(list, parsePageAndShopFilter(fields))
  if ([quickEntryForm.fields.entry, itemFieldsForm.fields.name].every(({ name }) => rawValue(fields, name) === ''))
    return url
  const draft = new URLSearchParams()
  for (const name of DRAFT_FIELD_NAMES) if (rawValue(fields, name) !== '') draft.set(name, rawValue(fields, name))
  const urlWithDraft = `${url}${url.includes('?') ? '&' : '?'}${draft}`
  return urlWithDraft.length <= MAX_URL_LENGTH ? urlWithDraft : url
}
