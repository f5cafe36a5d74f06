import Type from 'typebox'
import type { DecimalSeparator } from '../../formats/types.ts'
import { isNonEmptyUpload } from '../../http/request/uploads.ts'
import { formIdempotencyKey } from '../../http/response/form-actions.ts'
import { computeImportTextDigest, type ImportRequest } from '../../lists/import-export/replay.ts'
import { customTextField, defineForm, type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { parseJsonArray } from '../../shared/json.ts'
import { stripInvisible } from '../../shared/text.ts'
import { SHEET_NOTES_FIELD } from './carried-sheet-notes.ts'
import { PACKED_TEXT_FIELD } from './carried-text.ts'

export const IMPORT_PATH = '/listas/importar'
export const FILE_FIELD = 'file'
export const importForm = defineForm(
  Type.Object({ text: customTextField({ label: 'import.text', multiline: true }) }),
  {
    hidden: [
      'operation',
      'do',
      'name',
      'decimal',
      'to',
      'columns',
      'shops',
      'previewed',
      PACKED_TEXT_FIELD,
      SHEET_NOTES_FIELD
    ]
  }
)
export const TEXT_FIELD = importForm.fields.text.name

/** Identifies a confirmed import by its fields as they were sent. */
export function toImportRequest(fields: RawFormValues): ImportRequest {
  const upload = fields[FILE_FIELD]
  const file = isNonEmptyUpload(upload) ? upload : undefined
  const to = rawValue(fields, 'to')
  const parameters = ['name', 'decimal', 'columns', PACKED_TEXT_FIELD].map(name => rawValue(fields, name))
  return {
    key: to === '' ? formIdempotencyKey(fields, 'import') : formIdempotencyKey(fields, 'import into', to),
    textDigest: computeImportTextDigest(
      file?.bytes ?? rawValue(fields, TEXT_FIELD),
      to,
      file?.name ?? '',
      ...parameters,
      ...getNewShops(fields)
    )
  }
}

/** Derives a list name from a file name. */
export const fileNameToListName = (file = ''): string =>
  stripInvisible(file)
    .replace(/^.*[\\/]/, '')
    .replace(/\.\w{1,8}$/, '')
    .replaceAll('_', ' ')
    .trim()

/** Returns the decimal separator that the user has chosen, with this request's button or before. */
export function getChosenDecimal(fields: RawFormValues): DecimalSeparator | undefined {
  const separators = ['point', 'comma'] as const
  const carried = separators.find(separator => separator === fields.decimal)
  // The button of release 1.4 asks for the separator that `decimal` does not name.
  if (carried && fields.do === 'other') return separators.find(separator => separator !== carried)
  return separators.find(separator => separator === fields.do) ?? carried
}

/** Precedes the heading in the value of a *Make it a shop* button. */
export const SHOP_BUTTON_PREFIX = 'shop:'
const MAX_SHOPS_FIELD_LENGTH = 50_000

/** Returns the headings that the user has made shops, with this request's button or before. */
export function getNewShops(fields: RawFormValues): string[] {
  const pressed = rawValue(fields, 'do')
  const carried = parseJsonArray(rawValue(fields, 'shops').slice(0, MAX_SHOPS_FIELD_LENGTH))
  const shops = carried.filter(shop => typeof shop === 'string')
  return pressed.startsWith(SHOP_BUTTON_PREFIX) ? [...shops, pressed.slice(SHOP_BUTTON_PREFIX.length)] : shops
}
