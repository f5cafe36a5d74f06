import Type, { type Static } from 'typebox'
import { type FieldResult, failField } from '../shared/field-error.ts'
import {
  combineFieldResults,
  customTextField,
  defineForm,
  type RawForm,
  rawValue,
  secretField,
  textField,
  type ValidationResult
} from '../shared/form-schema.ts'
import { cleanEmailAddress, isValidLoginKeyLength, MAX_EMAIL_LENGTH, toLoginKey } from '../shared/normalize-email.ts'
import {
  countCodePoints,
  hasControlCharacters,
  hasVisibleCharacters,
  isFarLongerThan,
  isLongerThan
} from '../shared/text.ts'
import { findPasswordWeakness, type PasswordOwner } from './passwords/policy.ts'

const MIN_PASSWORD_LENGTH = 8
const MAX_PASSWORD_LENGTH = 256

const email = customTextField({ label: 'label.email', maxLength: MAX_EMAIL_LENGTH })
const password = secretField({ label: 'label.password' })
const newPasswordLimits = { minLength: MIN_PASSWORD_LENGTH, maxLength: MAX_PASSWORD_LENGTH }

const signupSchema = Type.Object({
  name: textField({ label: 'label.name' }),
  email,
  password: secretField({ label: 'label.password', ...newPasswordLimits })
})
export const signupForm = defineForm(signupSchema, {
  hidden: ['next', 'ask', 'sure'],
  validators: {
    email: checkAndCleanEmail,
    password: (raw, form) => checkNewPassword(raw, { name: toBoundedText(form.name), email: toBoundedText(form.email) })
  }
})
export type SignupInput = Static<typeof signupSchema>

const loginSchema = Type.Object({ email, password })
export const loginForm = defineForm(loginSchema, {
  hidden: ['next'],
  validators: { email: checkEmail, password: checkExistingPassword }
})
export type LoginInput = Static<typeof loginSchema>

/** A form that asks for the current password, and nothing else. */
export const passwordConfirmationForm = defineForm(
  Type.Object({ current: secretField({ field: 'password', label: 'label.confirmPassword' }) }),
  { validators: { current: checkExistingPassword } }
)

const identitySchema = Type.Object({
  name: textField({ label: 'label.name' }),
  email,
  current: secretField({ field: 'password', label: 'label.confirmPassword' })
})

/** `was_…`: what the page showed, so that nothing is changed that was not touched. */
export const identityForm = defineForm(identitySchema, {
  hidden: ['was_name', 'was_email', 'ask', 'sure'],
  validators: { email: checkAndCleanEmail, current: checkExistingPassword }
})

/**
 * What somebody is called who comes with a name and an e-mail from elsewhere, by the rules for what is typed here: without a name that
 * would do, by the e-mail. Undefined without an e-mail.
 */
export function buildIdentity(name: string | undefined, email: string | undefined): PasswordOwner | undefined {
  for (const candidate of [name, email?.split('@')[0]]) {
    const checked = identityForm.check({ name: candidate, email, password: '-' })
    if (checked.ok) return { name: checked.value.name, email: checked.value.email }
  }
  return undefined
}

/** Stands in for what was left as it was: that is not checked, as it may have come from another application. */
const PLACEHOLDER_IDENTITY = { name: '-', email: 'a@b' }

/** Checks the form of name and e-mail, and returns the fields that were changed. */
export function checkIdentityChange(
  form: RawForm,
  existing: PasswordOwner
): ValidationResult<{ current: string; change: Partial<PasswordOwner> }, string> {
  const isUnchanged = (name: 'name' | 'email') => rawValue(form, name) === (form[`was_${name}`] ?? existing[name])
  const checked = identityForm.check({
    ...form,
    ...(isUnchanged('name') && { name: PLACEHOLDER_IDENTITY.name }),
    ...(isUnchanged('email') && { email: PLACEHOLDER_IDENTITY.email })
  })
  if (!checked.ok) return checked
  const { name, email, current } = checked.value
  return {
    ok: true,
    value: { current, change: { ...(!isUnchanged('name') && { name }), ...(!isUnchanged('email') && { email }) } }
  }
}

/** A new password, twice. Checked below: what is right depends on whose password it is. */
const newPasswordFields = {
  next: secretField({ field: 'new_password', label: 'label.newPassword', ...newPasswordLimits }),
  again: secretField({ field: 'new_password_again', label: 'label.repeatPassword' })
}
export const changePasswordForm = defineForm(
  Type.Object({ current: secretField({ field: 'password', label: 'label.currentPassword' }), ...newPasswordFields })
)
/** For whoever has shown without a password whose account it is. */
export const newPasswordForm = defineForm(Type.Object(newPasswordFields))

