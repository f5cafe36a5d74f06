import type { ItemContent } from '../../src/lists/changes/diff.ts'
import { withFieldDefaults } from '../../src/lists/items/fields.ts'

/** Builds an item's content, with defaults for the fields that are not given. */
export const buildItemContent = (overrides: Partial<ItemContent> = {}): ItemContent => ({
  uid: null,
  ...withFieldDefaults({ name: 'Leite', thousandths: 2000, shop: 'Mercearia' }),
  doneAt: null,
  pictures: null,
  ...overrides
})
