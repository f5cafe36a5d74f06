import { type AnyForm, type RawForm, typed } from '../../shared/form-schema.ts'

/** The name of the checkbox "This is a shared computer", and of the query parameter that stands for it. */
const FIELD = 'shared'

export const hasSharedChoice = (fields: RawForm): boolean => typed(fields, FIELD) !== ''

/** Adds the checkbox to a form's definition, so that the page for resending the form after an outage keeps it. */
export const withSharedChoice = (form: AnyForm): AnyForm => ({ ...form, hidden: [...form.hidden, FIELD] })
