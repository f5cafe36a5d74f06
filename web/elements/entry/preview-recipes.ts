// The recipes of a preview: those in its text, and those that were opened from a link, a tile or a suggestion. The text
// stays as it was written, and servings always apply to the original amounts.

import { MAX_KEPT_RECIPE_BYTES } from '../../../src/model/limits.ts'
import { toIngredientFields } from '../../../src/model/recipes/adding.ts'
import {
  type ConfirmedRecipe,
  type CupboardChoice,
  findUncheckedIndexes,
  measureIngredients,
  type OpenedRecipe,
  type Recipe
} from '../../../src/model/recipes/recipe.ts'
import type { QuickEntryParseResult } from '../../../src/text/entries.ts'
import { toRecipe } from '../../../src/text/exports/recipe.ts'
import { readAsIngredients } from '../../../src/text/recipes/ingredient-entries.ts'
import { readIngredients } from '../../../src/text/recipes/ingredients.ts'
import { listScalingDoubts, scaleIngredient } from '../../../src/text/recipes/scaling.ts'
import { isInRecipe, type TextRecipe } from '../../../src/text/recipes/splitting.ts'
import { startsUnchecked } from '../../../src/text/recipes/staples.ts'
import { stripMarkup } from '../../../src/text/strip-markup.ts'
import { getInputLanguage } from '../../shared/texts.ts'
import { readCupboard } from './preview-cupboard.ts'
import type { PreviewEntry, PreviewItem } from './preview-items.ts'

type Reading = QuickEntryParseResult & { ok: true }

/** What the user has set for a recipe. */
interface RecipeSettings {
  chosenServings: number | undefined
  keeps: boolean
  name: string
}

export interface PreviewRecipe extends TextRecipe {
  /** Identifies the recipe while the text around it is edited. */
  key: string
  settings: RecipeSettings
  /** Undefined for a recipe in the text. */
  opened?: OpenedRecipe
}

/** The lines of each opened recipe are numbered from a multiple of this, so that they follow those of the text. */
const LINES_PER_RECIPE = 1_000_000

export const isOpenedLine = (line: number): boolean => line >= LINES_PER_RECIPE

export const fitsList = ({ ingredients }: Recipe): boolean => measureIngredients(ingredients) <= MAX_KEPT_RECIPE_BYTES

export class PreviewRecipes {
  /** The recipes of the last reading. */
  shown: PreviewRecipe[] = []
  /** Set if the user has declared a text without any sign of a recipe to be one. */
  isOwnDish = false
  private opened: PreviewRecipe[] = []
  private openedCount = 0
  private readonly settingsByKey = new Map<string, RecipeSettings>()
  private readonly uncheckedAtStart = new Set<string>()

  get hasOpened(): boolean {
    return this.opened.length > 0
  }

  /** Opens a recipe with last time's choices, unless it is open. */
  open(recipe: OpenedRecipe): void {
    const { id, title, url, servings, chosenServings, ingredients } = recipe
    if (this.opened.some(other => (id ? other.opened?.id === id : other.url === url))) return
    const firstLine = ++this.openedCount * LINES_PER_RECIPE
    this.opened.push({
      key: String(firstLine),
      title,
      url,
      servings: servings ? { count: servings, line: firstLine } : undefined,
      firstLine,
      lastLine: firstLine + ingredients.length,
      settings: { chosenServings: chosenServings ?? undefined, keeps: title !== '' && fitsList(recipe), name: title },
      opened: recipe
    })
  }

  close(key: string): void {
    this.opened = this.opened.filter(recipe => recipe.key !== key)
  }

  clear(): void {
    this.opened = []
    this.shown = []
    this.isOwnDish = false
    this.settingsByKey.clear()
    this.uncheckedAtStart.clear()
  }

  /** Returns the text's reading, followed by the ingredients of the opened recipes. */
  appendTo(written: Reading): Reading {
    const isOwnDish = this.isOwnDish && !written.recipes && written.entries.length > 0
    const reading = isOwnDish ? readAsDish(written) : written
    const inText = reading.recipes ?? []
    this.shown = [...inText.map((recipe, index) => this.withSettings(recipe, index)), ...this.opened]
    const others = this.opened.map(({ opened, firstLine }) =>
      readIngredients(opened?.ingredients ?? [], getInputLanguage(), firstLine + 1)
    )
    const all = [reading, ...others]
    return {
      ...reading,
      entries: all.flatMap(({ entries }) => entries),
      texts: all.flatMap(({ texts }) => texts),
      doubts: all.flatMap(({ doubts }) => doubts),
      outline: [...reading.outline, ...others.flatMap(({ asides }) => asides)]
    }
  }

  /** Returns an ingredient for the chosen servings, and any other entry as it is. */
  toIngredient(entry: PreviewEntry): PreviewEntry {
    const recipe = this.shown.find(range => isInRecipe(entry, range))
    if (!recipe) return entry
    const fields = toIngredientFields(getTitle(recipe), true)
    return { ...scaleIngredient(entry, getFactor(recipe), getInputLanguage()), ...fields }
  }

