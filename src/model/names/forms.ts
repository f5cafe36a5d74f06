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
  if (!/^[a-z]{3,}$/.test(word)) return [word]
  const stem = stemWord(word)
  const forms = new Set([word])
  for (const endings of ALTERNATIVE_ENDINGS) {
    for (const ending of endings) {
      if (!word.endsWith(ending)) continue
      const root = word.slice(0, word.length - ending.length)
      for (const other of endings) if (other !== ending && stemWord(root + other) === stem) forms.add(root + other)
    }
  }
  return [...forms]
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
    if (wordForms.length === 1) continue
    if (forms.length * wordForms.length > MAX_FORMS) break
    forms = forms.flatMap(form => wordForms.map(word => form.with(index, word)))
  }
  return forms.map(form => form.join(' '))
}
