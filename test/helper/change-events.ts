import type { ListChangeEvent } from '../../src/lists/changes/change-log.ts'
import { toContent } from '../../src/lists/items/add/complete.ts'
import type { PurchasedItem } from '../../src/lists/suggestions/service.ts'

/** Builds the event that listeners get after an account has added these items. */
export const buildAdditionEvent = (actorId: number, items: readonly PurchasedItem[], at: number): ListChangeEvent => ({
  kind: 'add',
  actorId,
  at,
  listId: 0,
  version: 1,
  detail: { items: [] },
  added: items.map(item => ({ ...toContent({ ...item, note: '' }), ...item }))
})
