import Type from 'typebox'
import { defineForm, optionalTextField, type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'

/** The form with the search field, used to search lists and past purchases. */
export const searchForm = defineForm(Type.Object({ q: optionalTextField({ label: 'search.label' }) }))

/** Returns the search text, truncated to `MAX_TEXT_FIELD_LENGTH` characters. */
export const getSearchText = (form: RawFormValues): string =>
  [...rawValue(form, searchForm.fields.q.name)].slice(0, MAX_TEXT_FIELD_LENGTH).join('')
