import { type AnyForm, type RawForm, rawValue } from '../../shared/form-schema.ts'

/** The name of the "This is a shared computer" checkbox, and of the equivalent query parameter. */
const SHARED_FIELD = 'shared'

export const isSharedComputerChecked = (fields: RawForm): boolean => rawValue(fields, SHARED_FIELD) !== ''

/** Adds the shared-computer checkbox to a form definition, so that the resend page preserves it after an outage. */
export const withSharedComputerField = (form: AnyForm): AnyForm => ({ ...form, hidden: [...form.hidden, SHARED_FIELD] })
