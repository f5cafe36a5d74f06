import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { requireExistingList } from '../../../http/auth/list-access.ts'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { getInputLanguage, getRequestTranslator } from '../../../http/request/language.ts'
import { sendConfirmation } from '../../../http/response/confirmation.ts'
import type { ServiceRejectionReason } from '../../../http/response/error-map.ts'
import { formIdempotencyKey, rejectForm } from '../../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendRejection } from '../../../http/response/respond.ts'
import type { ItemService } from '../../../lists/items/service.ts'
import { parseServings, recipeForm, validateRecipe } from '../../../lists/recipes/schema.ts'
import { quickEntryForm } from '../../../model/items/schema.ts'
import { MAX_PREVIEWED_RECIPE_BYTES } from '../../../model/limits.ts'
import {
  findUncheckedIndexes,
  measureIngredients,
  type OpenedRecipe,
  type RecipeUse
} from '../../../model/recipes/recipe.ts'
import { badRequestError, notFoundError } from '../../../shared/errors.ts'
import { type AnyFormDefinition, type FieldErrors, type RawFormValues, rawValue } from '../../../shared/form-schema.ts'
import { findRecipeLink } from '../../../shared/share-target.ts'
import { toRecipe } from '../../../text/exports/recipe.ts'
import { LINE_BREAK } from '../../../text/markup/text-lines.ts'
import { splitOutline } from '../../../text/preview-outline.ts'
import { readIngredients } from '../../../text/recipes/ingredients.ts'
import { describeMethod, isInMethod, readMethod } from '../../../text/recipes/method.ts'
import { isInRecipe } from '../../../text/recipes/splitting.ts'
import { startsUnchecked } from '../../../text/recipes/staples.ts'
import { stripMarkup } from '../../../text/strip-markup.ts'
import { parseAddText } from '../forms/add-form.ts'
import { saveTicksSentWithOtherAction } from '../forms/checkboxes.ts'
import { type EntryTextDeps, parseEntryText } from '../forms/entry-text.ts'
import { buildFilteredListUrl, parsePageAndShopFilter, parseViewedShop } from '../forms/filter.ts'
import { itemRowButtonsForm } from '../forms/row-forms.ts'
import { buildAdditionConfirmation } from '../presenters/add-response.ts'
import type { LegacyListJsonPresenter } from '../presenters/legacy-list-json.ts'
import { getAddItemFormState, type ListPageRenderer } from '../presenters/list-html.ts'
import { parseOpenedRecipe } from './confirmed-recipes.ts'
import { openRecipeLink, type RecipeLinkDeps } from './open-link.ts'
import { listIngredients, previewFields, type RecipePreviewState, renderRecipePreview } from './preview-html.ts'

type RecipePreviewDeps = RecipeLinkDeps &
  EntryTextDeps & { itemService: ItemService; renderList: ListPageRenderer; legacyListJson: LegacyListJsonPresenter }

/** The size limit of a request, less the form's other fields. */
const MAX_CARRIED_RECIPE_BYTES = 52_000

/** Without scripts, the buttons submit the rows' form. */
const recipeButtonsForm: AnyFormDefinition = {
  ...itemRowButtonsForm,
  hidden: [...itemRowButtonsForm.hidden, 'link', 'titled']
}

/** Renders the list with an error at the add field, which keeps its text and the offered link. */
function rejectRecipe(reply: FastifyReply, renderList: ListPageRenderer, reason: ServiceRejectionReason): unknown {
  const fields = getFormBody(reply.request)
  const entry = `${rawValue(fields, 'entry')}\n${rawValue(fields, 'link')}`.trim()
  return rejectForm(reply, reason, {
    field: quickEntryForm.fields.entry.name,
    page: errors => renderList(reply.request, reply, getAddItemFormState({ entry }, true), errors)
  })
}

/** `recipe` is the recipe as JSON, `picked` has the index of each checked ingredient, and `start` those that started unchecked. */
const previewForm: AnyFormDefinition = {
  fields: previewFields,
  hidden: ['operation', 'recipe', 'servings', 'next_servings', 'keep', 'vista', 'start'],
  repeated: ['picked']
}

