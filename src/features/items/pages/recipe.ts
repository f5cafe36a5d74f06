import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { requireExistingList } from '../../../http/auth/list-access.ts'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { createDisconnectSignal } from '../../../http/request/disconnect-signal.ts'
import { getRequestLanguage, getRequestTranslator } from '../../../http/request/language.ts'
import { rejectForm } from '../../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendPage, sendRejection } from '../../../http/response/respond.ts'
import { parseNumericId } from '../../../lists/ids.ts'
import { quickEntryForm } from '../../../lists/items/schema.ts'
import type { ItemService } from '../../../lists/items/service.ts'
import { parseQuickEntryText } from '../../../lists/quick-entry/entries.ts'
import { changeServings, MAX_SERVINGS } from '../../../lists/quick-entry/servings.ts'
import type { RecipeService } from '../../../recipes/service.ts'
import { badRequestError } from '../../../shared/errors.ts'
import { type AnyFormDefinition, rawValue } from '../../../shared/form-schema.ts'
import { findRecipeLink } from '../../../shared/share-target.ts'
import { saveTicksSentWithOtherAction } from '../forms/checkboxes.ts'
import { quickEntryErrorsToFieldError } from '../forms/entry-text.ts'
import { itemRowButtonsForm } from '../forms/row-forms.ts'
import { getAddItemFormState, type ListPageRenderer } from '../presenters/list-html.ts'
import { formatRecipeAsText } from '../presenters/recipe-text.ts'

interface RecipeRouteDeps {
  itemService: ItemService
  recipeService: RecipeService
  renderList: ListPageRenderer
}

/** Without scripts, the buttons submit the rows' form. */
const recipeForm: AnyFormDefinition = {
  ...itemRowButtonsForm,
  hidden: [...itemRowButtonsForm.hidden, 'link', 'servings', 'originals']
}

/** Registers the routes that replace the text of the add field with a recipe. They add no items. */
export function registerRecipeRoutes(
  scope: FastifyInstance,
  { itemService, recipeService, renderList }: RecipeRouteDeps
): void {
  const options = { compress: false, config: { form: recipeForm, page: `${scope.prefix}/` } } as const
  const render = (request: FastifyRequest, reply: FastifyReply, entry: string, errors: FormErrors, originals = '') => {
    const formState = { ...getAddItemFormState({ entry }, true), originals }
    return renderList(request, reply, formState, errors)
  }

  scope.post('/receita', options, async (request, reply) => {
    await requireExistingList(request)
    const fields = getFormBody(request)
    await saveTicksSentWithOtherAction(itemService, request)
    const entry = rawValue(fields, 'entry')
    // The button of a confirmation brings its own link, and the field may hold other text by then.
    const offered = rawValue(fields, 'link')
    const link = offered ? { url: offered, otherText: entry } : findRecipeLink(entry)
    const { url = '', otherText = '' } = link ?? {}
    const { db, list, headers } = request
    const signal = createDisconnectSignal(reply)
    const result = await recipeService.read(db, list.actorId, url, signal, headers['accept-language'])
    if (result.status !== 'done') {
      return rejectForm(reply, result.status, {
        field: quickEntryForm.fields.entry.name,
        page: errors => render(request, reply, `${entry}\n${offered}`.trim(), errors)
      })
    }
    const text = `${otherText}\n\n${formatRecipeAsText(result.recipe, getRequestTranslator(request))}`.trim()
    return sendPage(reply, {
      json: () => ({ text }),
      page: () => render(request, reply, text, NO_ERRORS)
    })
  })

  scope.post('/doses', options, async (request, reply) => {
    const fields = getFormBody(request)
    const count = parseNumericId(fields.servings)
    if (!count || count > MAX_SERVINGS) throw badRequestError()
    await saveTicksSentWithOtherAction(itemService, request)
    const recipe = { text: rawValue(fields, 'entry'), originals: rawValue(fields, 'originals') }
    const scaled = changeServings(recipe, count, getRequestLanguage(request))
    if (scaled) return render(request, reply, scaled.text, NO_ERRORS, scaled.originals)
    const parsed = parseQuickEntryText(recipe.text)
    const t = getRequestTranslator(request)
    return sendRejection(reply, {
      status: 400,
      error: 'invalid',
      errors: { entry: parsed.ok ? { key: 'recipe.noServings' } : quickEntryErrorsToFieldError(parsed.errors, t) },
      page: errors => render(request, reply, recipe.text, errors, recipe.originals)
    })
  })
}
