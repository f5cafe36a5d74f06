import { randomUUID } from 'node:crypto'
import { forgotPasswordForm } from '../accounts/schema.ts'
import { readAdminCommandConfig } from '../config/config.ts'
import { quoteEnvValueForError } from '../config/env-reader.ts'
import { createSmtpSender, explainSmtpError } from '../mail/smtp.ts'
import { CliError, ConfigError } from '../shared/errors.ts'
import { escapeHtml } from '../shared/escape-html.ts'
import { cleanEmailAddress } from '../shared/normalize-email.ts'
import { print } from './context.ts'

/** Submits one mail as a web server would, but without the queue, and so without the database. */
export async function handleMailTestCommand(email: string): Promise<void> {
  if (!forgotPasswordForm.check({ email }).ok)
    throw new CliError(
      `address: got ${quoteEnvValueForError(email)}, expects an e-mail address, as in ana@example.org`,
      2
    )
  const address = cleanEmailAddress(email)
  const { mail, serverName } = readAdminCommandConfig()
  if (!mail) {
    throw new ConfigError([
      'SMTP_URL: missing, expects the mail server, as in smtps://user:password@mail.example, with MAIL_FROM and PUBLIC_URL'
    ])
  }
  const { host, port } = mail.server
  const location = `${host.includes(':') ? `[${host}]` : host}:${port}`
  const text = `This message was sent by "carrinho mail test" on ${serverName}, for the site ${mail.siteUrl}.`
  await createSmtpSender(mail)(
    { subject: 'Test message from carrinho', text: `${text}\n`, html: `<p>${escapeHtml(text)}</p>\n` },
    { id: randomUUID(), to: { name: '', address } }
  ).catch(error => {
    throw new CliError(`${location}: ${explainSmtpError(error, mail.server)}`)
  })
  print(`${location} accepted a message from ${mail.from.address} to ${address}; check that it arrives`)
}
