import Type from 'typebox'
import { defineForm, optionalTextField, type RawForm, rawValue } from '../../shared/form-schema.ts'
import { MAX_TEXT_LENGTH } from '../../shared/text.ts'

/** The field that looks for something: on lists, or among what is bought. */
export const searchForm = defineForm(Type.Object({ q: optionalTextField({ label: 'search.label' }) }))

/** The search text, cut to `MAX_TEXT` characters. */
export const getSearchText = (form: RawForm): string =>
  [...rawValue(form, searchForm.fields.q.name)].slice(0, MAX_TEXT_LENGTH).join('')
