import Type, { type Static } from 'typebox'
import { createFieldErrorResult, type FieldValidationResult } from '../shared/field-error.ts'
import {
  combineFieldResults,
  customTextField,
  defineForm,
  type FormValidationResult,
  type RawFormValues,
  rawValue,
  secretTextField,
  textField
} from '../shared/form-schema.ts'
import {
  cleanEmailAddress,
  isValidEmailLookupKeyLength,
  MAX_EMAIL_LENGTH,
  toEmailLookupKey
} from '../shared/normalize-email.ts'
import {
  countCodePoints,
  hasControlCharacters,
  hasMoreCodePointsThan,
  hasVisibleCharacters,
  isTextTooLongToClean
} from '../shared/text.ts'
import {
  findPasswordWeakness,
  MAX_PASSWORD_LENGTH,
  MIN_PASSWORD_LENGTH,
  type OwnerNameAndEmail
} from './passwords/policy.ts'

const email = customTextField({ label: 'label.email', maxLength: MAX_EMAIL_LENGTH })
const password = secretTextField({ label: 'label.password' })
const newPasswordLimits = { minLength: MIN_PASSWORD_LENGTH, maxLength: MAX_PASSWORD_LENGTH }

const signupSchema = Type.Object({
  name: textField({ label: 'label.name' }),
  email,
  password: secretTextField({ label: 'label.password', ...newPasswordLimits })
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
  validators: { email: checkEmail, password: validateCurrentPasswordField }
})
export type LoginInput = Static<typeof loginSchema>

/** A form whose only field is the current password. */
export const currentPasswordForm = defineForm(
  Type.Object({ current: secretTextField({ field: 'password', label: 'label.confirmPassword' }) }),
  { validators: { current: validateCurrentPasswordField } }
)

const identitySchema = Type.Object({
  name: textField({ label: 'label.name' }),
  email,
  current: secretTextField({ field: 'password', label: 'label.confirmPassword' })
})

/**
 * The form for changing the name and e-mail address. The `was_…` fields hold the values that the page showed, so that
 * only edited fields change.
 */
export const nameAndEmailForm = defineForm(identitySchema, {
  hidden: ['was_name', 'was_email', 'ask', 'sure'],
  validators: { email: checkAndCleanEmail, current: validateCurrentPasswordField }
})

/**
 * Validates a name and an e-mail address from an external source by the same rules as the form. An invalid name falls
 * back to the local part of the address. Returns undefined without a valid address.
 */
export function toValidNameAndEmail(
  name: string | undefined,
  email: string | undefined
): OwnerNameAndEmail | undefined {
  for (const candidate of [name, email?.split('@')[0]]) {
    const checked = nameAndEmailForm.check({ name: candidate, email, password: '-' })
    if (checked.ok) return { name: checked.value.name, email: checked.value.email }
  }
  return undefined
}

/**
 * A valid name and e-mail address that replace unchanged fields during validation, because the stored values may come
 * from another application and need not be valid here.
 */
const PLACEHOLDER_IDENTITY = { name: '-', email: 'a@b' }

