import Type from 'typebox'
import { defineForm, textField } from '../shared/form-schema.ts'
import { parseId } from './ids.ts'

/** The most characters in a list's name. */
export const MAX_LIST_NAME_LENGTH = 80

/** A list's name. `template`: which of two buttons was pressed. */
export const listForm = defineForm(
  Type.Object({ name: textField({ label: 'label.listName', maxLength: MAX_LIST_NAME_LENGTH }) }),
  {
    hidden: ['operation', 'template']
  }
)

/** The buttons of a list. */
export const listActionForm = defineForm(Type.Object({}), { hidden: ['operation', 'template', 'from', 'to', 'do'] })

/** A list as forms name it: `first`, or its number; undefined for anything that cannot be one. */
export const parseListIdField = (raw: unknown): 'first' | number | undefined => (raw === 'first' ? raw : parseId(raw))
