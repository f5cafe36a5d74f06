import { type AnyFormDefinition, type RawFormValues, rawValue } from '../../shared/form-schema.ts'

/** The name of the "This is a shared computer" checkbox, and of the equivalent query parameter. */
const SHARED_FIELD = 'shared'

export const isSharedComputerBoxChecked = (fields: RawFormValues): boolean => rawValue(fields, SHARED_FIELD) !== ''

/** Adds the shared-computer checkbox to a form definition, so that the resend page preserves it after an outage. */
export const withSharedComputerField = (form: AnyFormDefinition): AnyFormDefinition => ({
  ...form,
  hidden: [...form.hidden, SHARED_FIELD]
})
