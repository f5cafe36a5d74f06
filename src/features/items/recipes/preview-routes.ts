import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { requireExistingList } from '../../../http/auth/list-access.ts'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { getInputLanguage, getRequestTranslator } from '../../../http/request/language.ts'
import { sendConfirmation } from '../../../http/response/confirmation.ts'
import type { ServiceRejectionReason } from '../../../http/response/error-map.ts'
import { formIdempotencyKey, rejectForm } from '../../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendRejection } from '../../../http/response/respond.ts'
import type { Language } from '../../../i18n/languages.ts'
import type { ItemService } from '../../../lists/items/service.ts'
import { parseServings, recipeForm, validateRecipe } from '../../../lists/recipes/schema.ts'
import { quickEntryForm } from '../../../model/items/schema.ts'
import { MAX_PREVIEWED_RECIPE_BYTES } from '../../../model/limits.ts'
import { findUncheckedIndexes, measureIngredients, type OpenedRecipe } from '../../../model/recipes/recipe.ts'
import { badRequestError, notFoundError } from '../../../shared/errors.ts'
import { type AnyFormDefinition, type FieldErrors, type RawFormValues, rawValue } from '../../../shared/form-schema.ts'
import { findRecipeLink } from '../../../shared/share-target.ts'
import { stripMarkup } from '../../../text/markup/markup.ts'
import { LINE_BREAK } from '../../../text/markup/text-lines.ts'
import { splitOutline } from '../../../text/preview-outline.ts'
import { readIngredients, toRecipe } from '../../../text/recipes/ingredients.ts'
import { isInRecipe } from '../../../text/recipes/splitting.ts'
import { isInEveryKitchen } from '../../../text/recipes/staples.ts'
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

/** `recipe` is the recipe as JSON, and `picked` has the index of each checked ingredient. */
const previewForm: AnyFormDefinition = {
  fields: previewFields,
  hidden: ['operation', 'recipe', 'servings', 'next_servings', 'keep', 'vista'],
  repeated: ['picked']
}

/** Returns the indexes of the ingredients that name only what every kitchen has. */
function findStapleIndexes({ ingredients }: OpenedRecipe, language: Language): Set<number> {
  const { entries } = readIngredients(ingredients, language)
  const toBuy = new Set(entries.flatMap(entry => (isInEveryKitchen(entry, language) ? [] : entry.line)))
  return new Set(entries.map(({ line }) => line).filter(line => !toBuy.has(line)))
}

/** A kept recipe opens with last time's choices. */
const toInitialState = (
  request: FastifyRequest,
  recipe: OpenedRecipe,
  entry: string,
  viewedShop: string | undefined
): RecipePreviewState => ({
  recipe,
  servings: recipe.chosenServings ?? recipe.servings,
  unchecked: recipe.id ? findUncheckedIndexes(recipe) : findStapleIndexes(recipe, getInputLanguage(request)),
  keeps: recipe.title !== '',
  title: recipe.title,
  entry,
  viewedShop
})

function parseState(fields: RawFormValues): RecipePreviewState {
  const recipe = parseOpenedRecipe(rawValue(fields, 'recipe'))
  const { value: servings = null, error } = parseServings(fields.next_servings ?? fields.servings)
  if (error) throw badRequestError('bad_field')
  const picked = new Set([fields.picked].flat().map(String))
  return {
    recipe,
    servings,
    unchecked: new Set([...recipe.ingredients.keys()].filter(index => !picked.has(String(index)))),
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
  const recipe = toRecipe(text, parsed, range, getInputLanguage(request))
  if (measureIngredients(recipe.ingredients) > MAX_PREVIEWED_RECIPE_BYTES) return { status: 'recipeTooLong' } as const
  const otherLines = text.split(LINE_BREAK).filter((_, index) => !isInRecipe({ line: index + 1 }, range))
  const leftOut = splitOutline(parsed, [range]).leftOut.flatMap(line => (isInRecipe(line, range) ? line.text : []))
  return { status: 'done', recipe, otherText: otherLines.join('\n').trim(), leftOut } as const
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
    return render(reply, toInitialState(request, recipe, '', parsePageAndShopFilter(request.query).shop))
  })

  scope.post('/receitas/abrir', withForm(recipeButtonsForm), async (request, reply) => {
    await requireExistingList(request)
    await saveTicksSentWithOtherAction(itemService, request)
    const fields = getFormBody(request)
    const pasted = fields.link ? undefined : await openPastedRecipe(request, deps)
    const isLink = !pasted || (pasted.status === 'noPastedRecipe' && findRecipeLink(rawValue(fields, 'entry')))
    const result = isLink ? await openRecipeLink(reply, deps) : pasted
    if (result.status !== 'done') return rejectRecipe(reply, renderList, result.status)
    const state = toInitialState(request, result.recipe, result.otherText, parseViewedShop(fields))
    return render(reply, { ...state, leftOut: pasted?.leftOut })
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
    const picked = listIngredients(state, getInputLanguage(request)).filter(({ isChecked }) => isChecked)
    const message = picked.length === 0 ? getRequestTranslator(request)('preview.js.nothing') : undefined
    if (message || Object.keys(errors).length > 0)
      return sendRejection(reply, { status: 400, error: 'invalid', errors, message, page })

    const use = {
      ...(recipe.id ? { id: recipe.id } : { recipe: { ...recipe, title } }),
      chosenServings: servings === recipe.servings ? null : servings,
      unchecked: recipe.ingredients.filter((_, index) => unchecked.has(index))
    }
    const items = [...(other?.ok ? other.items : []), ...picked.map(({ item }) => item)]
    const recipes = recipe.id || keeps ? [{ ...use, items: [...items.keys()].slice(-picked.length) }] : []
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
