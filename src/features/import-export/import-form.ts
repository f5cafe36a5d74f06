import Type from 'typebox'
import type { DecimalSeparator } from '../../formats/types.ts'
import { isNonEmptyUpload } from '../../http/request/uploads.ts'
import { formIdempotencyKey } from '../../http/response/form-actions.ts'
import { computeImportTextDigest, type ImportRequest } from '../../lists/import-export/replay.ts'
import { customTextField, defineForm, type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { stripInvisible } from '../../shared/text.ts'
import { SHEET_NOTES_FIELD } from './carried-sheet-notes.ts'
import { PACKED_TEXT_FIELD } from './carried-text.ts'

export const IMPORT_PATH = '/listas/importar'
export const FILE_FIELD = 'file'
export const importForm = defineForm(
  Type.Object({ text: customTextField({ label: 'import.text', multiline: true }) }),
  {
    hidden: ['operation', 'do', 'name', 'decimal', 'to', 'columns', PACKED_TEXT_FIELD, SHEET_NOTES_FIELD]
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
      ...parameters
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

/** Returns the decimal separator that the preview used, or the other one if its button was pressed. */
export function getDecimalOption(fields: RawFormValues): { decimal?: DecimalSeparator } {
  const { decimal } = fields
  if (decimal !== 'point' && decimal !== 'comma') return {}
  return { decimal: rawValue(fields, 'do') !== 'other' ? decimal : decimal === 'comma' ? 'point' : 'comma' }
}
