import { getTranslatorForLanguage, type Language, SUPPORTED_LANGUAGES } from '../../i18n/index.ts'
import { stemItemName } from '../items/name-stems.ts'
import { AISLES, type Aisle, isAisle } from './aisle.ts'

/** Returns an aisle's name as users read it; empty for an item that has none. */
export const formatAisle = (aisle: string, language: Language): string =>
  isAisle(aisle) ? getTranslatorForLanguage(language)(`aisle.${aisle}`) : ''

/** The names that spreadsheets and other programs give the aisles, besides the keys and our own names. */
const SYNONYMS: Partial<Record<Aisle, string>> = {
  produce:
    'fruta|legumes|frutas e legumes|hortifruti|fruit|vegetables|fruits and vegetables|verduras|frutas y verduras|frutería',
  bakery: 'pão|pastelaria|bread|pan',
  dairy: 'laticínios|lacticínios|dairy|lácteos',
  deli: 'frios|delicatessen|embutidos',
  meat: 'carne|butcher',
  fish: 'peixe|seafood|pescado',
  frozen: 'frozen food|freezer',
  pantry: 'conservas|pantry|dry goods|canned goods|alimentación',
  snacks: 'snacks|doces|sweets|dulces',
  drinks: 'beverages',
  household: 'limpeza|casa|cleaning|limpieza|hogar|droguería',
  'personal-care': 'higiene|toiletries|health and beauty',
  pets: 'pet supplies'
}

const toLookupKey = (text: string): string => stemItemName(text.replaceAll('&', 'and'))

const AISLES_BY_LABEL: ReadonlyMap<string, Aisle> = new Map(
  AISLES.flatMap(aisle =>
    [
      aisle,
      ...SUPPORTED_LANGUAGES.map(language => formatAisle(aisle, language)),
      ...(SYNONYMS[aisle]?.split('|') ?? [])
    ].map(label => [toLookupKey(label), aisle] as const)
  )
)

/** Finds the aisle that an imported category stands for. */
export const findAisleByLabel = (label: string): Aisle | undefined => AISLES_BY_LABEL.get(toLookupKey(label))
