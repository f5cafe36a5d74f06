import { type EnvReader, quoteEnvValueForError, quoteUrlHidingCredentials } from './env-reader.ts'

const MAX_CONTACT_LENGTH = 200
const MAILTO_URL = /^mailto:[\w.+'%-]+@[\w-]+(\.[\w-]+)*$/
const HTTPS_URL_WITHOUT_CREDENTIALS = /^https:\/\/[^\s/@]+(\/\S*)?$/

/** Reads PUSH_CONTACT, which RFC 8292 requires to be a `mailto:` or `https:` URL. Errors go to `reader`. */
export function readPushContact(reader: EnvReader): string | undefined {
  const contact = reader.text('PUSH_CONTACT')
  if (contact === undefined) return undefined
  const isUrl = MAILTO_URL.test(contact) || (HTTPS_URL_WITHOUT_CREDENTIALS.test(contact) && URL.canParse(contact))
  if (isUrl && contact.length <= MAX_CONTACT_LENGTH) return contact
  const mayHavePassword = contact.replace(/^mailto:/, '').includes(':')
  const quoted = mayHavePassword ? quoteUrlHidingCredentials(contact) : quoteEnvValueForError(contact)
  reader.fail(
    `PUSH_CONTACT: got ${quoted}, expects a mailto: or https: URL of at most ${MAX_CONTACT_LENGTH} characters, as in mailto:ana@example.org`
  )
  return undefined
}
