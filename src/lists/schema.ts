import Type from 'typebox'
import { MAX_LIST_NAME_LENGTH } from '../model/limits.ts'
import { defineForm, textField } from '../shared/form-schema.ts'
import { parseNumericId } from './ids.ts'

/** The form for naming a list. `template` identifies which of its two buttons was pressed. */
export const listNameForm = defineForm(
  Type.Object({ name: textField({ label: 'label.listName', maxLength: MAX_LIST_NAME_LENGTH }) }),
  {
    hidden: ['operation', 'template']
  }
)

/** The form behind a list's action buttons, which has only hidden fields. */
export const listActionForm = defineForm(Type.Object({}), {
  hidden: ['operation', 'template', 'aisles', 'currency', 'from', 'to', 'do']
})

/** Parses a list id from a form: `first` or a number. Returns undefined for anything else. */
export const parseListIdField = (raw: unknown): 'first' | number | undefined =>
  raw === 'first' ? raw : parseNumericId(raw)
