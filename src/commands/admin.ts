import { closeAccount, purgeAccountWithRetry } from '../accounts/data/purge.ts'
import { findAccountByEmail } from '../accounts/find-account.ts'
import { createLoginThrottle } from '../accounts/login/throttle.ts'
import { createPasswordHasher } from '../accounts/passwords/hashing.ts'
import { signupForm } from '../accounts/schema.ts'
import { createAccountService } from '../accounts/service.ts'
import {
  isTokenScope,
  MAX_TOKEN_LIFETIME_DAYS,
  parseTokenLifetimeDays,
  TOKEN_SCOPES
} from '../accounts/tokens/schema.ts'
import { createTokenService, MAX_TOKENS_PER_ACCOUNT, revokeAccountApiTokens } from '../accounts/tokens/service.ts'
import type { Config } from '../config/config.ts'
import { getTranslatorForLanguage } from '../i18n/index.ts'
import type { Store } from '../open-store.ts'
import { CliError } from '../shared/errors.ts'
import type { FieldErrors } from '../shared/form-schema.ts'
import {
  hasControlCharacters,
  hasMoreCodePointsThan,
  hasVisibleCharacters,
  MAX_TEXT_FIELD_LENGTH
} from '../shared/text.ts'
import { describeAccountDeletion, describeAccounts } from './account-reports.ts'
import { print, warn, withCompatibleSchema } from './context.ts'
import { requireConfirmation } from './prompts.ts'

export async function handleCreateUserCommand(email: string, name: string, password: string): Promise<void> {
  // Validated first, so that invalid input leaves no new database behind.
  const value = validateAccountFields({ name, email, password })
  await withCompatibleSchema(async (store, config) => {
    const created = await buildAccountService(store, config).create(store.createSession(), value)
    if (!created) throw new CliError(`there is an account with the e-mail ${value.email} already`)
    print(`created account ${created.account.id}`)
  }, 'create')
}

export const handleSetPasswordCommand = (email: string, password: string, { keepTokens }: { keepTokens?: boolean }) =>
  withCompatibleSchema(async (store, config) => {
    const value = validateAccountFields({ name: 'unchanged', email, password })
    const result = await buildAccountService(store, config).setPassword(store.createSession(), email, value.password, {
      tokens: keepTokens
    })
    switch (result.status) {
      case 'unknownAccount':
        throw new CliError(`there is no account with the e-mail ${value.email}`)
      case 'weakPassword':
        throw toCliError({ password: result.error })
      case 'set':
        print('the password is set, and the sessions of that account have ended')
        if (result.revoked.tokens > 0)
          print(`revoked ${result.revoked.tokens} API token(s): task apps and other programs need new ones`)
    }
  })

/** Creates a password reset link. Prints nothing else on standard output, so that scripts can capture it. */
export const printPasswordResetLink = (email: string) =>
  withCompatibleSchema(async (store, config) => {
    const token = await buildAccountService(store, config).createResetToken(store.createSession(), email)
    if (token === undefined) throw new CliError(`there is no account with the e-mail ${email}`)
    const { publicUrl } = config
    if (publicUrl === undefined) warn('PUBLIC_URL is not set: prefix this path with the URL of the site')
    print(`${publicUrl ?? ''}/recuperar/${token}`)
  })

export const printAccounts = () =>
  withCompatibleSchema(async store => {
    for (const line of await describeAccounts(store, process.stdout.isTTY)) print(line)
  }, 'read')

export const handleDeleteUserCommand = (email: string, { yes = false }: { yes?: boolean }) =>
  withCompatibleSchema(async store => {
    const account = await getAccount(store, email)
    for (const line of await describeAccountDeletion(store, account)) print(line)
    if (!yes) await requireConfirmation('Delete this account? This cannot be undone.')
    await closeAccount(store, store.createSession(), account.id)
    await purgeAccountWithRetry(store, account.id).catch(error => {
      warn('the account is closed, and a running server will delete the rest of its data')
      throw error
    })
    print(`deleted account ${account.id}`)
  })

/** Creates an API token for an account. Prints nothing but the token, so that scripts can capture it. */
export const handleCreateTokenCommand = (
  email: string,
  { scope, name, days }: { scope: string; name: string; days: string }
) =>
  withCompatibleSchema(async store => {
    const validDays = parseTokenLifetimeDays(days)
    const problems = [
      ...(isTokenScope(scope) ? [] : [`--scope: expects ${TOKEN_SCOPES.join(' or ')}`]),
      ...(validDays === undefined
        ? [`--days: expects a whole number from 0 (never expires) to ${MAX_TOKEN_LIFETIME_DAYS}`]
        : []),
      ...(hasVisibleCharacters(name) &&
      !hasControlCharacters(name) &&
      !hasMoreCodePointsThan(name, MAX_TEXT_FIELD_LENGTH)
        ? []
        : [`--name: expects 1 to ${MAX_TEXT_FIELD_LENGTH} characters`])
    ]
    if (problems.length > 0 || !isTokenScope(scope) || validDays === undefined)
      throw new CliError(problems.join('\n'), 2)
    const account = await getAccount(store, email)
    const created = await createTokenService(store).create(store.createSession(), account.id, {
      name: name.trim(),
      scope,
      days: validDays
    })
    if (created.status !== 'created')
      throw new CliError(`that account has ${MAX_TOKENS_PER_ACCOUNT} tokens: revoke some on its page`)
    print(created.token)
  })

export const handleRevokeTokensCommand = (email: string): Promise<void> =>
  withCompatibleSchema(async store => {
    const { id } = await getAccount(store, email)
    const db = store.createSession()
    print(`revoked ${await db.withRetry(() => revokeAccountApiTokens(store, db, id))} token(s)`)
  })

const buildAccountService = (store: Store, config: Config) =>
  createAccountService(store, createPasswordHasher(), createLoginThrottle(store), config)

async function getAccount(store: Store, email: string) {
  const account = await findAccountByEmail(store, store.createSession(), email)
  if (!account) throw new CliError(`there is no account with the e-mail ${email}`)
  return account
}

function validateAccountFields(form: { name: string; email: string; password: string }) {
  const result = signupForm.check(form)
  if (result.ok) return result.value
  throw toCliError(result.errors)
}

function toCliError(errors: FieldErrors): CliError {
  const t = getTranslatorForLanguage('en')
  const lines = Object.entries(errors).map(([field, error]) => (error ? `${field}: ${t(error.key, error.params)}` : ''))
  return new CliError(lines.join('\n'), 2)
}
