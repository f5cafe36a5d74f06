import { isSuccess } from '../../../lists/changes/results.ts'
import { saveSubmittedTicks } from '../forms/checkboxes.ts'
import { hasTickFields } from '../forms/row-forms.ts'
import { buildTickButtons, toOvertakenTickJson } from '../presenters/overtaken.ts'
import { findRemoval } from '../presenters/removed-items.ts'
import { defineListAction } from './handler.ts'

/** Saves the checkboxes. Without scripts, the button that opens an item's page posts here too. */
export const tickAction = defineListAction({
  path: 'marcar',
  savesTicks: true,
  parse: ({ fields }) => (hasTickFields(fields) ? { opensItem: fields.artigo !== undefined } : undefined),
  async run({ itemService, historyService, request }, { opensItem }) {
    const result = await saveSubmittedTicks(itemService, request)
    if (result.status === 'nothingToDo') {
      if (opensItem) return { status: 'ignored' }
      return { ...result, message: { key: 'flash.nothingTicked' }, json: message => ({ status: 'applied', message }) }
    }
    if (!isSuccess(result)) return result
    const { status, version, missing, ticks, hasChanged } = result
    const isDouble = result.doubleTicks.length > 0
    const areAllRemoved = missing.length === ticks.done.length + ticks.open.length
    if (areAllRemoved && !isDouble) return { status: 'itemsRemoved', ids: missing, ticks, json: { status, missing } }
    // Pages offer no undo for what a partner has bought, but other clients read `removedBy`.
    const removal = areAllRemoved ? await findRemoval(historyService, request, missing) : undefined
    const json = (message: string) => ({
      status,
      missing,
      ...(areAllRemoved ? { removedBy: removal?.version } : { version }),
      ...(isDouble && { alreadyTicked: true, message })
    })
    return {
      status,
      version,
      message: result.message,
      undoVersion: hasChanged ? version : undefined,
      buttons: buildTickButtons(request, result.overtaken),
      json: message => ({ ...json(message), ...toOvertakenTickJson(request, result) })
    }
  }
})