/** A recipe opens with the list's choices for its cupboard, and a kept one with those of last time. */
async function toInitialState(
  { keptRecipeService }: RecipePreviewDeps,
  request: FastifyRequest,
  recipe: OpenedRecipe,
  { entry, viewedShop }: Pick<RecipePreviewState, 'entry' | 'viewedShop'>
): Promise<RecipePreviewState> {
  const language = getInputLanguage(request)
  const cupboard = new Map(await keptRecipeService.readCupboard(request.db, request.list))
  const leftOut = recipe.id ? findUncheckedIndexes(recipe) : undefined
  const { entries } = readIngredients(recipe.ingredients, language)
  const toBuy = entries.filter(item => !startsUnchecked(item, language, cupboard, leftOut?.has(item.line)))
  const unchecked = new Set(entries.flatMap(({ line }) => (toBuy.some(item => item.line === line) ? [] : line)))
  const { title, chosenServings, servings } = recipe
  const choices = { servings: chosenServings ?? servings, unchecked, uncheckedAtStart: unchecked }
  return { recipe, ...choices, keeps: title !== '', title, entry, viewedShop }
}

function parseState(fields: RawFormValues): RecipePreviewState {
  const recipe = parseOpenedRecipe(rawValue(fields, 'recipe'))
  const { value: servings = null, error } = parseServings(fields.next_servings ?? fields.servings)
  if (error) throw badRequestError('bad_field')
  const picked = new Set([fields.picked].flat().map(String))
  const unchecked = new Set([...recipe.ingredients.keys()].filter(index => !picked.has(String(index))))
  const start = rawValue(fields, 'start').match(/\d+/g)?.map(Number)
  return {
    recipe,
    servings,
    unchecked,
    uncheckedAtStart: fields.start === undefined ? unchecked : new Set(start),
    keeps: fields.keep !== undefined,
    title: recipe.id ? recipe.title : rawValue(fields, 'title').trim(),
    entry: rawValue(fields, 'entry'),
    viewedShop: parseViewedShop(fields)
  }
}

/** Takes the first recipe out of the add field's text. */
async function openPastedRecipe(request: FastifyRequest, deps: EntryTextDeps) {
  const fields = getFormBody(request)
  const { text } = stripMarkup(rawValue(fields, 'entry'))
  const parsed = await parseEntryText(request, deps, text, Boolean(fields.titled))
  const range = parsed.ok ? parsed.recipes?.[0] : undefined
  if (!parsed.ok || !range) return { status: 'noPastedRecipe' } as const
  const { method, ...plain } = toRecipe(text, parsed, range, getInputLanguage(request))
  // The page's form carries the recipe back.
  const fitsRequest = measureIngredients([...plain.ingredients, method ?? '']) <= MAX_CARRIED_RECIPE_BYTES
  const recipe = fitsRequest ? { ...plain, method } : plain
  const methodRemark = method
    ? describeMethod(readMethod(text, range, getInputLanguage(request)), fitsRequest)
    : undefined
  const isTaken = (line: { line: number }) => isInRecipe(line, range) || isInMethod(line, range)
  if (measureIngredients(recipe.ingredients) > MAX_PREVIEWED_RECIPE_BYTES) return { status: 'recipeTooLong' } as const
  const otherLines = text.split(LINE_BREAK).filter((_, index) => !isTaken({ line: index + 1 }))
  const leftOut = splitOutline(parsed, [range]).leftOut.flatMap(line =>
    isInRecipe(line, range) && !isInMethod(line, range) ? line.text : []
  )
  return { status: 'done', recipe, otherText: otherLines.join('\n').trim(), leftOut, methodRemark } as const
}

/** Returns what keeps the preview's name and choice from being accepted. */
function findKeepErrors({ recipe, keeps, title }: RecipePreviewState): FieldErrors {
  if (recipe.id || (!keeps && title === '')) return {}
  const checked = keeps ? validateRecipe({ ...recipe, title }) : { ok: true as const }
  const error = checked.ok ? recipeForm.checkField('title', title).error : Object.values(checked.errors)[0]
  return error ? { title: error } : {}
}

