import { type AnyForm, type RawForm, rawValue } from '../../shared/form-schema.ts'

/** The name of the checkbox "This is a shared computer", and of the query parameter that stands for it. */
const SHARED_FIELD = 'shared'

export const isSharedComputerChecked = (fields: RawForm): boolean => rawValue(fields, SHARED_FIELD) !== ''

/** Adds the checkbox to a form's definition, so that the page for resending the form after an outage keeps it. */
export const withSharedComputerField = (form: AnyForm): AnyForm => ({ ...form, hidden: [...form.hidden, SHARED_FIELD] })
