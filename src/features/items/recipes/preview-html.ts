// Renders a recipe's ingredients as a page, for browsers without scripts and for members who may only read the list.

import type { FastifyReply } from 'fastify'
import { getInputLanguage, getRequestTranslator } from '../../../http/request/language.ts'
import type { FormErrors } from '../../../http/response/respond.ts'
import type { Language } from '../../../i18n/index.ts'
import { hasRole } from '../../../lists/access.ts'
import { completeItems, toContent } from '../../../lists/items/add/complete.ts'
import { type ItemTarget, mergeAdditions } from '../../../lists/items/merge.ts'
import { type ItemService, type NewItem, toNewItem } from '../../../lists/items/service.ts'
import { findListedDishes } from '../../../lists/recipes/keeping.ts'
import { recipeForm } from '../../../lists/recipes/schema.ts'
import type { KeptRecipeService } from '../../../lists/recipes/service.ts'
import { formatItemQuantityLabel } from '../../../model/amounts/quantity.ts'
import { quickEntryForm } from '../../../model/items/schema.ts'
import { MAX_SERVINGS } from '../../../model/limits.ts'
import { describeSum, toIngredientFields } from '../../../model/recipes/adding.ts'
import type { OpenedRecipe } from '../../../model/recipes/recipe.ts'
import { generateRandomId } from '../../../shared/crypto.ts'
import { notFoundError } from '../../../shared/errors.ts'
import type { FieldError } from '../../../shared/field-error.ts'
import { groupBy } from '../../../shared/group-by.ts'
import { guessPriceBasis } from '../../../text/prices/packs.ts'
import { readIngredients } from '../../../text/recipes/ingredients.ts'
import { listScalingDoubts, scaleIngredient } from '../../../text/recipes/scaling.ts'
import { isCupboardGood } from '../../../text/recipes/staples.ts'
import { buildFilteredListUrl } from '../forms/filter.ts'

export interface RecipePreviewState {
  recipe: OpenedRecipe
  servings: number | null
  /** The indexes of the ingredients that are left out. */
  unchecked: ReadonlySet<number>
  uncheckedAtStart: ReadonlySet<number>
  keeps: boolean
  /** The recipe's name, as the user has typed it. */
  title: string
  /** The text that was beside the recipe, and is added with it. */
  entry: string
  viewedShop: string | undefined
  /** The lines of a pasted recipe that are no ingredients. Only the first page names them. */
  leftOut?: string[] | undefined
  /** What becomes of a pasted method. Only the first page says it. */
  methodRemark?: FieldError | undefined
}

export const previewFields = { title: recipeForm.fields.title, ...quickEntryForm.fields }

interface Ingredient {
  index: number
  item: NewItem
  isChecked: boolean
  isInCupboard: boolean
  doubts: FieldError[]
}

/** Returns the recipe's items for the chosen servings. */
export function listIngredients(state: RecipePreviewState, language: Language): Ingredient[] {
  const { recipe, servings, unchecked, title } = state
  const factor = servings && recipe.servings ? servings / recipe.servings : 1
  const { entries, doubts } = readIngredients(recipe.ingredients, language)
  return entries.map(entry => ({
    index: entry.line,
    item: {
      ...toNewItem(scaleIngredient(entry, factor, language)),
      ...toIngredientFields(title, true)
    },
    isChecked: !unchecked.has(entry.line),
    isInCupboard: isCupboardGood(entry, language),
    doubts: [...doubts.filter(({ line }) => line === entry.line), ...listScalingDoubts(entry, factor, language)].map(
      ({ why }) => why
    )
  }))
}

export async function renderRecipePreview(
  { itemService, keptRecipeService }: { itemService: ItemService; keptRecipeService: KeptRecipeService },
  reply: FastifyReply,
  state: RecipePreviewState,
  formErrors: FormErrors
): Promise<string> {
  const { request } = reply
  const { db, list } = request
  const view = await itemService.findListView(db, list)
  if (!view) throw notFoundError()
  const [language, t] = [getInputLanguage(request), getRequestTranslator(request)]
  const written = listIngredients(state, language)
  // As an addition does, this gives the items their usual shops and the names of listed rows.
  const addition = { items: written.map(({ item }) => item), ifListed: 'report', viewedShop: state.viewedShop } as const
  const remembered = await itemService.findRememberedNames(
    db,
    list,
    addition.items.map(({ name }) => name)
  )
  const completed = completeItems(addition, { listed: view.items, replaced: [], remembered, language })
  const ingredients = written.map((ingredient, index) => ({ ...ingredient, item: completed[index] as NewItem }))

  const describe = (part: readonly Ingredient[]) => {
    const lines = part.map(({ item, isChecked }) => ({ ...item, content: toContent(item), addsUp: isChecked }))
    const targets = mergeAdditions(view.items, lines, { language, mode: 'report', findPriceBasis: guessPriceBasis })
    return lines.map((line, index): [Ingredient | undefined, string] => {
      const target = targets[index] as ItemTarget
      const sum = describeSum(line, target, targets, language)
      const isListed = target.row.item?.doneAt === null
      return [part[index], sum ? t(sum.key, sum.params) : isListed ? t('preview.js.listed') : '']
    })
  }
  const remarks = new Map(
    [true, false].flatMap(value => describe(ingredients.filter(({ isChecked }) => isChecked === value)))
  )

  const { id, title, url, servings, ingredients: lines, method } = state.recipe
  const listed = id ? findListedDishes(await keptRecipeService.findSummaries(db, list), view.items) : []
  return reply.page('recipes/preview', {
    isOnList: listed.some(dish => dish.id === id),
    version: view.list.version,
    ...state,
    ...formErrors,
    base: list.base,
    listUrl: buildFilteredListUrl(list, { page: 1, shop: state.viewedShop }),
    mayWrite: hasRole(list.role, 'writer'),
    recipeJson: JSON.stringify({ id, title, url, servings, ingredients: lines, method: id ? undefined : method }),
    start: [...state.uncheckedAtStart].join(),
    startsWithout: ingredients.flatMap(({ index, item }) => (state.uncheckedAtStart.has(index) ? item.name : [])),
    method: method ?? (await keptRecipeService.find(db, list, id))?.method ?? '',
    // A line has one checkbox, even if it names two products.
    rows: Array.from(groupBy(ingredients, ({ index }) => index).values(), group => {
      const ingredient = group[0] as Ingredient
      return {
        ...ingredient,
        isInCupboard: group.every(({ isInCupboard }) => isInCupboard),
        products: group.map(product => {
          const { name, thousandths, unit, note, shop } = product.item
          return {
            name,
            amount: formatItemQuantityLabel(thousandths, unit, language),
            details: [...note.split('\n'), shop && `@${shop}`].filter(Boolean).join(' · '),
            remark: remarks.get(product)
          }
        }),
        doubts: ingredient.doubts.map(({ key, params }) => t(key, params))
      }
    }),
    fields: previewFields,
    maxServings: MAX_SERVINGS,
    operation: generateRandomId()
  })
}
