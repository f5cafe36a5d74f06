import { foldCaseAndAccents } from '../../shared/text.ts'

/** Removes what Markdown puts around a list: code fences and front matter. */

/** Matches a fence's line, which has at most the name of a language. A CSV row that starts with backticks has more. */
const CODE_FENCE = /^ {0,3}(?:`{3,9}|~{3,9}) ?(?:csv|tsv|json[lc5]?|markdown|md|te?xt|plain(?:text)?|yaml)?[ \t]*$/gim
const OTHER_FENCED_BLOCK = /^```[\w+-]{1,20}$/m

/** Empties the lines of Markdown code fences, which often surround pasted CSV or JSON. */
export function stripCodeFences(text: string): string {
  const hasClosingFence = /^```$/m.test(text)
  return (hasClosingFence ? text.replace(OTHER_FENCED_BLOCK, '') : text).replace(CODE_FENCE, '')
}

const FRONT_MATTER = /^\n*(---|\+\+\+)[ \t]*\n((?:.{0,500}\n){1,100}?)(?:\1|\.\.\.)[ \t]*(?=\n|$)/
const FRONT_MATTER_ENTRY = /^([\p{L}_][\p{L}\d_ -]{0,40}?) ?(?::(?: +|$)|= )(.*)$/u
const TITLE_KEYS = new Set(['title', 'titulo'])
/** Folded keys that show a block to be front matter, whatever their values. */
const METADATA_KEYS = new Set(
  (
    'tags tag aliases alias date created updated modified author category categories type layout draft id cssclasses ' +
    'etiquetas data criado atualizado autor categoria tipo fecha creado actualizado'
  ).split(' ')
)

/**
 * Empties the lines of a Markdown file's front matter, and returns its title and its other entries. Items between two
 * rules stay, such as `leite: 2` or those below `Lidl:`.
 */
export function extractFrontMatter(text: string): { text: string; title: string; others: string } {
  const [block = '', , body = ''] = FRONT_MATTER.exec(text) ?? []
  const lines = body.split('\n').filter(line => /^[^\s#-]/.test(line))
  const entries = lines.flatMap(line => {
    const [, key, value = ''] = FRONT_MATTER_ENTRY.exec(line) ?? []
    return key === undefined ? [] : { line, key: foldCaseAndAccents(key), value }
  })
  const isMetadata =
    entries.some(({ key }) => TITLE_KEYS.has(key) || METADATA_KEYS.has(key)) ||
    entries.every(({ line, value }) => /^\p{Ll}\S*[: ]/u.test(line) && /^\D|^\d{4}-/.test(value))
  if (entries.length === 0 || entries.length < lines.length || !isMetadata) return { text, title: '', others: '' }
  const title = entries.find(({ key }) => TITLE_KEYS.has(key))
  return {
    text: block.replace(/.+/g, '') + text.slice(block.length),
    title: title?.value.trim().replace(/^(["'])(.*)\1$/, '$2') ?? '',
    others: (title ? body.replace(title.line, '') : body).trim()
  }
}
