import { formatDateTime, getTranslatorForLanguage } from '../i18n/index.ts'
import { fromStoredLanguage } from '../i18n/stored-language.ts'
import { escapeHtml } from '../shared/escape-html.ts'
import type { QueuedMailRow } from './queries.ts'

export interface RenderedMail {
  subject: string
  text: string
  html: string
}

interface MailContext {
  /** The recipient's name. */
  name: string
  /** The recipient's e-mail address. */
  address: string
  /** The site's public URL. */
  site: string
  /** The URL of the mail's button, or undefined for no button. */
  link: string | undefined
}

/**
 * Returns the name, or an empty string if a mail client could turn it into a link. An attacker who signs up with
 * another person's e-mail address controls this name.
 */
export const toSafeRecipientName = (name: string): string => (/[/@]|\.\S/.test(name) ? '' : name)

/** Renders a mail's subject, plain text and HTML in the recipient's language. */
export function renderMail(
  mail: Pick<QueuedMailRow, 'kind' | 'language' | 'languageTag' | 'accountId' | 'queuedAt'>,
  { name, address, site, link }: MailContext
): RenderedMail {
  const { kind, accountId, queuedAt } = mail
  const language = fromStoredLanguage(mail)
  const t = getTranslatorForLanguage(language)
  const params = { time: formatDateTime(language, new Date(queuedAt)), account: accountId, address }
  const safeName = toSafeRecipientName(name)
  const subject = t(`mail.${kind}.subject`)
  const greeting = safeName === '' ? t('mail.helloYou') : t('mail.hello', { name: safeName })
  const before = [greeting, t(`mail.${kind}.text`, params)]
  const after = [t(`mail.${kind}.after`, params), t('mail.from', { site })]
  const button = link !== undefined && kind !== 'formerEmail' ? { link, label: t(`mail.${kind}.button`) } : undefined
  const paragraph = (text: string) => `<p>${escapeHtml(text)}</p>`
  return {
    subject,
    text: `${[...before, ...(button ? [button.link] : []), ...after].join('\n\n')}\n`,
    html: [
      '<!doctype html>',
      `<html lang="${language}"><head><meta charset="utf-8"><title>${escapeHtml(subject)}</title></head>`,
      '<body style="font:16px/1.5 sans-serif;max-width:34em;margin:0 auto;padding:16px">',
      ...before.map(paragraph),
      ...(button
        ? [`<p><a href="${escapeHtml(button.link)}" style="${BUTTON_STYLE}">${escapeHtml(button.label)}</a></p>`]
        : []),
      ...after.map(paragraph),
      '</body></html>\n'
    ].join('\n')
  }
}

const BUTTON_STYLE =
  'display:inline-block;padding:12px 20px;border-radius:6px;background:#1f4fa3;color:#ffffff;text-decoration:none'