/** Validates the name and e-mail form, and returns only the fields that were changed. */
export function validateNameAndEmailChange(
  form: RawFormValues,
  existing: OwnerNameAndEmail
): FormValidationResult<{ current: string; change: Partial<OwnerNameAndEmail> }, string> {
  const isUnchanged = (name: 'name' | 'email') => rawValue(form, name) === (form[`was_${name}`] ?? existing[name])
  const checked = nameAndEmailForm.check({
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

/**
 * The new password and its repetition. They are validated separately below, because the rules depend on the account.
 */
const newPasswordFields = {
  next: secretTextField({ field: 'new_password', label: 'label.newPassword', ...newPasswordLimits }),
  again: secretTextField({ field: 'new_password_again', label: 'label.repeatPassword' })
}
export const changePasswordForm = defineForm(
  Type.Object({ current: secretTextField({ field: 'password', label: 'label.currentPassword' }), ...newPasswordFields })
)
/** The form that sets a password without the current one, for a user who has authenticated in another way. */
export const newPasswordForm = defineForm(Type.Object(newPasswordFields))

/** The form that requests a password reset link. */
export const forgotPasswordForm = defineForm(Type.Object({ email }), { validators: { email: checkEmail } })

export interface PasswordChangeInput {
  current: string
  next: string
}

export function validatePasswordChangeForm(
  form: RawFormValues,
  owner: OwnerNameAndEmail
): FormValidationResult<PasswordChangeInput, 'password' | 'new_password' | 'new_password_again'> {
  const current = validateCurrentPasswordField(form.password)
  const fields = checkRepeatedPassword(form, owner)
  return combineFieldResults({ password: current, ...fields }, () => ({
    current: current.value ?? '',
    next: fields.new_password.value ?? ''
  }))
}

export function validateNewPasswordForm(
  form: RawFormValues,
  owner: OwnerNameAndEmail
): FormValidationResult<string, 'new_password' | 'new_password_again'> {
  const fields = checkRepeatedPassword(form, owner)
  return combineFieldResults(fields, () => fields.new_password.value ?? '')
}

function checkRepeatedPassword(form: RawFormValues, owner: OwnerNameAndEmail) {
  const chosen = checkNewPassword(form.new_password, owner)
  const repeated: FieldValidationResult<string> =
    chosen.value !== undefined && !isSameText(form.new_password_again, chosen.value)
      ? { error: { key: 'field.passwordMismatch' } }
      : { value: chosen.value ?? '' }
  return { new_password: chosen, new_password_again: repeated }
}

const isSameText = (raw: unknown, text: string): boolean =>
  typeof raw === 'string' && !isTextTooLongToClean(raw, MAX_PASSWORD_LENGTH) && raw.normalize('NFC') === text

/**
 * Validates an e-mail address and returns it as entered. Invisible characters and surrounding spaces come from pasting,
 * and are tolerated.
 */
function checkEmail(raw: unknown): FieldValidationResult<string> {
  if (Array.isArray(raw)) return createFieldErrorResult('field.repeated')
  if (typeof raw !== 'string' || !hasVisibleCharacters(raw)) return createFieldErrorResult('field.required')
  const email = cleanEmailAddress(raw)
  if (hasMoreCodePointsThan(email, MAX_EMAIL_LENGTH) || !isValidEmailLookupKeyLength(toEmailLookupKey(raw)))
    return createFieldErrorResult('field.tooLong', { max: MAX_EMAIL_LENGTH })
  return !hasControlCharacters(email) && /^[^\s@]+@[^\s@]+$/u.test(email)
    ? { value: raw }
    : createFieldErrorResult('field.email')
}

/** Validates an e-mail address and returns it in its stored form. */
function checkAndCleanEmail(raw: unknown): FieldValidationResult<string> {
  const checked = checkEmail(raw)
  return checked.error ? checked : { value: cleanEmailAddress(checked.value) }
}

/** Joiners and variation selectors that keyboards do produce: in emoji, and in scripts that need them. */
const ALLOWED_JOINERS = /(?<=[\p{Emoji}\p{M}\u200d]|(?!\p{Script=Latin})\p{L})(?:\u200c|\u200d|\ufe0e|\ufe0f)/gu
const FORBIDDEN_CHARACTERS = /[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029\p{Default_Ignorable_Code_Point}]/u

function checkNewPassword(raw: unknown, owner: OwnerNameAndEmail): FieldValidationResult<string> {
  if (Array.isArray(raw)) return createFieldErrorResult('field.repeated')
  if (typeof raw !== 'string' || raw === '') return createFieldErrorResult('field.required')
  if (isTextTooLongToClean(raw, MAX_PASSWORD_LENGTH))
    return createFieldErrorResult('field.passwordLong', { max: MAX_PASSWORD_LENGTH })
  if (FORBIDDEN_CHARACTERS.test(raw.replace(ALLOWED_JOINERS, '')))
    return createFieldErrorResult('field.controlCharacters')
  const password = raw.normalize('NFC')
  if (countCodePoints(password) < MIN_PASSWORD_LENGTH)
    return createFieldErrorResult('field.passwordShort', { min: MIN_PASSWORD_LENGTH })
  if (hasMoreCodePointsThan(password, MAX_PASSWORD_LENGTH))
    return createFieldErrorResult('field.passwordLong', { max: MAX_PASSWORD_LENGTH })
  const weakness = findPasswordWeakness(password, owner)
  return weakness ? createFieldErrorResult(weakness) : { value: password }
}

/** Returns the start of another field, to compare a password with. That field is validated separately. */
const toBoundedText = (raw: unknown): string => (typeof raw === 'string' ? raw.slice(0, MAX_EMAIL_LENGTH) : '')

/** Validates a password that will be verified rather than set. Rejects only input that is not worth hashing. */
export function validateCurrentPasswordField(raw: unknown): FieldValidationResult<string> {
  if (Array.isArray(raw)) return createFieldErrorResult('field.repeated')
  if (typeof raw !== 'string' || raw === '') return createFieldErrorResult('field.required')
  return isTextTooLongToClean(raw, MAX_PASSWORD_LENGTH) ||
    hasMoreCodePointsThan(raw.normalize('NFC'), MAX_PASSWORD_LENGTH)
    ? createFieldErrorResult('field.passwordLong', { max: MAX_PASSWORD_LENGTH })
    : { value: raw }
}
