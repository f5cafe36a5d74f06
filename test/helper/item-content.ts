import type { ItemContent } from '../../src/lists/changes/diff.ts'

/** An item's content, plain where nothing is said of it. */
export const buildItemContent = (overrides: Partial<ItemContent> = {}): ItemContent => ({
  uid: null,
  type: 'Leite',
  thousandths: 2000,
  unit: '',
  shop: 'Mercearia',
  note: '',
  doneAt: null,
  pictures: null,
  ...overrides
})
