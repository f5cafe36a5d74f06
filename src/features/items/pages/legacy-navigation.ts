import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { logOut } from '../../../http/auth/logout.ts'
import { fieldsOf } from '../../../http/request/body-parser.ts'
import { chooseLanguage } from '../../../http/request/language-choice.ts'
import { setFlash } from '../../../http/response/respond.ts'
import type { Carts } from '../../../lists/items/service.ts'
import type { AnyForm } from '../../../shared/form-schema.ts'
import { saveTicksToo } from '../forms/checkboxes.ts'
import { backTo } from '../forms/filter.ts'
import { rowForm } from '../forms/row-forms.ts'

const languageForm: AnyForm = { ...rowForm, hidden: [...(rowForm.hidden ?? []), 'lang'] }

/**
 * Where tabs that release 68212b8 opened send the language and the end of a session, with the list's checkboxes, which are saved
 * first. No page of today does.
 */
export function leavingList(pages: FastifyInstance, { carts }: { carts: Carts }): void {
  const page = `${pages.prefix}/`

  const save = async (request: FastifyRequest, reply: FastifyReply): Promise<void> => {
    const [removed] = (await saveTicksToo(carts, request)) ?? []
    if (removed) setFlash(reply, { kind: 'info', ...removed })
  }

  pages.post('/idioma', { config: { form: languageForm, page } }, async (request, reply) => {
    await save(request, reply)
    const fields = fieldsOf(request)
    chooseLanguage(reply, fields.lang)
    return reply.redirect(backTo(request.list, fields), 303)
  })

  pages.post('/sair', { config: { form: rowForm, page } }, async (request, reply) => {
    await save(request, reply)
    return logOut(request, reply)
  })
}
