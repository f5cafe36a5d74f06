import { parseId } from '../../../lists/ids.ts'
import { itemFieldsForm, quickEntryForm } from '../../../lists/items/schema.ts'
import { badRequestError } from '../../../shared/errors.ts'
import { type RawForm, rawValue } from '../../../shared/form-schema.ts'
import { isFarLongerThan, MAX_TEXT_LENGTH } from '../../../shared/text.ts'

/** Which part of a list a page shows. */
export interface ListFilter {
  /** Counted from 1. A number that is too high shows the last page. */
  page: number
  /** Only what is bought there; undefined: in any shop. */
  shop: string | undefined
}

/** Reads `?loja=Lidl` as that shop alone, and `?loja=` as what may be bought anywhere. Forms have the same as hidden fields. */
export function parseListFilter(fields: unknown): ListFilter {
  const { pagina, loja } = fields as RawForm
  // No shop has such a long name, and comparing it would be slow.
  if (typeof loja === 'string' && isFarLongerThan(loja, MAX_TEXT_LENGTH)) throw badRequestError('bad_field')
  return { page: parseId(pagina) ?? 1, shop: typeof loja === 'string' ? loja : undefined }
}

interface ListLocation {
  base: string
}

/** The address of the list's page with this filter. */
export function buildListUrl({ base }: ListLocation, { page, shop }: ListFilter): string {
  const query = new URLSearchParams()
  if (shop !== undefined) query.set('loja', shop)
  if (page !== 1) query.set('pagina', String(page))
  return query.size === 0 ? `${base}/` : `${base}/?${query}`
}

const DRAFT_FIELD_NAMES = Object.values({ ...quickEntryForm.fields, ...itemFieldsForm.fields }).map(({ name }) => name)
/** Balancers refuse longer URLs. */
const MAX_URL_LENGTH = 3900

/** The filter of a page whose rows are sent, and what was typed above them, as hidden fields for the next form. */
export const getCarriedInputs = (fields: RawForm): { name: string; value: string }[] =>
  ['loja', 'pagina', ...DRAFT_FIELD_NAMES]
    .filter(name => (name === 'loja' ? typeof fields[name] === 'string' : rawValue(fields, name) !== ''))
    .map(name => ({ name, value: rawValue(fields, name) }))

/** The address of the page on which a button was pressed, with what was typed there and not sent. */
export function buildReturnUrl(list: ListLocation, fields: RawForm): string {
  const url = buildListUrl(list, parseListFilter(fields))
  if ([quickEntryForm.fields.entry, itemFieldsForm.fields.type].every(({ name }) => rawValue(fields, name) === ''))
    return url
  const draft = new URLSearchParams()
  for (const name of DRAFT_FIELD_NAMES) if (rawValue(fields, name) !== '') draft.set(name, rawValue(fields, name))
  const urlWithDraft = `${url}${url.includes('?') ? '&' : '?'}${draft}`
  return urlWithDraft.length <= MAX_URL_LENGTH ? urlWithDraft : url
}
