import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { AnyForm } from '../../fields.ts'
import { fieldsOf } from '../../http/forms.ts'
import { chooseLanguage } from '../../http/language-choice.ts'
import { logOut } from '../../http/log-out.ts'
import { setFlash } from '../../http/respond.ts'
import type { Carts } from '../../lists/items.ts'
import { saveTicksToo } from './checkboxes.ts'
import { backTo } from './filter.ts'
import { rowForm } from './row-forms.ts'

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