  /** Checks or unchecks the ingredients that are new, or whose start has changed with what is known of the cupboard. */
  applyStartStates(entries: readonly PreviewEntry[], uncheckedKeys: Set<string>): void {
    const cupboard = readCupboard()
    for (const recipe of this.shown) {
      const { opened, firstLine } = recipe
      const leftOut = opened?.id ? findUncheckedIndexes(opened) : undefined
      for (const entry of entries.filter(other => isInRecipe(other, recipe))) {
        const wasLeftOut = leftOut?.has(entry.line - firstLine - 1)
        const isUnchecked = startsUnchecked(entry, getInputLanguage(), cupboard, wasLeftOut)
        if (isUnchecked === this.uncheckedAtStart.has(entry.key)) continue
        for (const keys of [uncheckedKeys, this.uncheckedAtStart]) keys[isUnchecked ? 'add' : 'delete'](entry.key)
      }
    }
  }

  /** Returns the cupboard goods of a recipe whose checkbox the user has changed. */
  listCupboardChoices(
    recipe: PreviewRecipe,
    items: readonly PreviewItem[],
    uncheckedKeys: ReadonlySet<string>
  ): [string, CupboardChoice][] {
    const isChanged = ({ key }: PreviewEntry) => uncheckedKeys.has(key) !== this.uncheckedAtStart.has(key)
    return items
      .filter(({ entry, isInCupboard }) => isInCupboard && isInRecipe(entry, recipe) && isChanged(entry))
      .map(({ entry }) => [entry.name, uncheckedKeys.has(entry.key) ? 'have' : 'buy'])
  }

  listDoubts(entries: readonly PreviewEntry[]): Reading['doubts'] {
    return this.shown.flatMap(recipe =>
      entries.flatMap(entry =>
        isInRecipe(entry, recipe) ? listScalingDoubts(entry, getFactor(recipe), getInputLanguage()) : []
      )
    )
  }

  private withSettings(recipe: TextRecipe, index: number): PreviewRecipe {
    const { title, servings } = recipe
    const key = `${index} ${servings?.count} ${title}`
    const settings = this.settingsByKey.get(key) ?? {
      chosenServings: undefined,
      keeps: title !== '' || this.isOwnDish,
      name: title
    }
    this.settingsByKey.set(key, settings)
    return { ...recipe, key, settings }
  }
}

/** The whole text is the dish. A heading above it is likely its name. */
function readAsDish(reading: Reading): Reading {
  const { entries, outline } = reading
  const [first] = outline
  const isNamed = first && (first.kind === 'title' || first.kind === 'label') && first.line < (entries[0]?.line ?? 0)
  const title = isNamed ? first.text : ''
  return {
    ...reading,
    ...readAsIngredients(reading, getInputLanguage()),
    recipes: [{ title, url: '', servings: undefined, firstLine: 1, lastLine: LINES_PER_RECIPE - 1 }]
  }
}

const getFactor = ({ servings, settings }: PreviewRecipe): number =>
  servings ? (settings.chosenServings ?? servings.count) / servings.count : 1

export const getTitle = ({ title, settings }: PreviewRecipe): string =>
  settings.keeps ? settings.name.replace(/[\s\p{Cc}]+/gu, ' ').trim() : title

/** @param reading the entries with their original amounts */
function toValue(recipe: PreviewRecipe, text: string, reading: Pick<Reading, 'entries' | 'texts'>): Recipe {
  const { url, servings, ingredients, method } =
    recipe.opened ?? toRecipe(stripMarkup(text).text, reading, recipe, getInputLanguage())
  return { title: getTitle(recipe), url, servings, ingredients, method }
}

/** What Add sends for a recipe, or the message key of the reason why it cannot. Undefined if none of it is checked. */
export function confirmRecipe(
  recipe: PreviewRecipe,
  text: string,
  reading: Pick<Reading, 'entries' | 'texts'>,
  checked: readonly PreviewEntry[],
  isChecked: (index: number) => boolean,
  cupboard: ConfirmedRecipe['cupboard']
): ConfirmedRecipe | 'recipe.needsName' | 'recipe.tooLong' | undefined {
  const items = checked.flatMap((entry, index) => (isInRecipe(entry, recipe) ? index : []))
  if (items.length === 0) return undefined
  const { opened, settings, servings, firstLine } = recipe
  const value = toValue(recipe, text, reading)
  const confirmed = { title: value.title, items, chosenServings: null, unchecked: [], cupboard }
  if (!opened?.id && !settings.keeps) return confirmed
  if (value.title === '') return 'recipe.needsName'
  if (!fitsList(value)) return 'recipe.tooLong'
  const ingredients = reading.entries.flatMap((entry, index) => (isInRecipe(entry, recipe) ? { entry, index } : []))
  const positions = ingredients.map(({ entry }, position) => (opened ? entry.line - firstLine - 1 : position))
  // `salt and pepper` is one ingredient with two items.
  const added = positions.filter((_, position) => isChecked(ingredients[position]?.index ?? 0))
  const unchecked = value.ingredients.filter((_, position) => positions.includes(position) && !added.includes(position))
  const chosenServings = settings.chosenServings === servings?.count ? null : (settings.chosenServings ?? null)
  return { ...confirmed, chosenServings, unchecked, ...(opened?.id ? { id: opened.id } : { recipe: value }) }
}
