import { isIPv4 } from 'node:net'
import { createTransport } from 'nodemailer'
import type { MailConfig } from '../config/mail.ts'
import type { RenderedMail } from './templates.ts'

/** How long the mail server may be unresponsive. */
const SMTP_TIMEOUT_MS = 20_000

interface Envelope {
  /** The mail's id. It is the same on every attempt, so that mailboxes can drop duplicates. */
  id: string
  to: { name: string; address: string }
}

/**
 * Submits a mail to the SMTP server.
 * @throws an error that `classifySmtpError` can classify
 */
type MailSender = (mail: RenderedMail, envelope: Envelope, signal?: AbortSignal) => Promise<void>

/**
 * Returns the EHLO argument: a fully qualified name or an address literal (RFC 5321, 4.1.3). For a host without a
 * domain, which strict servers reject, it returns undefined and nodemailer uses its default.
 */
function getEhloName(site: string): string | undefined {
  const host = new URL(site).hostname.replace(/\.$/, '')
  if (host.startsWith('[')) return `[IPv6:${host.slice(1)}`
  if (isIPv4(host)) return `[${host}]`
  return host.includes('.') ? host : undefined
}

export function createSmtpSender({ server, from, siteUrl }: MailConfig): MailSender {
  const { login, ...connection } = server
  const transport = createTransport({
    ...connection,
    name: getEhloName(siteUrl),
    ...(login && { auth: login }),
    // Send a password only to a server with a valid certificate. Without a password, unverified TLS is better than
    // none.
    requireTLS: login !== undefined,
    tls: { rejectUnauthorized: server.secure || login !== undefined },
    connectionTimeout: SMTP_TIMEOUT_MS,
    greetingTimeout: SMTP_TIMEOUT_MS,
    socketTimeout: SMTP_TIMEOUT_MS,
    dnsTimeout: SMTP_TIMEOUT_MS,
    disableFileAccess: true,
    disableUrlAccess: true
  })
  const domain = from.address.slice(from.address.indexOf('@') + 1)
  return async (mail, { id, to }, signal) => {
    await transport.sendMail({
      ...mail,
      from,
      to,
      messageId: `<${id}@${domain}>`,
      // Suppresses out-of-office replies.
      headers: { 'Auto-Submitted': 'auto-generated' },
      signal
    })
  }
}

interface SmtpError {
  code?: string
  command?: string
  response?: string
  permanent?: boolean
  syscall?: string
  message: string
}

/**
 * Enhanced status codes (RFC 3463, RFC 7505) for a recipient that is unknown, malformed, ambiguous, moved, disabled or
 * full. The command alone is not enough: Postfix also rejects a wrong sender (5.1.0) or a missing login (5.7.1) at RCPT
 * TO.
 */
const RECIPIENT_STATUSES = new Set(['5.1.1', '5.1.2', '5.1.3', '5.1.4', '5.1.6', '5.1.10', '5.2.1', '5.2.2'])

/**
 * Classifies a delivery failure. `isUndeliverable` means that the recipient is permanently unreachable; the operator
 * may be able to fix anything else. `logFields` omits the reply's text, which names the recipient.
 */
export function classifySmtpError(error: unknown): {
  isUndeliverable: boolean
  logFields: Record<string, string | undefined>
} {
  const { code, command = '', response, permanent, message } = error as SmtpError
  const [replyCode, status = ''] = /^\d{3}(?:[ -](\d\.\d{1,3}\.\d{1,3}))?/.exec(response ?? '') ?? []
  const isInvalidAddress = code === 'EENVELOPE' && command === 'API'
  return {
    isUndeliverable:
      isInvalidAddress ||
      (permanent === true && ['RCPT TO', 'DATA'].includes(command) && RECIPIENT_STATUSES.has(status)),
    logFields: {
      code,
      command,
      answer: replyCode,
      ...(command === 'CONN' && response === undefined && { reason: message })
    }
  }
}

/** Explains a delivery failure to the operator in one line, with the server's reply and the setting to check. */
export function explainSmtpError(error: unknown, { login }: MailConfig['server']): string {
  const { message } = error as SmtpError
  // A server may quote the login that it rejects.
  const secrets = login ? [toBase64(`\0${login.user}\0${login.pass}`), toBase64(login.pass), login.pass] : []
  const masked = secrets.reduce((text, secret) => text.replaceAll(secret, '***'), message)
  return `${diagnoseSmtpError(error as SmtpError)} (${masked.replace(/[\s\p{Cc}]+/gu, ' ').trim()})`
}

const toBase64 = (text: string): string => Buffer.from(text).toString('base64')

function diagnoseSmtpError({ code, command, response, syscall, message }: SmtpError): string {
  if (code === 'EAUTH') return 'the login was refused; check the user and password in SMTP_URL'
  if (code === 'EDNS') return 'the host was not found; check its name in SMTP_URL'
  if (code === 'ETIMEDOUT')
    return `no response within ${SMTP_TIMEOUT_MS / 1000} s; check the firewall and the port in SMTP_URL, and use smtps:// for port 465`
  if (syscall === 'connect') return 'the connection failed; check the host and port in SMTP_URL'
  // Node's TLS errors have no code of their own here.
  const socketMessage = response === undefined ? message : ''
  if (/certificate/i.test(socketMessage))
    return 'the TLS certificate was not accepted; check the host in SMTP_URL or, for a private authority, set NODE_EXTRA_CA_CERTS'
  if (code === 'ETLS' || /SSL|TLS/.test(socketMessage))
    return 'TLS failed; in SMTP_URL, use smtps:// for port 465 and smtp:// for STARTTLS, without which no password is sent'
  if (command === 'MAIL FROM') return 'the sender was refused; check MAIL_FROM, and whether SMTP_URL needs a login'
  if (command === 'RCPT TO')
    return 'the recipient was refused; check the address, and whether the server relays for MAIL_FROM and the login in SMTP_URL'
  if (command === 'DATA') return 'the message was refused; check that the server may send for MAIL_FROM'
  return 'the message was not sent; check that SMTP_URL names a mail server'
}
