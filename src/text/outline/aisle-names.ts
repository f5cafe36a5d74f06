// Recognises the names of aisles in headings and category columns.

import { AISLES, type Aisle } from '../../model/aisles/aisle.ts'
import type { AisleNames } from '../../model/aisles/item-aisle.ts'
import { stemItemName } from '../../model/names/stems.ts'
import { foldCaseAndAccents, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import { ITEM_WORDS, OUTLINE_WORDS, toMeanings, toPattern } from '../words/index.ts'
import { cacheByVocabulary, cacheRegex } from '../words/vocabulary.ts'

/** The folded names of each aisle besides its key, in singular or plural. A heading may combine several with "and". */
const NAMES: Readonly<Record<Aisle, string>> = {
  produce:
    'fruta|legume|verdura|vegetais|hortalica|horticola|hortifruti|hortifruticola|hortofruticola|frutaria|' +
    'fruit|veg|vegetable|veggie|herb|salad|greens|greengrocer|fruteria|verduleria|hortaliza|vegetales',
  bakery: 'padaria|pastelaria|pao|bolo|confeitaria|bread|baked goods|cake|panaderia|pasteleria|bolleria|pan',
  dairy:
    'laticinio|lacticinio|lacteo|leite|ovo|queijo|iogurte|derivado|egg|milk|cheese|chilled|refrigerated|refrigerado|leche|huevo|queso|yogures',
  deli: 'charcutaria|frios|enchido|delicatessen|cold cuts|charcuteria|embutido|fiambre',
  meat: 'talho|acougue|carne|aves|proteina|butcher|poultry|protein|carniceria|polleria',
  fish: 'peixaria|peixe|marisco|frutos do mar|seafood|fishmonger|pescaderia|pescado',
  frozen: 'congelado|ultracongelado|gelado|freezer|helado',
  pantry:
    'mercearia|despensa|conserva|enlatado|massas|arroz|graos|cereais|tempero|especiaria|condimento|molhos|' +
    'cupboard|store cupboard|staple|pantry staple|dry|canned|tinned|tins|cans|jars|pasta|rice|grain|cereal|baking|spice|seasoning|' +
    'condiment|sauces|oils|alimentacion|abarrotes|almacen|legumbre|especia|salsas|aceites',
  snacks: 'doce|aperitivo|bolacha|biscoito|guloseima|sweet|candy|confectionery|biscuit|crisps|dulce|galleta|golosina',
  drinks:
    'bebida|garrafeira|vinho|cerveja|sumo|refrigerante|beverage|soft drink|alcohol|wine|beer|spirits|refresco|vino',
  household:
    'casa|lar|limpeza|drogaria|detergente|lavandaria|home|cleaning|laundry|paper|hogar|limpieza|drogueria|aseo del hogar',
  'personal-care':
    'higiene|higiene pessoal|cuidado pessoal|cuidados pessoais|saude|beleza|perfumaria|toiletries|hygiene|health|beauty|' +
    'higiene personal|cuidado personal|aseo|aseo personal|salud|belleza|perfumeria',
  baby: 'bebe|baby care|puericultura',
  pets: 'animais|animais de estimacao|pet care|mascota|animales',
  other: 'outro|diversos|varios|misc|miscellaneous|otro'
}

/** Folded words that add nothing to an aisle's name: `Aisle 5`, `Produtos de limpeza`, `Frozen foods`. */
const FILLER_WORDS =
  /\b(?:aisles?|section|department|counter|corredor|seccao|secao|pasillo|seccion|fresh|fresc[oa]s?|foods?|goods|items|supplies|essentials|basics|alternatives|products|(?:produtos?|productos?|artigos|articulos|alimentos|material)(?: d[eoa]| para)?)\b/g
const getConjunctionRegex = cacheRegex(() => `[,&/+]|\\b${toPattern(ITEM_WORDS.and)}\\b`)

const toLookupKey = (name: string): string => stemItemName(name.replace(FILLER_WORDS, '').replace(/[^\p{L}]/gu, ' '))

const getAislesByName = cacheByVocabulary(
  () =>
    new Map([
      ...AISLES.flatMap(aisle => [aisle, ...NAMES[aisle].split('|')].map(name => [toLookupKey(name), aisle] as const)),
      ...Array.from(toMeanings(OUTLINE_WORDS.aisles), ([name, aisle]) => [toLookupKey(name), aisle as Aisle] as const)
    ])
)

/** Matches what surrounds the name: an aisle's number, and a remark in brackets. */
const DECORATION = /^\P{L}*(?:(?:aisle|corredor|pasillo) ?\d+)?|\([^()]*\)|\b(?:aisle|corredor|pasillo) ?\d+/gu

/**
 * Returns the aisles that a heading names: two for `Meat & fish`. Returns none unless the whole heading names aisles, so
 * `Frutaria da Esquina` and `Talho 24` have none.
 */
export function findAislesByHeading(text: string): Aisle[] {
  if (text.length > MAX_TEXT_FIELD_LENGTH) return []
  const names = foldCaseAndAccents(text).replace(DECORATION, '')
  const keys = names.split(getConjunctionRegex()).map(toLookupKey).filter(Boolean)
  const aisles = keys.flatMap(key => getAislesByName().get(key) ?? [])
  return aisles.length < keys.length || /\d/.test(names) || /[@"]/.test(text) ? [] : Array.from(new Set(aisles))
}

/**
 * Finds the aisle that a heading or category names, such as `Laticínios`, `3. Dairy` or `🥦 Fruit & veg`; the first, if
 * it names several. Many names are also products (`pão`), so the caller must know that the text is no item.
 */
export const findAisleByHeading = (text: string): Aisle | undefined => findAislesByHeading(text)[0]

const toWords = (folded: string): string => folded.replace(/[^\p{L}\p{M}\p{N}@"]+/gu, ' ').trim()

/** Creates a function that finds the id of the aisle to which a list has given the name in a heading or category. */
export function createNamedAisleFinder(names: AisleNames = new Map()): (text: string) => string | undefined {
  const exact = Array.from(names, ([id, name]) => [foldCaseAndAccents(name), id] as const)
  const ids = new Map([...exact.map(([name, id]) => [toWords(name) || name, id] as const), ...exact])
  return text => {
    if (ids.size === 0 || text.length > MAX_TEXT_FIELD_LENGTH) return undefined
    const folded = foldCaseAndAccents(text)
    const bare = folded.replace(DECORATION, '')
    // The fullest form comes first, because what decorates one name may be part of another: `Aisle 5`, `Fresh fish`.
    const forms = [folded, ...[folded, bare, bare.replace(FILLER_WORDS, '')].map(toWords)]
    return forms.map(form => ids.get(form)).find(Boolean)
  }
}

/** Returns whether a heading is only an aisle's number: `Aisle 5`. */
export const isAisleNumber = (text: string): boolean => /^(?:aisle|corredor|pasillo) \d+$/i.test(text)

/** Returns the aisle for the items below a heading. Under `Meat & fish` there is none, so each item's is guessed. */
export const pickOnlyAisle = (aisles: readonly Aisle[]): Aisle | undefined =>
  aisles.length === 1 ? aisles[0] : undefined
