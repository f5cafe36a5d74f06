import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getLocale, PARSER_LANGUAGES } from '../../src/i18n/languages.ts'
import { SUPPORTED_LANGUAGES } from '../../src/i18n/locale-files.ts'
import { PLACEHOLDER, parseFileKey } from '../../src/i18n/messages.ts'
import { readPackageText } from '../../src/shared/release.ts'

const readFile = (language: string): Record<string, string> => JSON.parse(readPackageText(`locales/${language}.json`))
const english = readFile('en')

const listPlaceholders = (text: string): string[] => Array.from(text.matchAll(PLACEHOLDER), ([, name = '']) => name)

/** Describes what is wrong with one entry of a language's file. An empty text is one that is not translated yet. */
function findProblem(language: string, fileKey: string, text: unknown): string | undefined {
  if (typeof text !== 'string') return 'is not a text'
  const { key, category } = parseFileKey(fileKey)
  const sources = (category ? [`${key}_one`, `${key}_other`] : [key]).map(sourceKey => english[sourceKey])
  if (sources.includes(undefined)) return 'is not in en.json'
  const { pluralCategories } = new Intl.PluralRules(getLocale(language)).resolvedOptions()
  if (category && !(pluralCategories as string[]).includes(category))
    return `is not one of the forms ${pluralCategories.join(', ')}`
  if (text.trim() === '') return undefined
  if (/[{}]/.test(text.replace(PLACEHOLDER, ''))) return 'has a brace outside a {{placeholder}}'
  const used = listPlaceholders(text)
  const bySource = sources.map(source => listPlaceholders(source ?? ''))
  const unknown = used.find(name => !bySource.flat().includes(name) && !(category && name === 'count'))
  if (unknown) return `has the unknown placeholder {{${unknown}}}`
  // The forms for a single number may spell it out.
  const mayOmitCount = category === 'zero' || category === 'one' || category === 'two'
  const missing = bySource
    .flat()
    .filter(name => bySource.every(names => names.includes(name)) && !(mayOmitCount && name === 'count'))
    .find(name => !used.includes(name))
  return missing && `lacks the placeholder {{${missing}}}`
}

for (const language of SUPPORTED_LANGUAGES) {
  describe(`locales/${language}.json`, () => {
    test('has only the keys and placeholders of en.json', () => {
      const problems = Object.entries(readFile(language)).flatMap(([key, text]) => {
        const problem = findProblem(language, key, text)
        return problem ? `${key} ${problem}` : []
      })
      assert.deepEqual(problems, [])
    })

    test('has each key once', () => {
      const keys: string[] = readPackageText(`locales/${language}.json`).match(/(?<=^\s*")[\w.-]+(?="\s*:)/gm) ?? []
      assert.deepEqual(
        keys.filter((key, index) => keys.indexOf(key) !== index),
        []
      )
    })
  })
}

test('the check rejects unknown keys, foreign plural forms and wrong placeholders', () => {
  assert.match(findProblem('pl', 'list.nothing', 'Nic') ?? '', /not in en.json/)
  assert.match(findProblem('pl', 'list.left', '{{count}}') ?? '', /not in en.json/)
  assert.match(findProblem('pl', 'list.title_one', 'Lista') ?? '', /not in en.json/)
  assert.match(findProblem('de', 'list.left_few', '{{count}}') ?? '', /not one of the forms/)
  assert.match(findProblem('pt-BR', 'list.left_zero', 'Nada') ?? '', /not one of the forms/)
  assert.match(findProblem('pl', 'flash.added', 'Dodano: {{typ}}.') ?? '', /unknown placeholder/)
  assert.match(findProblem('pl', 'flash.added', 'Dodano: {type}.') ?? '', /brace/)
  assert.match(findProblem('pl', 'list.left_few', 'Zostały') ?? '', /lacks the placeholder/)
  assert.match(findProblem('pl', 'list', { title: 'Lista' }) ?? '', /not a text/)
  assert.equal(findProblem('pl', 'list.left_few', 'Zostały {{count}}'), undefined)
  assert.equal(findProblem('pl', 'flash.added', ''), undefined)
})

test('the parser’s languages are complete', () => {
  for (const language of PARSER_LANGUAGES) {
    const texts = readFile(language)
    assert.deepEqual(
      Object.keys(english).filter(key => !texts[key]),
      [],
      language
    )
  }
})

test('messages use consistent terms, and Spanish uses the informal tú', () => {
  // Each banned pattern is listed under the term to use instead.
  const bannedTerms: [language: string, words: Record<string, RegExp>][] = [
    [
      'pt',
      {
        adicionar: /\bjunt(ar|e|ou|a)\b/i,
        anular: /desfa[zç]/i,
        guardar: /\bgrav/i,
        navegador: /browser/i,
        // "Ligação" means only the network connection.
        link: /\b(a|uma|outra) ligação|ligações/i
      }
    ],
    ['en', { 'sign in': /\blog(ged)? (in|out)\b/i, email: /e-mail/i, archive: /put away/i }],
    [
      'es',
      {
        dispositivo: /aparato/i,
        tú: /\b(usted|escriba|envíe\w*|pulse|elija|espere|vuelva|inténtelo|pruebe|revise|pida)\b/i
      }
    ]
  ]
  for (const [language, words] of bannedTerms) {
    for (const [preferredTerm, bannedPattern] of Object.entries(words)) {
      const variants = Object.values(readFile(language))
      assert.deepEqual(
        variants.filter(text => bannedPattern.test(text)),
        [],
        preferredTerm
      )
    }
  }
})
