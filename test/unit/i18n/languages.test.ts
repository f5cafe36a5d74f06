import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { selectBrowserTexts } from '../../../src/i18n/browser-texts.ts'
import { getNativeLanguageName } from '../../../src/i18n/formats.ts'
import { mergeMessages } from '../../../src/i18n/messages.ts'
import {
  createLanguageMatcher,
  findClosestLanguage,
  negotiateLanguage,
  negotiateMoneyLocale
} from '../../../src/i18n/negotiation.ts'
import { createTranslator } from '../../../src/i18n/translator.ts'
import { formatQuantity } from '../../../src/model/amounts/quantity.ts'
import { formatMoney } from '../../../src/model/prices/currency.ts'
import { formatPriceNumber } from '../../../src/model/prices/price.ts'

describe('choosing a language', () => {
  test('takes the most wanted one that exists, and a region’s own file', () => {
    for (const [header, expected] of [
      ['pt-BR,pt;q=0.9,en;q=0.8', 'pt-BR'],
      ['PT-br', 'pt-BR'],
      ['pt_PT', 'pt'],
      ['pt', 'pt'],
      ['pt-AO', 'pt'],
      ['de-CH-1996', 'de'],
      ['tlh, en;q=0.2, de;q=0.5', 'de'],
      ['de;q=0, es;q=0.1', 'es']
    ])
      assert.equal(negotiateLanguage(header), expected, header)
  })

  test('gives English if only others are named, and the default if the choice is ours', () => {
    for (const header of ['tlh', 'tlh-US,qaa;q=0.5', 'pt;q=0', 'x-y', 'de'.repeat(500), '../../etc'])
      assert.equal(negotiateLanguage(header), 'en', header)
    for (const header of [undefined, '', '*', 'tlh, *;q=0.1']) {
      assert.equal(negotiateLanguage(header), 'pt', header)
      assert.equal(negotiateLanguage(header, 'en'), 'en', header)
    }
  })

  test('takes one that lacks most texts only if no translated one is named', () => {
    const complete = { a: 'A', b: 'B', c: 'C' }
    const files = {
      en: complete,
      'en-US': {},
      es: complete,
      'es-MX': {},
      de: { a: 'A', b: 'B' },
      ca: { a: 'A' },
      'ca-AD': { a: 'A' }
    }
    const matchLanguage = createLanguageMatcher(new Map(Object.entries(files)))
    for (const [header, expected] of Object.entries({
      'ca,es;q=0.5': 'es',
      'ca-AD,ca;q=0.9,en;q=0.1': 'en',
      ca: 'ca',
      'tlh,ca;q=0.5,es;q=0': 'ca',
      'ca,*;q=0.1': 'ca',
      'de,es;q=0.5': 'de',
      'es-MX,en;q=0.5': 'es-MX',
      'en-US,es;q=0.5': 'en-US'
    }))
      assert.equal(matchLanguage(header), expected, header)
  })

  test('finds a variety by its script, or any variety of the language', () => {
    const find = (tag: string) => findClosestLanguage(new Intl.Locale(tag), ['en', 'nb-NO', 'zh-Hans', 'zh-Hant'])
    assert.deepEqual(['zh-TW', 'zh-CN', 'zh', 'nb', 'fr'].map(find), [
      'zh-Hant',
      'zh-Hans',
      'zh-Hans',
      'nb-NO',
      undefined
    ])
  })

  test('names each one in its own words', () => {
    assert.deepEqual(['pt', 'pt-BR', 'en', 'es', 'de', 'pl'].map(getNativeLanguageName), [
      'Português',
      'Português (Brasil)',
      'English',
      'Español',
      'Deutsch',
      'Polski'
    ])
  })
})

describe('messages', () => {
  const files = new Map<string, Record<string, string>>([
    [
      'en',
      { 'nav.list': 'List', 'nav.login': 'Sign in', 'list.left_one': 'one left', 'list.left_other': '{{count}} left' }
    ],
    ['pt', { 'nav.list': 'Lista', 'list.left_one': 'falta {{count}}', 'list.left_other': 'faltam {{count}}' }],
    ['pt-BR', { 'nav.login': 'Acessar', 'list.left_other': 'restam {{ count }}' }],
    ['pl', { 'list.left_one': 'jeden', 'list.left_few': '{{count}} few', 'list.left_many': '{{count}} many' }],
    ['ru', { 'nav.gone': 'unknown' }]
  ])
  const translate = (language: string) => createTranslator(mergeMessages(language, files))
  const count = (language: string, counts: number[]) => counts.map(count => translate(language)('list.left', { count }))

  test('fall back to the base language, and then to English', () => {
    assert.deepEqual([translate('pt-BR')('nav.login'), translate('pt-BR')('nav.list')], ['Acessar', 'Lista'])
    assert.equal(translate('pt')('nav.login'), 'Sign in')
    assert.deepEqual(count('pt-BR', [0, 1, 2]), ['restam 0', 'falta 1', 'restam 2'])
  })

  test('have every plural category of their language', () => {
    assert.deepEqual(count('pl', [1, 2, 5, 22]), ['jeden', '2 few', '5 many', '22 few'])
    assert.deepEqual(count('pt', [0, 1_000_000]), ['faltam 0', 'faltam 1000000'])
  })

  test('in Brazilian Portuguese have the plural for zero', () => {
    const t = createTranslator(mergeMessages('pt-BR'))
    assert.deepEqual(
      [0, 1, 2].map(count => t('lists.items', { count })),
      ['0 itens', '1 item', '2 itens']
    )
  })

  test('that fall back keep the plural rules of their own language', () => {
    assert.deepEqual(count('ru', [1, 21]), ['one left', '21 left'])
  })

  test('keep the format that the scripts of the previous release read', () => {
    assert.deepEqual(selectBrowserTexts('en', ['list.js.lines']), {
      'list.js.lines': '{count} items',
      'list.js.lines#one': '{count} item'
    })
  })
})

describe('numbers', () => {
  test('money is shown as the language writes it in the user’s region', () => {
    for (const [language, header, currency, expected] of [
      ['pt-BR', 'pt-BR', 'BRL', 'R$ 1.318,90'],
      ['pt', 'pt-BR', 'BRL', 'R$ 1.318,90'],
      ['pt', 'pt-PT', 'EUR', '1318,90 €'],
      ['pt', 'en-US', 'EUR', '1318,90 €'],
      ['es', 'es-MX', 'MXN', '$1,318.90'],
      ['es', 'es,en-US;q=0.5', 'EUR', '1318,90 €'],
      ['de', 'de-DE', 'EUR', '1.318,90 €'],
      ['de', 'de-AT', 'EUR', '€ 1.318,90'],
      ['en', undefined, 'USD', '$1,318.90'],
      ['en', 'en-CA', 'CAD', '$1,318.90']
    ] as const) {
      const text = formatMoney(131_890, { currency, moneyLocale: negotiateMoneyLocale(language, header) })
      assert.equal(text.replace(/\s/g, ' '), expected, `${language} ${header}`)
    }
  })

  test('quantities and form values have ASCII digits, and no thousands separators', () => {
    for (const [language, separator] of Object.entries({ de: ',', 'pt-BR': ',', pl: ',', ja: '.', 'ar-EG': '.' })) {
      assert.equal(formatQuantity(1_234_500, language), `1234${separator}5`)
      assert.equal(formatPriceNumber(123_450, language), `1234${separator}50`)
    }
  })
})
