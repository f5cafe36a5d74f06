import type { FastifyReply, FastifyRequest } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import type { FormErrors } from '../../../http/response/respond.ts'
import type { ItemService } from '../../../lists/items/service.ts'
import { notFoundError } from '../../../shared/errors.ts'
import { buildFilteredListUrl, parsePageAndShopFilter } from '../forms/filter.ts'
import { presentItemInputs } from './item-inputs.ts'
import type { AddItemFormState } from './list-html.ts'

/** Renders the page that adds one item in separate fields. */
export async function renderNewItemPage(
  itemService: ItemService,
  request: FastifyRequest,
  reply: FastifyReply,
  formState: AddItemFormState,
  formErrors: FormErrors
) {
  if (!(await itemService.listExists(request.db, request.list))) throw notFoundError()
  const filter = parsePageAndShopFilter(request.method === 'POST' ? getFormBody(request) : request.query)
  return reply.page('items/new-item', {
    base: request.list.base,
    listUrl: buildFilteredListUrl(request.list, filter),
    viewedShop: filter.shop,
    ...(await presentItemInputs(itemService, request, formState.form, formErrors, { isNew: true })),
    ...formState,
    ...formErrors
  })
}