/** Asks for a link to choose one. */
export const forgotPasswordForm = defineForm(Type.Object({ email }), { validators: { email: checkEmail } })

export interface PasswordChangeInput {
  current: string
  next: string
}

export function checkPasswordChange(
  form: RawForm,
  owner: PasswordOwner
): ValidationResult<PasswordChangeInput, 'password' | 'new_password' | 'new_password_again'> {
  const current = checkExistingPassword(form.password)
  const fields = checkRepeatedPassword(form, owner)
  return combineFieldResults({ password: current, ...fields }, () => ({
    current: current.value ?? '',
    next: fields.new_password.value ?? ''
  }))
}

export function checkNewPasswordForm(
  form: RawForm,
  owner: PasswordOwner
): ValidationResult<string, 'new_password' | 'new_password_again'> {
  const fields = checkRepeatedPassword(form, owner)
  return combineFieldResults(fields, () => fields.new_password.value ?? '')
}

function checkRepeatedPassword(form: RawForm, owner: PasswordOwner) {
  const chosen = checkNewPassword(form.new_password, owner)
  const repeated: FieldResult<string> =
    chosen.value !== undefined && !isSameText(form.new_password_again, chosen.value)
      ? { error: { key: 'field.passwordMismatch' } }
      : { value: chosen.value ?? '' }
  return { new_password: chosen, new_password_again: repeated }
}

const isSameText = (raw: unknown, text: string): boolean =>
  typeof raw === 'string' && !isFarLongerThan(raw, MAX_PASSWORD_LENGTH) && raw.normalize('NFC') === text

/** As it was typed. What cannot be seen, or stands around it, came along when it was pasted: no reason to refuse it. */
function checkEmail(raw: unknown): FieldResult<string> {
  if (Array.isArray(raw)) return failField('field.repeated')
  if (typeof raw !== 'string' || !hasVisibleCharacters(raw)) return failField('field.required')
  const email = cleanEmailAddress(raw)
  if (isLongerThan(email, MAX_EMAIL_LENGTH) || !isValidLoginKeyLength(toLoginKey(raw)))
    return failField('field.tooLong', { max: MAX_EMAIL_LENGTH })
  return !hasControlCharacters(email) && /^[^\s@]+@[^\s@]+$/u.test(email) ? { value: raw } : failField('field.email')
}

/** As it is stored. */
function checkAndCleanEmail(raw: unknown): FieldResult<string> {
  const checked = checkEmail(raw)
  return checked.error ? checked : { value: cleanEmailAddress(checked.value) }
}

/** Joiners and variation selectors that a keyboard does write: in emoji and in scripts that need them. */
const ALLOWED_JOINERS = /(?<=[\p{Emoji}\p{M}\u200d]|(?!\p{Script=Latin})\p{L})(?:\u200c|\u200d|\ufe0e|\ufe0f)/gu
const FORBIDDEN_CHARACTERS = /[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029\p{Default_Ignorable_Code_Point}]/u

function checkNewPassword(raw: unknown, owner: PasswordOwner): FieldResult<string> {
  if (Array.isArray(raw)) return failField('field.repeated')
  if (typeof raw !== 'string' || raw === '') return failField('field.required')
  if (isFarLongerThan(raw, MAX_PASSWORD_LENGTH)) return failField('field.passwordLong', { max: MAX_PASSWORD_LENGTH })
  if (FORBIDDEN_CHARACTERS.test(raw.replace(ALLOWED_JOINERS, ''))) return failField('field.controlCharacters')
  const password = raw.normalize('NFC')
  if (countCodePoints(password) < MIN_PASSWORD_LENGTH)
    return failField('field.passwordShort', { min: MIN_PASSWORD_LENGTH })
  if (isLongerThan(password, MAX_PASSWORD_LENGTH)) return failField('field.passwordLong', { max: MAX_PASSWORD_LENGTH })
  const weakness = findPasswordWeakness(password, owner)
  return weakness ? failField(weakness) : { value: password }
}

/** The start of another field, to compare a password with. That field has its own check. */
const toBoundedText = (raw: unknown): string => (typeof raw === 'string' ? raw.slice(0, MAX_EMAIL_LENGTH) : '')

/** A password to compare, not to choose: only what would waste a hash is refused. */
export function checkExistingPassword(raw: unknown): FieldResult<string> {
  if (Array.isArray(raw)) return failField('field.repeated')
  if (typeof raw !== 'string' || raw === '') return failField('field.required')
  return isFarLongerThan(raw, MAX_PASSWORD_LENGTH) || isLongerThan(raw.normalize('NFC'), MAX_PASSWORD_LENGTH)
    ? failField('field.passwordLong', { max: MAX_PASSWORD_LENGTH })
    : { value: raw }
}
