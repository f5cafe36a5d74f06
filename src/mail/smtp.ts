import { createTransport } from 'nodemailer'
import type { Mail } from '../config/mail.ts'
import type { Letter } from './letters.ts'

/** Longest that a mail server may be silent. */
const SILENT_MS = 20_000

interface Envelope {
  /** Of the mail: the same however often it is sent, so that mailboxes keep one. */
  id: string
  to: { name: string; address: string }
}

/** Hands a mail to the mail server. @throws what `explain` explains */
export type Send = (letter: Letter, envelope: Envelope, signal: AbortSignal) => Promise<void>

export function mailServer({ server, from }: Mail): Send {
  const { login, ...where } = server
  const transport = createTransport({
    ...where,
    ...(login && { auth: login }),
    // A password goes to nobody but whom a certificate names. Without one, TLS with anybody is better than none.
    requireTLS: login !== undefined,
    tls: { rejectUnauthorized: server.secure || login !== undefined },
    connectionTimeout: SILENT_MS,
    greetingTimeout: SILENT_MS,
    socketTimeout: SILENT_MS,
    dnsTimeout: SILENT_MS,
    disableFileAccess: true,
    disableUrlAccess: true
  })
  const domain = from.address.slice(from.address.indexOf('@') + 1)
  return async (letter, { id, to }, signal) => {
    await transport.sendMail({
      ...letter,
      from,
      to,
      messageId: `<${id}@${domain}>`,
      // Nobody's "I am on holiday" answers it.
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
  message: string
}

/**
 * What the log may have of a failure: no answer's text, which names whom a mail was for. `refused`: for good, whom it is for or what it
 * says. Where the site itself is refused, its password or its sender, somebody can mend that.
 */
export function explain(error: unknown): { refused: boolean; why: Record<string, string | undefined> } {
  const { code, command = '', response, permanent, message } = error as SmtpError
  const [answer] = /^\d{3}(?:[ -]\d\.\d{1,3}\.\d{1,3})?/.exec(response ?? '') ?? []
  const isNoAddress = code === 'EENVELOPE' && command === 'API'
  return {
    refused: isNoAddress || (permanent === true && ['RCPT TO', 'DATA'].includes(command)),
    why: { code, command, answer, ...(command === 'CONN' && response === undefined && { reason: message }) }
  }
}
