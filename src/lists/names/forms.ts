// Lists the singulars and plurals of a name, to look it up in a table that is keyed by spelling.

import { stemWord } from './stems.ts'

/** Each group has the endings that the forms of one word may have. */
const ALTERNATIVE_ENDINGS = [
  ['', 's', 'es'],
  ['ao', 'oes', 'aes'],
  ['l', 'is'],
  ['f', 'fe', 'ves'],
  ['y', 'ies'],
  ['z', 'ces'],
  ['m', 'ns']
]
const MAX_FORMS = 32

function listWordForms(word: string): string[] {
  if (!/^[a-z]+$/.test(word)) return [word]
  const candidates = ALTERNATIVE_ENDINGS.flatMap(endings => {
    const roots = endings.flatMap(ending => (word.endsWith(ending) ? word.slice(0, word.length - ending.length) : []))
    return roots.flatMap(root => endings.map(ending => root + ending))
  })
  const stem = stemWord(word)
  return [...new Set(candidates)].filter(form => stemWord(form) === stem)
}

/**
 * Returns a folded name and the spellings that differ from it in number, not all of which are words. In a long name, only
 * the last word and the first ones vary, because the head noun is among them.
 */
export function listNameForms(folded: string): string[] {
  const words = folded.split(' ')
  let forms = [words]
  for (const index of new Set([words.length - 1, ...words.keys()])) {
    const wordForms = listWordForms(words[index] as string)
    if (forms.length * wordForms.length > MAX_FORMS) break
    forms = forms.flatMap(form => wordForms.map(word => form.with(index, word)))
  }
  return forms.map(form => form.join(' '))
}
