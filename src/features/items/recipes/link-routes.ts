import type { FastifyInstance, FastifyReply } from 'fastify'
import { requireExistingList } from '../../../http/auth/list-access.ts'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { getRequestLanguage, getRequestTranslator } from '../../../http/request/language.ts'
import type { ServiceRejectionReason } from '../../../http/response/error-map.ts'
import { rejectForm } from '../../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendPage, sendRejection } from '../../../http/response/respond.ts'
import type { ItemService } from '../../../lists/items/service.ts'
import { parseServings } from '../../../lists/recipes/schema.ts'
import { quickEntryForm } from '../../../model/items/schema.ts'
import { badRequestError } from '../../../shared/errors.ts'
import { type AnyFormDefinition, rawValue } from '../../../shared/form-schema.ts'
import { parseQuickEntryText } from '../../../text/entries.ts'
import { saveTicksSentWithOtherAction } from '../forms/checkboxes.ts'
import { quickEntryErrorsToFieldError } from '../forms/entry-text.ts'
import { itemRowButtonsForm } from '../forms/row-forms.ts'
import { getAddItemFormState, type ListPageRenderer } from '../presenters/list-html.ts'
import { changeServings, formatRecipeAsText } from './legacy-text.ts'
import { openRecipeLink, type RecipeLinkDeps } from './open-link.ts'

export interface RecipeRouteDeps extends RecipeLinkDeps {
  itemService: ItemService
  renderList: ListPageRenderer
}

/** Without scripts, the buttons submit the rows' form. */
export const recipeButtonsForm: AnyFormDefinition = {
  ...itemRowButtonsForm,
  hidden: [...itemRowButtonsForm.hidden, 'link', 'servings', 'originals', 'titled']
}

/** Renders the list with an error at the add field, which keeps its text and the offered link. */
export function rejectRecipe(
  reply: FastifyReply,
  renderList: ListPageRenderer,
  reason: ServiceRejectionReason
): unknown {
  const fields = getFormBody(reply.request)
  const entry = `${rawValue(fields, 'entry')}\n${rawValue(fields, 'link')}`.trim()
  return rejectForm(reply, reason, {
    field: quickEntryForm.fields.entry.name,
    page: errors => renderList(reply.request, reply, getAddItemFormState({ entry }, true), errors)
  })
}

/**
 * Registers the route by which scripts open a link. The pages of release 1.2 use its `text`, and without scripts also
 * its HTML and `/doses`. Neither route adds items or keeps a recipe.
 */
export function registerRecipeLinkRoutes(scope: FastifyInstance, deps: RecipeRouteDeps): void {
  const { itemService, renderList } = deps
  const options = { compress: false, config: { form: recipeButtonsForm, page: `${scope.prefix}/` } } as const
  const renderText = (reply: FastifyReply, entry: string, errors: FormErrors, originals = '') => {
    const formState = { ...getAddItemFormState({ entry }, true), originals }
    return renderList(reply.request, reply, formState, errors)
  }

  scope.post('/receita', options, async (request, reply) => {
    await requireExistingList(request)
    await saveTicksSentWithOtherAction(itemService, request)
    const result = await openRecipeLink(reply, deps)
    if (result.status !== 'done') return rejectRecipe(reply, renderList, result.status)
    const { recipe, otherText } = result
    const text = `${otherText}\n\n${formatRecipeAsText(recipe, getRequestLanguage(request))}`.trim()
    return sendPage(reply, {
      json: () => ({ text, recipe, otherText }),
      page: () => renderText(reply, text, NO_ERRORS)
    })
  })

  scope.post('/doses', options, async (request, reply) => {
    const fields = getFormBody(request)
    const count = parseServings(fields.servings).value
    if (!count) throw badRequestError()
    await saveTicksSentWithOtherAction(itemService, request)
    const recipe = { text: rawValue(fields, 'entry'), originals: rawValue(fields, 'originals') }
    const scaled = changeServings(recipe, count, getRequestLanguage(request))
    if (scaled) return renderText(reply, scaled.text, NO_ERRORS, scaled.originals)
    const parsed = parseQuickEntryText(recipe.text)
    const t = getRequestTranslator(request)
    return sendRejection(reply, {
      status: 400,
      error: 'invalid',
      errors: { entry: parsed.ok ? { key: 'recipe.noServings' } : quickEntryErrorsToFieldError(parsed.errors, t) },
      page: errors => renderText(reply, recipe.text, errors, recipe.originals)
    })
  })
}
