import { visitHtml } from './html.ts'
import { isRecipeNode, type SchemaNode } from './schema-node.ts'

interface MicrodataItem extends SchemaNode {
  name: string[]
  recipeYield: string[]
  recipeIngredient: string[]
}

/** The items that an element is within. */
interface Scope {
  /** The nearest item, if that is a recipe. An author's or a review's `name` is not the recipe's. */
  item: MicrodataItem | undefined
  /** The nearest recipe. Ingredients belong to it even from within another item, because only recipes have them. */
  recipe: MicrodataItem
}

interface OpenElement {
  scope: Scope
  onClose?: (contentEnd: number) => void
}

const MAX_TYPES = 10
/** `ingredients` is the former name of `recipeIngredient`, and the singular a common misspelling. */
const INGREDIENT_PROPERTY = /(?:^|[\s/:])(?:recipeIngredient|ingredient)s?(?:\s|$)/i
const NAME_PROPERTY = /(?:^|[\s/])name(?:\s|$)/
const YIELD_PROPERTY = /(?:^|[\s/])(?:recipeYield|yield)(?:\s|$)/i

const createItem = (): MicrodataItem => ({ name: [], recipeYield: [], recipeIngredient: [] })

/**
 * Finds the recipes in a page's microdata, and the ingredients outside any, as when a page closes its recipe's element
 * too early. A value is the HTML of its element, or its `content`.
 * @throws PageTooComplexError
 */
export function findMicrodata(html: string): { recipes: SchemaNode[]; strayIngredients: string[] } {
  const recipes: MicrodataItem[] = []
  const pageScope: Scope = { item: undefined, recipe: createItem() }
  const openElements: OpenElement[] = []
  let ingredientCount = 0

  function enterScope(parent: Scope, { itemscope, itemtype }: Record<string, string>): Scope {
    if (itemscope === undefined && itemtype === undefined) return parent
    if (!isRecipeNode({ '@type': itemtype?.split(/\s+/, MAX_TYPES) })) return { item: undefined, recipe: parent.recipe }
    const recipe = createItem()
    recipes.push(recipe)
    return { item: recipe, recipe }
  }

  visitHtml(html, {
    onOpen(_name, attributes, contentStart) {
      const parent = openElements.at(-1)?.scope ?? pageScope
      const scope = enterScope(parent, attributes)
      const { itemprop, content } = attributes
      if (!itemprop) return void openElements.push({ scope })
      const countBefore = ingredientCount
      const onClose = (contentEnd: number) => {
        const value = content || html.slice(contentStart, contentEnd)
        if (NAME_PROPERTY.test(itemprop)) parent.item?.name.push(value)
        if (YIELD_PROPERTY.test(itemprop)) parent.recipe.recipeYield.push(value)
        // An element around other ingredients would repeat them.
        if (INGREDIENT_PROPERTY.test(itemprop) && ingredientCount === countBefore) {
          parent.recipe.recipeIngredient.push(value)
          ingredientCount++
        }
      }
      openElements.push({ scope, onClose })
    },
    onClose: (_name, contentEnd) => openElements.pop()?.onClose?.(contentEnd)
  })
  return { recipes, strayIngredients: pageScope.recipe.recipeIngredient }
}
