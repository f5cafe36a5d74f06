// Finds the icon that depicts an item: an emoji, or one of PRODUCT_PICTURES. A wrong icon is worse than none.
// resources/aisles/README.md describes the rules.

import { cacheByLanguage, type Language } from '../../i18n/languages.ts'
import { memoize } from '../../shared/memoize.ts'
import { MAX_ITEMS_PER_LIST } from '../limits.ts'
import { AISLES, type Aisle, isAisle } from './aisle.ts'
import { getGrammar } from './grammar.ts'
import { findHead, findNameProper, NON_FOOD, type Reading, readName } from './guess.ts'
import { getBuiltInAisle } from './item-aisle.ts'
import { listLexiconLanguages } from './lexicon-files.ts'
import { findPhrase, type Phrase } from './phrases.ts'

/** What one language makes of a name. */
interface Depiction {
  icon: string | undefined
  aisle: Aisle | undefined
  knowsAllWords: boolean
}

const FOOD = AISLES.filter(aisle => !NON_FOOD.includes(aisle))
const FLAVOURS = FOOD.filter(aisle => aisle !== 'meat' && aisle !== 'fish' && aisle !== 'deli')

const pairWith = (aisles: readonly Aisle[], icons: string): [string, readonly Aisle[]][] =>
  icons.split(' ').map(icon => [icon, aisles])

/**
 * The icons of products that come in varieties, each with the aisles whose products may name a variety. Lemon cake is
 * cake, and crab cake is not. Any other icon is lost to a word that it does not depict: `marzipan carrots`.
 */
const VARIETY_AISLES: ReadonlyMap<string, readonly Aisle[]> = new Map([
  ...pairWith(['produce', 'bakery', 'dairy', 'snacks'], '🍰'),
  ...pairWith(['produce', 'dairy', 'meat'], '🧀'),
  ...pairWith(FLAVOURS, '🎂 🧁 🍩 🍪 🍬 🍭 🍨 🍿 🧇 🥞 🥣 🍯 🍵 ☕ 🧃 🥤 🍺 🍷 🥂 🍾 🥃 🍸'),
  ...pairWith(FLAVOURS, 'pot jam bottle bar cracker flour oil'),
  ...pairWith(FOOD, 'crisps ham salami sausage breaded pouch'),
  ...pairWith(FOOD, '🍞 🥖 🥐 🥯 🍕 🥪 🍔 🥧 🥟 🥗 🍲 🍜 🍣'),
  ...pairWith(AISLES, '🧴 🧼 🧻 💊 🕯️ 🔋 💡 pet-food detergent spray jug wipes tube aerosol nappy')
])

const TIN_WORD = /^(tins?|tinned|cans?|canned|(lata|latinha|latita|enlatad[ao])s?)$/
const FLAVOUR_WORD = /^(flavou?r(ed)?|scent(ed)?|sabor|aroma)$/
/** The words that a purpose may turn into another product: `massa para rissóis`, `leche para el cuerpo`. */
const MULTI_PURPOSE_WORD = /^(massa|pasta|leite|leche)$/
const PURPOSE_LINK = /^(para|pra|pro|pa|p)$/

const hasWord = ({ words }: Phrase, pattern: RegExp): boolean => words.some(({ text }) => pattern.test(text))

/** Returns the icon of the package that a name implies, for a product that has none of its own. */
function findPackage({ aisle, modifiers, phrases }: Reading): string | undefined {
  if (aisle === 'frozen' && modifiers.has('frozen')) return 'frozen'
  const isTinned = aisle === 'pantry' && modifiers.has('preserved') && phrases.some(phrase => hasWord(phrase, TIN_WORD))
  return isTinned ? '🥫' : undefined
}

/** Returns the phrase that names the product. Without a head noun, it is a brand or a word such as `semi-skimmed`. */
function findSubject(name: readonly Phrase[], language: Language): Phrase | undefined {
  const head = findHead(name, language)
  if (head) return head.isCertain ? head.phrase : undefined
  return name.find(({ brand, isNeutral }) => brand && !isNeutral) ?? name.find(({ product }) => product)
}

