import { doubtOf, type EmailDoubt } from '../../accounts/email-typos.ts'
import { type FieldErrors, type RawForm, typed } from '../../shared/form-schema.ts'

/** A form with the email that was chosen, where there was a question: the button of each answer has one. */
export function answered(raw: RawForm): RawForm {
  const email = typed(raw, 'sure')
  return email === '' ? raw : { ...raw, email }
}

/** Programs, and pages of earlier releases, do not send `ask`: nobody there could answer. */
export const questionOf = (raw: RawForm, email: string): EmailDoubt | undefined =>
  typed(raw, 'ask') === '' ? undefined : doubtOf(email)

export const askAbout = ({ email, meant }: EmailDoubt): FieldErrors => ({
  email:
    meant === undefined
      ? { key: 'email.incomplete', params: { email } }
      : { key: 'email.meant', params: { email: meant } }
})
