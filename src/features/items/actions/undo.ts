import { getRequestLanguage } from '../../../http/request/language.ts'
import { appendMessages, type Language, type MessageDescriptor } from '../../../i18n/index.ts'
import { formatQuantityWithUnit, QUANTITY_SCALE } from '../../../lists/amounts/quantity.ts'
import type { ItemChange } from '../../../lists/changes/diff.ts'
import { isSuccess } from '../../../lists/changes/results.ts'
import { parseListVersion } from '../../../lists/ids.ts'
import type { Item } from '../../../lists/items/service.ts'
import { nothingToUndoError } from '../../../shared/errors.ts'
import { saveTicksSentWithOtherAction } from '../forms/checkboxes.ts'
import { getRowButtonIdempotencyKey } from '../forms/row-forms.ts'
import { defineListAction } from './handler.ts'

export const undoAction = defineListAction({
  path: 'anular',
  savesTicks: true,
  config: { readsHistory: true },
  parse: ({ fields }) => parseListVersion(fields.version),
  async run({ historyService, itemService, request, db, list, fields }, version) {
    const result = await historyService.undo(db, list, version, getRowButtonIdempotencyKey(fields, 'undo', version))
    // The checkboxes are saved after the undo, so that a box that was pressed since wins over it.
    const tickNotices = await saveTicksSentWithOtherAction(itemService, request)
    if (result.status === 'notFound') throw nothingToUndoError()
    if (!isSuccess(result)) return result
    const summary = await buildUndoMessage(result, getRequestLanguage(request), id => itemService.find(db, list, id))
    return {
      ...result,
      message: appendMessages(summary, tickNotices),
      kind: 'success',
      undoVersion: undefined,
      json: message => ({ status: result.status, message, change: result.version })
    }
  }
})

/**
 * Builds the message after an undo. It names the author of the undone change if that was another user, and the items
 * that were restored, removed or reverted: a single item by name, several by their count. `findItem` loads the fields
 * that the change does not store.
 */
async function buildUndoMessage(
  { items, who }: { items: readonly ItemChange[]; who?: string | undefined },
  language: Language,
  findItem: (id: number) => Promise<Item | undefined>
): Promise<MessageDescriptor> {
  const isRestored = ({ before, after }: ItemChange) => before === null && after?.doneAt === null
  const restored = items.filter(isRestored)
  const removed = items.filter(({ after }) => after === null)
  const others = items.filter(item => !isRestored(item) && item.after !== null)
  const also: MessageDescriptor[] = []
  for (const [key, [first, ...rest]] of [
    ['undo.asBefore', others],
    ['flash.untickedMany', restored],
    ['undo.removedMany', removed]
  ] as const) {
    const message =
      first &&
      (rest.length > 0
        ? { key, params: { count: rest.length + 1 } }
        : await describeItemAfterUndo(first, language, findItem))
    if (message) also.push(message)
  }
  return {
    ...(who === undefined ? { key: 'undo.done' } : { key: 'undo.doneOf', params: { who } }),
    ...(also.length > 0 && { also })
  }
}

async function describeItemAfterUndo(
  { id, before, after }: ItemChange,
  language: Language,
  findItem: (id: number) => Promise<Item | undefined>
): Promise<MessageDescriptor | undefined> {
  if (after === null) return { key: 'list.js.removed', params: { type: before?.name ?? '' } }
  const item = before === null ? after : await findItem(id)
  if (!item) return undefined
  const { name = '', thousandths = QUANTITY_SCALE, unit = '', doneAt = null } = item
  if (before === null || 'doneAt' in after)
    return { key: doneAt === null ? 'list.js.unticked' : 'list.js.ticked', params: { type: name } }
  return 'thousandths' in after
    ? { key: 'list.js.counted', params: { type: name, amount: formatQuantityWithUnit(thousandths, unit, language) } }
    : { key: 'undo.asBefore', params: { type: name, count: 1 } }
}
