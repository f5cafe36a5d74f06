/** The aisles' keys, in the order of a usual supermarket. They are stored, and part of the API. */
export const AISLES = [
  'produce',
  'bakery',
  'dairy',
  'deli',
  'meat',
  'fish',
  'frozen',
  'pantry',
  'snacks',
  'drinks',
  'household',
  'personal-care',
  'baby',
  'pets',
  'other'
] as const

export type Aisle = (typeof AISLES)[number]

export const isAisle = (value: unknown): value is Aisle => AISLES.includes(value as Aisle)
