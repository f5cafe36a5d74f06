import { detectEmailTypo, type EmailTypo } from '../../accounts/email-typos.ts'
import { type FieldErrors, type RawForm, rawValue } from '../../shared/form-schema.ts'

/** A form with the email that was chosen, where there was a question: the button of each answer has one. */
export function withConfirmedEmail(form: RawForm): RawForm {
  const email = rawValue(form, 'sure')
  return email === '' ? form : { ...form, email }
}

/** Programs, and pages of earlier releases, do not send `ask`: nobody there could answer. */
export const findEmailTypoToConfirm = (form: RawForm, email: string): EmailTypo | undefined =>
  rawValue(form, 'ask') === '' ? undefined : detectEmailTypo(email)

export const toEmailTypoErrors = ({ email, suggestion }: EmailTypo): FieldErrors => ({
  email:
    suggestion === undefined
      ? { key: 'email.incomplete', params: { email } }
      : { key: 'email.meant', params: { email: suggestion } }
})
