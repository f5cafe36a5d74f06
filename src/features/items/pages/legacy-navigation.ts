import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { logOut } from '../../../http/auth/logout.ts'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { setLanguageCookie } from '../../../http/request/language-choice.ts'
import { setFlash } from '../../../http/response/respond.ts'
import type { ItemService } from '../../../lists/items/service.ts'
import type { AnyForm } from '../../../shared/form-schema.ts'
import { saveAccompanyingTicks } from '../forms/checkboxes.ts'
import { buildReturnUrl } from '../forms/filter.ts'
import { listRowsForm } from '../forms/row-forms.ts'

const languageForm: AnyForm = { ...listRowsForm, hidden: [...(listRowsForm.hidden ?? []), 'lang'] }

/**
 * Registers the language and logout routes used by tabs still open from release 68212b8. Those tabs also submit the
 * list's checkboxes, which are saved first. Current pages do not use these routes.
 */
export function registerLegacyNavigationRoutes(
  scope: FastifyInstance,
  { itemService }: { itemService: ItemService }
): void {
  const page = `${scope.prefix}/`

  const saveCheckboxes = async (request: FastifyRequest, reply: FastifyReply): Promise<void> => {
    const [removedNotice] = (await saveAccompanyingTicks(itemService, request)) ?? []
    if (removedNotice) setFlash(reply, { kind: 'info', ...removedNotice })
  }

  scope.post('/idioma', { config: { form: languageForm, page } }, async (request, reply) => {
    await saveCheckboxes(request, reply)
    const fields = getFormBody(request)
    setLanguageCookie(reply, fields.lang)
    return reply.redirect(buildReturnUrl(request.list, fields), 303)
  })

  scope.post('/sair', { config: { form: listRowsForm, page } }, async (request, reply) => {
    await saveCheckboxes(request, reply)
    return logOut(request, reply)
  })
}
