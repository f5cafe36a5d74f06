import { hasControlCharacters } from '../shared/text.ts'
import { type EnvReader, quoteEnvValueForError } from './env-reader.ts'

/** How users reach the site's operator. */
export interface SupportContact {
  text: string
  /** Set if the text is an e-mail address or a web page. */
  url: string | undefined
}

const MAX_CONTACT_LENGTH = 200

/** Reads SUPPORT_CONTACT. Errors go to `reader`. */
export function readSupportContact(reader: EnvReader): SupportContact | undefined {
  const text = reader.text('SUPPORT_CONTACT')
  if (text === undefined) return undefined
  if (text.length > MAX_CONTACT_LENGTH || hasControlCharacters(text)) {
    reader.fail(
      `SUPPORT_CONTACT: got ${quoteEnvValueForError(text)}, expects one line of at most ${MAX_CONTACT_LENGTH} characters`
    )
  }
  if (/^[\w.+-]+@[\w.-]+$/.test(text)) return { text, url: `mailto:${text}` }
  return { text, url: /^https?:\/\/\S+$/.test(text) ? text : undefined }
}
