import type { FastifyInstance, FastifyRequest } from 'fastify'
import { getRequestLanguage } from '../../../http/request/language.ts'
import { NO_ERRORS, sendPage } from '../../../http/response/respond.ts'
import { parseNumericId } from '../../../lists/ids.ts'
import type { ShopService } from '../../../lists/shops/service.ts'
import { itemFieldsForm } from '../../../model/items/schema.ts'
import { type RawFormValues, rawValue } from '../../../shared/form-schema.ts'
import { findRecipeLink } from '../../../shared/share-target.ts'
import { parseEntryText } from '../forms/entry-text.ts'
import { toNewItemFormValues } from '../forms/new-item.ts'
import { loadExpectedCurrency } from '../forms/price-input.ts'
import type { LegacyListJsonPresenter } from '../presenters/legacy-list-json.ts'
import {
  createListPageRenderer,
  getAddItemFormState,
  type ListPageRenderer,
  type ListPageRendererDeps
} from '../presenters/list-html.ts'
import { renderNewItemPage } from '../presenters/new-item-html.ts'
import { registerRecipeLinkRoute } from '../recipes/link-route.ts'
import type { RecipeLinkDeps } from '../recipes/open-link.ts'
import { registerRecipePreviewRoutes } from '../recipes/preview-routes.ts'
import { hasRecipeQuestion, registerAddItemRoute } from './add.ts'
import { registerEntryPreviewRoute } from './preview.ts'

interface ListPageDeps extends ListPageRendererDeps, RecipeLinkDeps {
  shopService: Pick<ShopService, 'findKnownNames'>
  legacyListJson: LegacyListJsonPresenter
}

/** Describes the buttons that the text of the add field gets without scripts. */
async function presentRecipeButtons(request: FastifyRequest, deps: ListPageDeps, entry: string) {
  const readsLinks = deps.config.recipeLinks
  const parsed = entry === '' ? undefined : await parseEntryText(request, deps, entry)
  const { recipes = [], possibleTitle } = parsed?.ok ? parsed : {}
  const linkButton = readsLinks && findRecipeLink(entry) ? 'recipe.get' : ''
  return {
    readsLinks,
    possibleTitle,
    hasQuestion: hasRecipeQuestion(entry, possibleTitle, readsLinks),
    button: recipes.length > 0 ? 'recipes.preview' : linkButton
  }
}

/** Splits a line into the fields of the new-item form. A text that is not exactly one item becomes the name. */
async function lineToFormFields(
  request: FastifyRequest<{ Querystring: RawFormValues }>,
  deps: ListPageDeps
): Promise<RawFormValues> {
  const { query } = request
  const { name, thousandths } = itemFieldsForm.fields
  const text = rawValue(query, 'entry')
  const parsed = await parseEntryText(request, deps, text)
  const [entry] = parsed.ok && parsed.entries.length === 1 ? parsed.entries : []
  if (!entry) return { [name.name]: text, [thousandths.name]: '1' }
  const currency = await loadExpectedCurrency(request, deps.itemService)
  return toNewItemFormValues(entry, currency, getRequestLanguage(request))
}

/** Registers a list's page and the routes that add items to it. */
export function registerListPageRoutes(scope: FastifyInstance, deps: ListPageDeps): void {
  const { itemService, shopService, legacyListJson } = deps
  const { recipeLinks } = deps.config
  const renderRows = createListPageRenderer(deps)
  /** Renders the list's page, or the new-item page if its form is in use. */
  const renderList: ListPageRenderer = async (request, reply, formState, formErrors) => {
    if (!formState.isQuick) return renderNewItemPage(itemService, request, reply, formState, formErrors)
    const withRecipe = { ...formState, recipe: await presentRecipeButtons(request, deps, formState.entry) }
    return renderRows(request, reply, withRecipe, formErrors)
  }

  // With `slash`, the route appears in logs and metrics as `/carrinho/`, as it does in redirects.
  scope.get<{ Querystring: RawFormValues }>('/', { prefixTrailingSlash: 'slash' }, async (request, reply) => {
    const { query } = request
    // Input from before a login arrives in the query string.
    const isQuick = rawValue(query, itemFieldsForm.fields.name.name) === ''
    return sendPage(reply, {
      json: () => legacyListJson.read(request, reply, parseNumericId(query.before)),
      page: () => renderList(request, reply, getAddItemFormState(query, isQuick), NO_ERRORS)
    })
  })

  /** The form with separate fields, prefilled from the list's quick-entry field. */
  scope.get<{ Querystring: RawFormValues }>('/novo', { config: { requiredRole: 'writer' } }, async (request, reply) => {
    const prefilled = await lineToFormFields(request, deps)
    return renderList(request, reply, getAddItemFormState(prefilled, false), NO_ERRORS)
  })

  registerAddItemRoute(scope, { itemService, shopService, legacyListJson, renderList, recipeLinks })
  if (recipeLinks) registerRecipeLinkRoute(scope, deps)
  registerRecipePreviewRoutes(scope, { ...deps, renderList })
  registerEntryPreviewRoute(scope, deps)
}
