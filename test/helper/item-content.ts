import type { ItemContent } from '../../src/lists/changes/diff.ts'
import { withItemFieldDefaults } from '../../src/model/items/fields.ts'
import { NO_FACTS } from '../../src/model/row/columns.ts'
import { NO_TIMING } from '../../src/model/row/timing.ts'

/** Builds an item's content, with defaults for the fields that are not given. */
export const buildTestItemContent = (overrides: Partial<ItemContent> = {}): ItemContent => ({
  uid: null,
  ...withItemFieldDefaults({ name: 'Leite', thousandths: 2000, shop: 'Mercearia' }),
  doneAt: null,
  pictures: null,
  ...NO_TIMING,
  ...NO_FACTS,
  ...overrides
})
