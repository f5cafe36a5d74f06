import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { handleLogoutRequest } from '../../../http/auth/logout.ts'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { setLanguageCookie } from '../../../http/request/language-choice.ts'
import { setFlashMessage } from '../../../http/response/flash.ts'
import type { ItemService } from '../../../lists/items/service.ts'
import type { AnyFormDefinition } from '../../../shared/form-schema.ts'
import { saveTicksSentWithOtherAction } from '../forms/checkboxes.ts'
import { buildListUrlWithDraft } from '../forms/filter.ts'
import { itemRowButtonsForm } from '../forms/row-forms.ts'

const languageForm: AnyFormDefinition = {
  ...itemRowButtonsForm,
  hidden: [...itemRowButtonsForm.hidden, 'lang']
}

/**
 * Registers the language and logout routes used by tabs still open from release 68212b8. Those tabs also submit the
 * list's checkboxes, which are saved first. Current pages do not use these routes.
 */
export function registerLegacyLanguageLogoutRoutes(
  scope: FastifyInstance,
  { itemService }: { itemService: ItemService }
): void {
  const page = `${scope.prefix}/`

  const saveCheckboxes = async (request: FastifyRequest, reply: FastifyReply): Promise<void> => {
    const [removedNotice] = await saveTicksSentWithOtherAction(itemService, request)
    if (removedNotice) setFlashMessage(reply, { kind: 'info', ...removedNotice })
  }

  scope.post('/idioma', { config: { form: languageForm, page } }, async (request, reply) => {
    await saveCheckboxes(request, reply)
    const fields = getFormBody(request)
    setLanguageCookie(reply, fields.lang)
    return reply.redirect(buildListUrlWithDraft(request.list, fields), 303)
  })

  scope.post('/sair', { config: { form: itemRowButtonsForm, page } }, async (request, reply) => {
    await saveCheckboxes(request, reply)
    return handleLogoutRequest(request, reply)
  })
}
