// Adds items that an API client sends as text, which is read like the list page's add field.

import type { FastifyRequest } from 'fastify'
import { getIdempotencyKey } from '../../http/api/etag-and-idempotency-headers.ts'
import { createInvalidFieldsProblem, getApiLanguage } from '../../http/api/problem.ts'
import { toRemarkListJson } from '../../http/api/resources/remark.ts'
import { problemForReason } from '../../http/response/error-map.ts'
import { getTranslatorForLanguage } from '../../i18n/index.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { AddItemsResult, ChangeApplied } from '../../lists/items/service.ts'
import {
  type EntryTextDeps,
  parseEntryText,
  quickEntryErrorsToFieldError,
  quickEntryToNewItems
} from './forms/entry-text.ts'
import { listOpenDoubts } from './presenters/add-doubts.ts'

/** The members that the response has only for a text. */
export interface TextRemarksJson {
  ignored: string[]
  doubts: ReturnType<typeof toRemarkListJson>
}

/**
 * Adds the items of a text, and returns the change with what was left out or is uncertain.
 * @param merge as for `items`; if undefined, an item that is already on the list gets the larger of the two amounts
 * @throws ApiProblem if the text or the change is rejected
 */
export async function addItemsFromText(
  request: FastifyRequest,
  { itemService, shopService }: EntryTextDeps,
  text: string,
  merge: boolean | undefined
): Promise<{ change: ChangeApplied<AddItemsResult>; remarks: TextRemarksJson }> {
  const { db, list } = request
  const key = getIdempotencyKey(request)
  const typed = { text, variant: `api ${merge}` }
  const parsed = await parseEntryText(request, { itemService, shopService }, text)
  const ifListed = merge === undefined ? 'larger' : merge ? 'sum' : 'separate'
  const result = parsed.ok
    ? await itemService.add(
        db,
        list,
        { items: quickEntryToNewItems(parsed), ifListed, renewsBasket: merge },
        { key, typed }
      )
    : await itemService.replayTypedAddition(db, list, key, typed)
  if (!result) {
    const t = getTranslatorForLanguage(getApiLanguage(request))
    const error = quickEntryErrorsToFieldError(parsed.ok ? [] : parsed.errors, t)
    throw createInvalidFieldsProblem({ field: 'text', in: 'body', pointer: '/text', error })
  }
  const change = result.status === 'allDuplicates' ? result.emptyChange : result
  if (!isSuccess(change)) throw problemForReason(change.status)
  const [ignored, doubts] = parsed.ok ? [parsed.ignored, listOpenDoubts(change.items, parsed)] : [[], []]
  return { change, remarks: { ignored, doubts: toRemarkListJson(request, doubts) } }
}
