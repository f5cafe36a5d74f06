import type { ItemContent } from '../../src/lists/changes/diff.ts'

/** Builds an item's content, with defaults for the fields that are not given. */
export const buildItemContent = (overrides: Partial<ItemContent> = {}): ItemContent => ({
  uid: null,
  name: 'Leite',
  thousandths: 2000,
  unit: '',
  shop: 'Mercearia',
  note: '',
  doneAt: null,
  pictures: null,
  ...overrides
})
