import { hasControlCharacters } from '../shared/text.ts'
import { type EnvReader, quoteEnvValueForError } from './env-reader.ts'

export interface MailConfig {
  server: {
    host: string
    port: number
    /** True for implicit TLS. Otherwise STARTTLS is used if the server offers it. */
    secure: boolean
    login: { user: string; pass: string } | undefined
  }
  from: { name: string; address: string }
  /** The site's public URL, for the links in mails. */
  siteUrl: string
}

const SMTP_URL_EXAMPLE = 'smtps://user:password@mail.example or smtp://mail.example:25'
const MAIL_FROM_EXAMPLE = 'as in carrinho <lista@example.org>'

/** Reads SMTP_URL and MAIL_FROM; undefined disables mail. Errors go to `reader`. */
export function readMailConfig(reader: EnvReader, siteUrl: string | undefined): MailConfig | undefined {
  const url = reader.text('SMTP_URL')
  const sender = reader.text('MAIL_FROM')
  if (url === undefined && sender === undefined) return undefined
  if (url === undefined) reader.fail(`SMTP_URL: missing, expects ${SMTP_URL_EXAMPLE}, as MAIL_FROM is set`)
  if (sender === undefined)
    reader.fail(`MAIL_FROM: missing, expects the sender address, ${MAIL_FROM_EXAMPLE}, as SMTP_URL is set`)
  if (reader.text('PUBLIC_URL') === undefined) {
    reader.fail(
      'PUBLIC_URL: missing, expects the public URL of the site, as in https://lista.example, for the links in mails'
    )
  }
  const server = url === undefined ? undefined : readSmtpUrl(reader, url)
  const from = sender === undefined ? undefined : readSender(reader, sender)
  return server && from && siteUrl !== undefined ? { server, from, siteUrl } : undefined
}

/** Parses SMTP_URL. Error messages quote nothing after the scheme, because any part may belong to the password. */
function readSmtpUrl(reader: EnvReader, raw: string): MailConfig['server'] | undefined {
  const fail = (problem: string) => {
    reader.fail(`SMTP_URL: ${problem}`)
    return undefined
  }
  const [, scheme = '', rest = ''] = /^(smtps?):\/\/(.*?)\/?$/is.exec(raw) ?? []
  if (scheme === '') return fail(`begins with neither smtp:// nor smtps://, expects ${SMTP_URL_EXAMPLE}`)
  // URL would silently cut a password at one of these characters.
  if (/[/?#\\\s]/.test(rest)) {
    return fail('has a /, ?, #, \\ or space after its scheme, expects special characters as %XX (/ is %2F, # is %23)')
  }
  // URL validates the host only for schemes that it knows, such as http.
  if (!URL.canParse(`http://${rest}`)) {
    return fail(`is not a valid URL, expects ${SMTP_URL_EXAMPLE} (special characters in a password as %XX)`)
  }
  const url = new URL(`http://${rest}`)
  let user: string
  let pass: string
  try {
    user = decodeURIComponent(url.username)
    pass = decodeURIComponent(url.password)
  } catch {
    return fail('its user or password holds a % that is not an escape, expects special characters as %XX')
  }
  if ((user === '') !== (pass === ''))
    return fail(`has a user without a password, or the reverse, expects ${SMTP_URL_EXAMPLE}`)
  const secure = scheme.toLowerCase() === 'smtps'
  // URL drops port 80, the default of http.
  const port = url.port === '' && !rest.endsWith(':80') ? (secure ? 465 : 587) : Number(url.port || 80)
  if (port === 0) return fail('got port 0, expects 1 to 65535')
  const host = url.hostname.replace(/^\[|\]$/g, '')
  return { host, port, secure, login: user === '' ? undefined : { user, pass } }
}

function readSender(reader: EnvReader, raw: string): MailConfig['from'] | undefined {
  const [, name = '', address = raw] = /^(.*?)\s*<([^<>]*)>$/s.exec(raw) ?? []
  if (!hasControlCharacters(raw) && /^[^\s@<>,;:"]+@[^\s@<>,;:"]+$/.test(address)) {
    return { name: name.replace(/^"(.*)"$/, '$1'), address }
  }
  reader.fail(`MAIL_FROM: got ${quoteEnvValueForError(raw)}, expects an address, ${MAIL_FROM_EXAMPLE}`)
  return undefined
}
