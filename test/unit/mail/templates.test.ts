import assert from 'node:assert/strict'
import { test } from 'node:test'
import { PARSER_LANGUAGES } from '../../../src/i18n/languages.ts'
import { toStoredLanguage } from '../../../src/i18n/stored-language.ts'
import { renderMail } from '../../../src/mail/templates.ts'
import type { MailKind } from '../../../src/store/tables.ts'

const SITE = 'https://lista.example'
const ADDRESS = 'ana@lista.example'
const LANGUAGES = [...PARSER_LANGUAGES, 'de']
const KINDS: MailKind[] = ['reset', 'password', 'email', 'formerEmail']
const mail = (kind: MailKind, language = 'pt') => ({
  kind,
  ...toStoredLanguage(language),
  accountId: 7,
  queuedAt: 0
})

test('every mail has the same content in text and HTML, and its own subject in each language', () => {
  const subjects = new Set<string>()
  for (const language of LANGUAGES) {
    for (const kind of KINDS) {
      const link = kind === 'formerEmail' ? undefined : `${SITE}/there`
      const { subject, text, html } = renderMail(mail(kind, language), {
        name: 'Ana',
        address: ADDRESS,
        site: SITE,
        link
      })
      subjects.add(subject)
      assert.match(html, new RegExp(`<html lang="${language}">`))
      for (const paragraph of text.trim().split('\n\n')) assert.ok(html.includes(paragraph), paragraph)
      assert.ok(!/[{}]/.test(text), text)
      assert.equal(text.includes(ADDRESS), kind === 'email', text)
    }
  }
  assert.equal(subjects.size, LANGUAGES.length * KINDS.length)
})

test("a recipient's name is HTML-escaped, and omitted if it could become a link", () => {
  const renderFor = (name: string) =>
    renderMail(mail('reset'), { name, address: ADDRESS, site: SITE, link: `${SITE}/there` })
  assert.ok(renderFor('Ana & "Rui" <3').html.includes('Olá, Ana &amp; &quot;Rui&quot; &lt;3.'))
  assert.ok(renderFor('J. Sousa').text.startsWith('Olá, J. Sousa.'))
  for (const name of ['Ganhou! https://evil.example', 'evil.example', 'ana@evil.example', '<a href=//evil>']) {
    const { text, html } = renderFor(name)
    assert.ok(!`${text}${html}`.includes('evil'))
  }
})
