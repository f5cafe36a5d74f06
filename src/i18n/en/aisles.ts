import type { Translations } from '../catalogue.ts'
import type { aisleTexts as pt } from '../pt/aisles.ts'

export const aisleTexts: Translations<typeof pt> = {
  'aisle.produce': 'Fruit and veg',
  'aisle.bakery': 'Bakery',
  'aisle.dairy': 'Dairy and eggs',
  'aisle.deli': 'Deli',
  'aisle.meat': 'Meat',
  'aisle.fish': 'Fish',
  'aisle.frozen': 'Frozen',
  'aisle.pantry': 'Food cupboard',
  'aisle.snacks': 'Snacks and sweets',
  'aisle.drinks': 'Drinks',
  'aisle.household': 'Household',
  'aisle.personal-care': 'Personal care',
  'aisle.baby': 'Baby',
  'aisle.pets': 'Pets',
  'aisle.other': 'Other',
  'aisles.automatic': 'Automatic',
  'aisles.title': 'Aisles',
  'aisles.hint': 'The list groups its items by aisle. A packing list, for example, may be better without.',
  'aisles.turnOn': 'Group by aisle',
  'aisles.turnOff': 'Don’t group by aisle',
  'aisles.turnedOn': '“{name}” is now grouped by aisle.',
  'aisles.turnedOff': '“{name}” is no longer grouped by aisle.',
  'history.aislesOn': 'Turned aisles on.',
  'history.aislesOff': 'Turned aisles off.',
  'aisles.corrected': '“{type}” moved to {aisle}, and will go there next time.',
  'field.aisle': 'Choose an aisle: {keys}.'
}
