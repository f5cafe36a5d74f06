import { parseId } from '../../../lists/ids.ts'
import { entryForm, quickForm } from '../../../lists/items/schema.ts'
import { badRequest } from '../../../shared/errors.ts'
import { type RawForm, typed } from '../../../shared/form-schema.ts'
import { isFarLonger, MAX_TEXT } from '../../../shared/text.ts'

/** Which part of a list a page shows. */
export interface Filter {
  /** Counted from 1. A number that is too high shows the last page. */
  page: number
  /** Only what is bought there; undefined: in any shop. */
  shop: string | undefined
}

/** Reads `?loja=Lidl` as that shop alone, and `?loja=` as what may be bought anywhere. Forms have the same as hidden fields. */
export function filterIn(fields: unknown): Filter {
  const { pagina, loja } = fields as RawForm
  // No shop has such a long name, and comparing it would be slow.
  if (typeof loja === 'string' && isFarLonger(loja, MAX_TEXT)) throw badRequest('bad_field')
  return { page: parseId(pagina) ?? 1, shop: typeof loja === 'string' ? loja : undefined }
}

interface ListPages {
  base: string
}

/** The address of the list's page with this filter. */
export function addressOf({ base }: ListPages, { page, shop }: Filter): string {
  const query = new URLSearchParams()
  if (shop !== undefined) query.set('loja', shop)
  if (page !== 1) query.set('pagina', String(page))
  return query.size === 0 ? `${base}/` : `${base}/?${query}`
}

const TYPED = Object.values({ ...quickForm.fields, ...entryForm.fields }).map(({ name }) => name)
/** Balancers refuse longer URLs. */
const MAX_URL = 3900

/** The filter of a page whose rows are sent, and what was typed above them, as hidden fields for the next form. */
export const carried = (fields: RawForm): { name: string; value: string }[] =>
  ['loja', 'pagina', ...TYPED]
    .filter(name => (name === 'loja' ? typeof fields[name] === 'string' : typed(fields, name) !== ''))
    .map(name => ({ name, value: typed(fields, name) }))

/** The address of the page on which a button was pressed, with what was typed there and not sent. */
export function backTo(list: ListPages, fields: RawForm): string {
  const address = addressOf(list, filterIn(fields))
  if ([quickForm.fields.entry, entryForm.fields.type].every(({ name }) => typed(fields, name) === '')) return address
  const written = new URLSearchParams()
  for (const name of TYPED) if (typed(fields, name) !== '') written.set(name, typed(fields, name))
  const whole = `${address}${address.includes('?') ? '&' : '?'}${written}`
  return whole.length <= MAX_URL ? whole : address
}
