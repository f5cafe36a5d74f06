import { PageTooComplexError, visitHtml } from './html.ts'
import { parseLenientJson } from './lenient-json.ts'
import { isRecipeNode, isSchemaNode, type SchemaNode } from './schema-node.ts'

const MAX_SCRIPTS = 1000
/** Parsed JSON takes up to fifty times the memory of its text. */
const MAX_VALUES = 200_000
/** The properties that lead to what a page is about. Others lead to related things, such as further recipes. */
const MAIN_PROPERTIES = ['@graph', 'mainEntity']

/** Returns an upper bound on the number of values in a JSON text, in which any entity may be a comma. */
function countValues(text: string): number {
  let count = 1
  for (const character of text) if (',[{&'.includes(character)) count++
  return count
}

/** Returns the texts of the JSON-LD scripts that mention a recipe. */
function listScripts(html: string): string[] {
  const scripts: string[] = []
  let scriptStart: number | undefined
  try {
    visitHtml(html, {
      onOpen(name, { type = '' }, contentStart) {
        if (name === 'script' && /ld\+json/i.test(type)) scriptStart = contentStart
      },
      onClose(_name, contentEnd) {
        if (scriptStart !== undefined) scripts.push(html.slice(scriptStart, contentEnd))
        scriptStart = undefined
      }
    })
  } catch (error) {
    // The scripts before a part that nests too deeply are complete.
    if (!(error instanceof PageTooComplexError)) throw error
  }
  return scripts.filter(text => /recipe/i.test(text))
}

function parseScripts(html: string): unknown[] {
  const scripts = listScripts(html)
  const valueCount = scripts.reduce((sum, text) => sum + countValues(text), 0)
  if (scripts.length > MAX_SCRIPTS || valueCount > MAX_VALUES) throw new PageTooComplexError()
  return scripts.map(parseLenientJson)
}

/**
 * Finds the recipes in a page's JSON-LD, the main ones first.
 * @throws PageTooComplexError
 */
export function findJsonLdRecipes(html: string): SchemaNode[] {
  const recipes: SchemaNode[] = []
  const main: unknown[] = [parseScripts(html)]
  const related: unknown[] = []
  // The loops also visit what they append. Recursion would overflow the stack on deep JSON.
  for (const queue of [main, related]) {
    for (const value of queue) {
      if (Array.isArray(value)) for (const element of value) queue.push(element)
      if (!isSchemaNode(value)) continue
      if (isRecipeNode(value)) recipes.push(value)
      for (const [name, child] of Object.entries(value)) (MAIN_PROPERTIES.includes(name) ? queue : related).push(child)
    }
  }
  return recipes
}
