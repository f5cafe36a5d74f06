import type { FastifyReply, FastifyRequest } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { rejectAction } from '../../../http/response/form-actions.ts'
import type { OutdatedButton } from '../../../lists/items/service.ts'
import { buildListUrlWithDraft } from '../forms/filter.ts'

/** Rejects a confirmation's button, and says what has changed since it was offered. */
export const rejectOutdatedButton = (
  request: FastifyRequest,
  reply: FastifyReply,
  { reason, name }: OutdatedButton
): unknown =>
  rejectAction(request, reply, 'overtaken', {
    redirectTo: buildListUrlWithDraft(request.list, getFormBody(request)),
    key: `outdated.${reason}`,
    params: { type: name }
  })
