import type { Translations } from '../catalogue.ts'
import type { shopTexts as pt } from '../pt/shops.ts'

export const shopTexts: Translations<typeof pt> = {
  'shops.title': 'Shops',
  'shops.lead': 'Shops appear on the list in this order.',
  'shops.names': 'Shops in order',
  'shops.up': 'Move up',
  'shops.down': 'Move down',
  'shops.inside': 'Order in the shop',
  'shops.see': 'See this shop alone',
  'shops.empty': 'There are no shops yet. When an item of the list has a shop, it appears here.',
  'shops.orderFull': 'Only the first {max} places can be put in order. Nothing was moved.',
  'shops.firstOnly': 'Only the first {max} names are shown.',
  'shops.tooMany': 'You’ve reached the limit of {max} shops with an order. Forget the order of one first.',
  'shop.title': 'Order in {shop}',
  'shop.titleAnywhere': 'Order of items without a shop',
  'shop.lead':
    'Your own order of products within an aisle. To move whole aisles, open Aisles in a list’s menu. What has no place yet comes last.',
  'shop.names': 'Items in order',
  'shop.empty': 'Nothing on the lists is bought here.',
  'shop.forget': 'Forget the place of',
  'shop.forgetAll': 'Forget the order of this shop',
  'shops.learning': 'Learning the order',
  'shops.learns': 'The list learns in which order you buy in each shop, and then shows it that way.',
  'shops.learnsNot': 'The order within each shop changes only when you change it here.',
  'shops.learn': 'Learn the order',
  'shops.learnNot': 'Don’t learn the order',
  'flash.placed': '“{name}” is number {place} now.',
  'flash.learns': 'The list now learns the order.',
  'flash.learnsNot': 'The list no longer learns the order. What it has learned stays.',
  'flash.placeForgotten': 'The place of “{name}” is forgotten.',
  'flash.placeNotForgotten': '“{name}” had no place any more.',
  'shops.js.unreachable': 'No connection, so the move could not be saved. Try again in a moment.',
  'shops.js.rejected': 'The move was not saved. Reload the page.'
}