/** Registers a recipe's preview for browsers without scripts. Readers see a kept recipe on the same page. */
export function registerRecipePreviewRoutes(scope: FastifyInstance, deps: RecipePreviewDeps): void {
  const { itemService, keptRecipeService, legacyListJson, renderList } = deps
  const withForm = (form: AnyFormDefinition) =>
    ({ compress: false, config: { form, page: `${scope.prefix}/` } }) as const
  const render = (reply: FastifyReply, state: RecipePreviewState, errors: FormErrors = NO_ERRORS) =>
    renderRecipePreview(deps, reply, state, errors)

  scope.get<{ Params: { recipe: string } }>('/receitas/:recipe', async (request, reply) => {
    const recipe = await keptRecipeService.find(request.db, request.list, request.params.recipe)
    if (!recipe) throw notFoundError()
    const viewedShop = parsePageAndShopFilter(request.query).shop
    return render(reply, await toInitialState(deps, request, recipe, { entry: '', viewedShop }))
  })

  scope.post('/receitas/abrir', withForm(recipeButtonsForm), async (request, reply) => {
    await requireExistingList(request)
    await saveTicksSentWithOtherAction(itemService, request)
    const fields = getFormBody(request)
    const pasted = fields.link ? undefined : await openPastedRecipe(request, deps)
    const isLink = !pasted || (pasted.status === 'noPastedRecipe' && findRecipeLink(rawValue(fields, 'entry')))
    const result = isLink ? await openRecipeLink(reply, deps) : pasted
    if (result.status !== 'done') return rejectRecipe(reply, renderList, result.status)
    const beside = { entry: result.otherText, viewedShop: parseViewedShop(fields) }
    const state = await toInitialState(deps, request, result.recipe, beside)
    return render(reply, { ...state, leftOut: pasted?.leftOut, methodRemark: pasted?.methodRemark })
  })

  scope.post('/receitas/rever', withForm(previewForm), (request, reply) =>
    render(reply, parseState(getFormBody(request)))
  )

  scope.post('/receitas/adicionar', withForm(previewForm), async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const state = parseState(fields)
    const { recipe, servings, unchecked, keeps, title, entry, viewedShop } = state
    const page = (errors: FormErrors) => render(reply, state, errors)
    const other = entry.trim() === '' ? undefined : await parseAddText(request, deps, entry)
    const errors = { ...findKeepErrors(state), ...(other && !other.ok && other.errors) }
    const ingredients = listIngredients(state, getInputLanguage(request))
    const picked = ingredients.filter(({ isChecked }) => isChecked)
    const message = picked.length === 0 ? getRequestTranslator(request)('preview.js.nothing') : undefined
    if (message || Object.keys(errors).length > 0)
      return sendRejection(reply, { status: 400, error: 'invalid', errors, message, page })

    const use = {
      ...(recipe.id ? { id: recipe.id } : { recipe: { ...recipe, title } }),
      chosenServings: servings === recipe.servings ? null : servings,
      unchecked: recipe.ingredients.filter((_, index) => unchecked.has(index))
    }
    const items = [...(other?.ok ? other.items : []), ...picked.map(({ item }) => item)]
    const cupboard: RecipeUse['cupboard'] = ingredients
      .filter(({ index, isChecked, isInCupboard }) => isInCupboard && isChecked === state.uncheckedAtStart.has(index))
      .map(({ item, isChecked }) => [item.name, isChecked ? 'buy' : 'have'])
    const choices = { ...use, cupboard, items: [...items.keys()].slice(-picked.length) }
    const unkept = cupboard.length > 0 ? [{ ...choices, recipe: undefined }] : []
    const recipes = recipe.id || keeps ? [choices] : unkept
    const addition = { items, ifListed: 'report', viewedShop, recipes } as const
    // The user may go back to the page, and add it with other choices.
    const key = formIdempotencyKey(fields, 'add recipe', JSON.stringify([use, keeps, entry]))
    const result = await itemService.add(db, list, addition, { key, isKeyOfContent: true })
    switch (result.status) {
      case 'applied':
      case 'replayed':
      case 'allDuplicates': {
        const input = { isQuick: true, viewedShop, ...(other?.parsed && { parsed: other.parsed }) }
        const redirectTo = buildFilteredListUrl(list, { page: 1, shop: viewedShop })
        return sendConfirmation(reply, {
          ...buildAdditionConfirmation(request, legacyListJson, result, input),
          redirectTo
        })
      }
      default:
        return rejectForm(reply, result.status, { page })
    }
  })
}
