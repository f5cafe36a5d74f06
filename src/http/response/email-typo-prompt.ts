import { detectEmailTypo, type EmailTypo } from '../../shared/email-typos.ts'
import { type FieldErrors, type RawFormValues, rawValue } from '../../shared/form-schema.ts'

/**
 * Replaces the form's e-mail address with the one that the user chose at the typo prompt. Each button of the prompt
 * submits an address as `sure`.
 */
export function applyEmailTypoChoice(form: RawFormValues): RawFormValues {
  const email = rawValue(form, 'sure')
  return email === '' ? form : { ...form, email }
}

/** Detects a typo only if the form has the `ask` field. Programs omit it, and could not show the prompt. */
export const findEmailTypoToConfirm = (form: RawFormValues, email: string): EmailTypo | undefined =>
  rawValue(form, 'ask') === '' ? undefined : detectEmailTypo(email)

export const toEmailTypoErrors = ({ email, suggestion }: EmailTypo): FieldErrors => ({
  email:
    suggestion === undefined
      ? { key: 'email.incomplete', params: { email } }
      : { key: 'email.meant', params: { email: suggestion } }
})
