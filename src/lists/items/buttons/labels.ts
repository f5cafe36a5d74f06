// A label is an unknown heading of typed text, which became a line in the notes of the items below it.

import { joinShopNames } from '../../../model/shops/shop-names.ts'
import { hasMoreCodePointsThan, MAX_TEXT_FIELD_LENGTH } from '../../../shared/text.ts'
import type { DbSession } from '../../../store/db-session.ts'
import { Rollback } from '../../../store/errors.ts'
import type { ListAccess } from '../../access.ts'
import { createChangeRequest } from '../../changes/change-log.ts'
import { diffItemContent, type ItemChange, type ItemContent } from '../../changes/diff.ts'
import { listWriter } from '../../changes/list-writer.ts'
import {
  type ChangeApplied,
  type ChangeRejected,
  type NothingToDoResult,
  toChangeResult
} from '../../changes/results.ts'
import { toItemContent } from '../../changes/rows.ts'
import type { ListStore } from '../../store.ts'
import { type ButtonConflict, type ButtonPress, guardButton } from './guard.ts'

export interface LabelledItems {
  label: string
  ids: number[]
}

/** Moves those of the labels that are still in an item's note to its shop. */
function moveLabelsToShop(content: ItemContent, labels: readonly string[]): ItemContent {
  const lines = content.note.split('\n')
  const shop = joinShopNames(labels.filter(label => lines.includes(label)))
  if (shop === '' || hasMoreCodePointsThan(shop, MAX_TEXT_FIELD_LENGTH)) return content
  const note = lines.filter(line => !labels.includes(line)).join('\n')
  return { ...content, shop, note: note.trim() }
}

export function createLabelOperations({ changes }: ListStore) {
  return {
    /**
     * Makes each label the shop of its items, as one change, unless a shop has changed since the offer. `count` is the
     * number of items that changed.
     */
    async convertLabelsToShops(
      db: DbSession,
      list: ListAccess,
      groups: readonly LabelledItems[],
      press: ButtonPress
    ): Promise<ChangeApplied<{ count: number }> | ChangeRejected | NothingToDoResult | ButtonConflict> {
      const digestInput = groups.flatMap(({ label, ids }) => [label, ids.join()])
      const changeRequest = createChangeRequest(list.actorId, press.key, 'labels to shops', list.id, ...digestInput)
      const outcome = await changes.applyToList<NothingToDoResult | ButtonConflict>(
        db,
        changeRequest,
        list,
        async (tx, list) => {
          const ids = [...new Set(groups.flatMap(group => group.ids))]
          const found = await listWriter.findByIds(tx, list, ids)
          const guard = await guardButton(tx, list, press)
          const items: ItemChange[] = []
          for (const item of found.values()) {
            const labels = groups.filter(group => group.ids.includes(item.id)).map(({ label }) => label)
            const before = toItemContent(item)
            const after = moveLabelsToShop(before, labels)
            const diff = diffItemContent(before, after)
            if (!diff) continue
            if (item.shop !== after.shop) guard.assertUnchanged(item, ['shop'], 'shop')
            await listWriter.update(tx, list, item.id, after)
            items.push({ id: item.id, ...diff })
          }
          if (items.length === 0) throw new Rollback<NothingToDoResult>({ status: 'nothingToDo' })
          return { kind: 'edit', detail: { items } }
        }
      )
      return toChangeResult(outcome, ({ detail }) => ({ count: detail.items.length }))
    }
  }
}
