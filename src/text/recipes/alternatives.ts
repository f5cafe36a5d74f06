// Finds the first of the products between which a recipe leaves a choice.

import { foldCaseAndAccents } from '../../shared/text.ts'
import { isListed } from '../items/product-names.ts'
import { isEveryWordDescriptor } from '../words/descriptions.ts'
import { removePreparation } from './preparation.ts'

const CHOICE = /^(.*?[^\s/-])( (?:or|ou|o|oder) | ?\/ ?)(?![^(]*\))(\S.*)$/

/** Splits `butter or ghee`, `olive oil or corn oil` and `olive or corn oil`. In doubt, both stay in the name. */
export function splitOffAlternative(name: string): { name: string; alternative: string } | undefined {
  const [, first = '', separator = '', second = ''] = CHOICE.exec(name) ?? []
  if (!/\p{L}{2}$/u.test(first)) return undefined
  const alternative = `${separator}${second}`.trim()
  if (isEveryWordDescriptor(foldCaseAndAccents(first))) {
    // `light or dark brown sugar`
    const [, variety = '', product] = /^(\S+) (.+)/.exec(second) ?? []
    const isPair = product && !first.includes(' ') && isEveryWordDescriptor(foldCaseAndAccents(variety))
    return isPair ? { name: `${first} ${product}`, alternative } : undefined
  }
  const other = removePreparation(second, false)
  const [noun = '', ownNoun = ''] = [other, first].map(text => text.slice(text.lastIndexOf(' ') + 1))
  if (second.includes(' ') && isListed('withSharedNoun', `${first} ${noun}`))
    return { name: `${first} ${noun}`, alternative }
  const isComplete =
    /^\p{L}{3,}$|^\d|^(?:(?:any |an)?other|andere[nrs]?) /u.test(other) ||
    foldCaseAndAccents(noun) === foldCaseAndAccents(ownNoun) ||
    isListed('nouns', ownNoun)
  return isComplete ? { name: first, alternative } : undefined
}