/** Returns the other product that a remark makes of the subject: `milk (coconut)`, but not `tomatoes, chopped`. */
function joinWithRemark(subject: Phrase, remark: Phrase | undefined, language: Language): Phrase | undefined {
  if (remark?.words[0]?.linkText !== ',' || remark.isNeutral) return undefined
  const words = getGrammar(language).isHeadLast
    ? [...remark.words, ...subject.words]
    : [...subject.words, ...remark.words]
  return findPhrase(
    words.map(word => (word.linkText === ',' ? { ...word, link: 'none' } : word)),
    language
  )
}

const isChangedByPurpose = (subject: Phrase, remark: Phrase | undefined): boolean =>
  subject.words.length === 1 &&
  hasWord(subject, MULTI_PURPOSE_WORD) &&
  PURPOSE_LINK.test(remark?.words[0]?.linkText ?? '')

/** Whether the subject's icon still depicts a name that also has `phrase`. */
function isHarmless(phrase: Phrase, subject: Phrase, icon: string): boolean {
  if (phrase.icon === icon) return true
  const varietyAisles = VARIETY_AISLES.get(icon)
  if (phrase.isNeutral) {
    // A neutral word may also be a product, and the subject its ingredient: `doce de pera`.
    const mayBeHead =
      subject.words[0]?.link === 'of' && FOOD.some(aisle => aisle === phrase.product && aisle !== subject.product)
    return !mayBeHead && (varietyAisles !== undefined || !hasWord(phrase, FLAVOUR_WORD))
  }
  // `Müller rice` is a dessert, and after a brand of biscuits, chocolate is a flavour.
  if (phrase.brand && !phrase.product) return icon !== '🍫' && phrase.brand === (subject.product ?? subject.brand)
  return varietyAisles !== undefined && (phrase.product === undefined || varietyAisles.includes(phrase.product))
}

function chooseIcon(reading: Reading, language: Language): string | undefined {
  const { aisle, modifiers, phrases } = reading
  const name = findNameProper(phrases)
  const found = findSubject(name, language)
  if (!found) return undefined
  const remark = phrases[phrases.indexOf(name.at(-1) ?? found) + 1]
  const subject = joinWithRemark(found, remark, language) ?? found
  const { icon } = subject
  // A brand or a modifier that moves a product to another aisle makes it another product, but freezing does not.
  const isSameProduct = aisle === (found.product ?? found.brand) || (aisle === 'frozen' && modifiers.has('frozen'))
  if (icon === undefined || !isSameProduct) return findPackage(reading)
  // The picture shows a sack of dried ones.
  if (icon === 'pulses' && modifiers.has('preserved')) return findPackage(reading)
  const isPowder = modifiers.has('dried') && aisle === 'dairy'
  if (isPowder || isChangedByPurpose(subject, remark)) return undefined
  return name.every(phrase => phrase === found || isHarmless(phrase, subject, icon)) ? icon : undefined
}

const createDepicter = (language: Language): ((name: string) => Depiction) =>
  memoize(name => {
    const reading = readName(name, language)
    return { icon: chooseIcon(reading, language), aisle: reading.aisle, knowsAllWords: reading.unknownCount === 0 }
  }, MAX_ITEMS_PER_LIST)

/** Cached, because every view of a list needs the icon of every row. */
const getDepicter = cacheByLanguage(createDepicter)

/** Whether a user has filed food as something that is not, or the reverse. `other` may mean either. */
const contradicts = (stored: string, guessed: Aisle | undefined): boolean =>
  isAisle(stored) && stored !== 'other' && guessed !== undefined && FOOD.includes(stored) !== FOOD.includes(guessed)

/**
 * Returns the icon that depicts an item, if one clearly does. `language` is the viewer's. The writer's may differ, and
 * the item's aisle then tells which was meant: `salsa` is parsley in `produce`, and sauce in `pantry`.
 */
export function findProductIcon(item: { name: string; aisle: string }, language: Language): string | undefined {
  const [name, aisle] = [item.name, getBuiltInAisle(item.aisle)]
  const languages = listLexiconLanguages(language)
  const own = getDepicter(languages[0])(name)
  if (own.knowsAllWords && (own.aisle === aisle || !isAisle(aisle))) return own.icon
  const all = languages.map(other => getDepicter(other)(name))
  const best =
    all.find(depiction => depiction.knowsAllWords && depiction.aisle === aisle) ??
    all.find(depiction => depiction.knowsAllWords) ??
    all.find(depiction => depiction.aisle === aisle) ??
    own
  return contradicts(aisle, best.aisle) ? undefined : best.icon
}
