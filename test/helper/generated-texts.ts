// Generates what people paste and import: lists, recipes and tables. No product occurs twice in one of them.

import { createSeededTestRandom } from './seed.ts'
import { buildRowXml, buildSheetXml, buildWorkbook } from './workbooks.ts'

const WORDS = {
  'en-GB': {
    products: ['milk', 'rice', 'apples', 'cheese', 'soap', 'crème fraîche', 'fish & chips', 'tea <green>', 'Total 0%'],
    headings: ['Dairy', 'Tuesday', 'Pets', 'Lidl', 'Timber'],
    columns: ['Item', 'Quantity', 'Price', 'Category'],
    prices: ['£1.20', '2.50', '$3'],
    recipe: ['Soup', 'Serves 2', 'Ingredients', 'Method', 'Put everything into a pot and boil it.'],
    ingredients: ['200 g lentils', '2 onions, chopped', '1 tsp cumin', '½ cup cream', '2-3 carrots', 'salt and pepper']
  },
  'pt-PT': {
    products: ['leite', 'arroz', 'maçãs', 'queijo', 'sabão', 'pão "alentejano"', 'sal & pimenta', 'chá <verde>'],
    headings: ['Laticínios', 'Terça', 'Animais', 'Lidl', 'Timber'],
    columns: ['Artigo', 'Quantidade', 'Preço', 'Categoria'],
    prices: ['1,20 €', '2,50', '3 $'],
    recipe: ['Sopa', 'Para 2 pessoas', 'Ingredientes', 'Preparação', 'Coza tudo numa panela grande.'],
    ingredients: ['200 g de lentilhas', '2 cebolas picadas', '1 colher de chá de sal', '1/2 l de natas', '3 cenouras']
  },
  'de-DE': {
    products: ['Milch', 'Reis', 'Äpfel', 'Käse', 'Seife', 'Paprika', 'Öl & Essig', 'Tee <grün>'],
    headings: ['Getränke', 'Dienstag', 'Tiere', 'Lidl', 'Timber'],
    columns: ['Artikel', 'Menge', 'Preis', 'Kategorie'],
    prices: ['1,20 €', '2,50', '3 $'],
    recipe: ['Suppe', 'Für 2 Personen', 'Zutaten', 'Zubereitung', 'Alles in einem Topf kochen.'],
    ingredients: ['200 g Linsen', '2 Zwiebeln, gehackt', '1 TL Zimt', '½ l Sahne', '2-3 Möhren', 'Salz und Pfeffer']
  }
}
export type GeneratedLocale = keyof typeof WORDS
export const GENERATED_LOCALES = Object.keys(WORDS) as GeneratedLocale[]

export function createTextGenerator(name: string, locale: GeneratedLocale) {
  const random = createSeededTestRandom(name)
  const words = WORDS[locale]
  const pick = <T>(values: readonly T[]): T => values[Math.floor(random() * values.length)] as T
  const maybe = (text: string, chance = 0.3): string => (random() < chance ? text : '')
  function pickSome<T>(values: readonly T[], min: number): T[] {
    const rest = [...values]
    const length = min + Math.floor(random() * (values.length - min + 1))
    return Array.from({ length }, () => rest.splice(Math.floor(random() * rest.length), 1)[0] as T)
  }

  function list(): string {
    const bullet = pick(['', '- ', '- [ ] ', '* '])
    const formatHeading = pick([(text: string) => `\n## ${text}\n\n`, (text: string) => `${text}:\n`])
    const lines = pickSome(words.products, 3).map(
      product =>
        maybe(formatHeading(pick(words.headings))) +
        `${bullet}${maybe(pick(['2 ', '12 ', '500 g ', '1,5 kg ', '1.5 l ']), 0.6)}${product}` +
        `${maybe(` ${words.prices[0]}`)}${maybe(' @Aldi', 0.1)}${maybe('\n  > bio', 0.1)}`
    )
    return maybe('\n', 0.1) + maybe('# Week\n\n') + [...lines, maybe(`${bullet}6 bagels ${words.prices[0]}`)].join('\n')
  }

  function rows(): string[][] {
    const [price, amounts] = [
      pick(words.prices),
      pick([
        ['1.500 kg', '3'],
        ['1.500 g', '2'],
        ['1,250', '12', '']
      ])
    ]
    const toRow = (product: string) => [product, pick(amounts), maybe(price, 0.6), maybe(pick(words.headings), 0.5)]
    return [words.columns, ...pickSome(words.products, 2).map(toRow), ['bagels', '6', price, words.headings[0] ?? '']]
  }

  const table = (delimiter = '\t'): string =>
    rows()
      .map(row => row.map(cell => (/[,"]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)).join(delimiter))
      .join('\n')

  function workbook(): Buffer {
    const toRowXml = (row: string[]) => buildRowXml(row.join('|').replaceAll('&', '&amp;').replaceAll('<', '&lt;'))
    const all = rows()
    const sheets = [all.slice(0, 2), all.toSpliced(1, 1)].map(some => buildSheetXml(some.map(toRowXml).join('')))
    return buildWorkbook({ sheets })
  }

  function json(): string {
    const [first = '', ...others] = pickSome(words.products, 3)
    const [heading = '', another = ''] = pickSome(words.headings, 2)
    return JSON.stringify({ [heading]: [{ name: first, qty: 2, price: 1.5 }], [another]: others })
  }

  function recipe(): string {
    const [title, servings, heading, ...method] = words.recipe
    const lines = pickSome(words.ingredients, 3).map(line => line + maybe(' @Aldi', 0.1))
    return [title, servings, '', heading, ...lines, '', ...method].join('\n')
  }

  return { pick, pickSome, maybe, words, list, table, workbook, json, recipe }
}
