import type { Translations } from '../catalogue.ts'
import type { aisleLayoutTexts as pt } from '../pt/aisle-layout.ts'

export const aisleLayoutTexts: Translations<typeof pt> = {
  'aisles.lead':
    'Put the aisles in the order of your walk, for everyone on the list. Tap a name to change it in all shops.',
  'aisles.areOff': 'This list is not grouped by aisle. Its owner can change that:',
  'aisles.otherShop': 'Another shop',
  'aisles.showShop': 'Arrange this shop',
  'aisles.oneShop': 'Name only one shop, without commas.',
  'aisles.order.none': 'Nobody has set this order yet.',
  'aisles.order.learned': 'This order was learned from your trips. Once you move an aisle, it stays as you set it.',
  'aisles.order.set': 'This order was set by hand. Shopping trips don’t change it.',
  'aisles.order.general': 'This shop follows the order for all shops, until you move an aisle here.',
  'aisles.name': 'Aisle name',
  'aisles.standardName': 'Originally “{name}”.',
  'aisles.rename': 'Rename',
  'aisles.new': 'New aisle',
  'aisles.new.hint':
    'Such as Pharmacy or Timber. To put an item there, tap the end of its row on the list, and then Aisle.',
  'aisles.add': 'Add aisle',
  'aisles.forget': 'Forget this order',
  'aisles.added': 'Added the aisle “{name}”.',
  'aisles.renamed': 'The aisle is now called “{name}”.',
  'aisles.deleted': 'Deleted the aisle “{name}”. Its items stay on the list.',
  'aisles.forgotten': 'The order is forgotten.',
  'aisles.unchanged': 'Nothing has changed.',
  'aisles.notFound': 'That aisle has been deleted.',
  'aisles.fellBack': 'That aisle has been deleted, so “{type}” is in {aisle}.',
  'aisles.deletedAisle': 'a deleted aisle',
  'history.aisleAdded': 'Added the aisle “{after}”.',
  'history.aisleRenamed': 'Renamed the aisle “{before}” to “{after}”.',
  'history.aisleDeleted': 'Deleted the aisle “{before}”.',
  'history.aisleOrderSet': 'Changed the order of the aisles ({shop}).',
  'history.aisleOrderForgotten': 'Removed the order of the aisles ({shop}).',
  'history.allShops': 'all shops',
  'problem.aisles_full': 'Too many aisles',
  'problem.aisles_full.text': 'A list may have {max} aisles of its own. Delete one first.',
  'problem.aisle_orders_full': 'Too many orders of aisles',
  'problem.aisle_orders_full.text':
    'A list may have an order of aisles for {max} shops. Forget the order of one first.',
  'problem.aisle_name_taken': 'Aisle name in use',
  'problem.aisle_name_taken.text': 'The list already has an aisle of that name.',
  'problem.built_in_aisle': 'Built-in aisle',
  'problem.built_in_aisle.text': 'A built-in aisle can be renamed, but not deleted.'
}
