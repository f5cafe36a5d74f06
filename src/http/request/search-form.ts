import Type from 'typebox'
import { formOf, optionalLine, type RawForm, typed } from '../../shared/form-schema.ts'
import { MAX_TEXT } from '../../shared/text.ts'

/** The field that looks for something: on lists, or among what is bought. */
export const searchForm = formOf(Type.Object({ q: optionalLine({ label: 'search.label' }) }))

/** The search text, cut to `MAX_TEXT` characters. */
export const queryOf = (raw: RawForm): string => [...typed(raw, searchForm.fields.q.name)].slice(0, MAX_TEXT).join('')
