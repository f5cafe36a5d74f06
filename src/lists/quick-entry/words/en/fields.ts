export const fieldWords = {
  // The names of an item's fields, as the titles of columns and as members in JSON. There, an earlier word wins.
  name: 'name, item name, product name, ingredient name, display name',
  product: 'item, product, article, ingredient, food',
  title: 'title, summary, text, content, task',
  description: 'description, desc',
  quantity: 'quantity, quantities, qty, qnty, qtty, amount, amt, count, many, much',
  pieces: 'pieces, pcs',
  unit: 'unit, unit measure, measurement unit, uom, measure, measurement',
  units: 'units',
  shop: 'shop, store, supermarket, market, retailer, vendor, supplier, where, place',
  aisle: 'aisle',
  category: 'category, section, department, dept, sector',
  group: 'group',
  type: 'type, display',
  label: 'label',
  note: 'note, notes, comment, comments, remark, remarks, memo, details, specification',
  brand: 'brand',
  size: 'size',
  weight: 'weight',
  done: `done, checked, complete, completed, bought, purchased, ticked, tick, crossed, crossed off, checked off, check,
    got, got it, picked, in cart, in basket`,
  status: 'status, state',
  price: 'price, unit price, price per unit, price each, prices, cost, costs',
  total: 'total, total price, total cost, line total, subtotal, totals, sum, extended',
  currency: 'currency, currency code',
  listName: 'list name',
  products: 'items, products, articles, ingredients',
  shopping: 'groceries, shopping, list',
  basket: 'cart, basket, trolley',
  shops: 'shops, stores, supermarkets',
  categories: 'aisles, categories, sections, departments, groups',
  /** Words that change no name's meaning: `Estimated price`. */
  qualifiers: 'my, weekly, estimated, est, approx, max, expected, average, preferred, default, already',
  links: 'is, has, of',

  // Further words in the titles of columns.
  goods: 'foods, what, thing, things, grocery, goods',
  /** The name or the quantity, as the cells show. */
  need: 'buy, need, needed, required',
  /** The quantity, unless the cells count the rows. */
  number: 'no, nr, n, num, number, volume',
  /** The aisle or the shop, if the cells name them. */
  area: 'area, location, tag',
  have: 'have, ok',
  budget: 'value, budget',
  /** What turns a price into that of one piece, kilogram or litre. */
  each: 'each, ea, per',
  fillers: 'a, the, to, in, it, how, for, line, min, avg, actual, final, paid, vat, tax',
  /** Columns that are none of an item's fields. */
  otherColumns: `id, ids, uuid, code, ref, sku, ean, upc, barcode, url, link, image, picture, photo, icon, date, time,
    created, updated, expiry, package, stock, inventory, hand, calories, kcal, priority, discount, who, person, by, user,
    recipe, difference`,

  // Words in cells.
  /** Titles that are also common in the cells of a table without a header. */
  titlesLikeCells: 'market, supermarket, shop, store, unit, units, food, total',
  vagueAmounts: `some, a few, few, a little, a bit, a lot, lots, loads, many, several, plenty, any, enough, to taste,
    as needed, ?, -, n/a, nan, null`,
  /** Besides the words for `done` and `have`. */
  ticked: 'true, yes, y, 1, closed, finished, acquired',
  /** Besides the words for `pending`. */
  unticked: `false, f, no, n, 0, -, ✗, ✘, ❌, ❎, ✖, buy, need, need to buy, needs action, needsaction, not started,
    not bought, not purchased, not yet, open, active, todo, to do, incomplete, unchecked, missing`,
  /** Large chains, which a table may name although the account does not know them yet. */
  chains: `lidl, aldi, spar, tesco, sainsbury's, sainsburys, asda, morrisons, waitrose, co-op, m&s, costco, walmart,
    target, kroger, safeway, publix, trader joe's, trader joes, whole foods, sam's club, woolworths, coles, ikea, amazon`,

  // Further members in JSON.
  pending: 'needed, to buy, pending',
  doneAt: 'done at, completed at, checked at, purchased at, bought at',
  entries: `shopping list, grocery list, list content, list items, shopping items, grocery items, shopping list items,
    checklist, check items, entries, todos, tasks, purchase`,
  lists: 'lists, shopping lists, grocery lists',
  doneItems: 'completed items, checked items, recently',
  /** Holds the payload of an API response. */
  envelope: 'data, result, results, response, service response, value, records',
  /** Holds named things that are not to be bought. */
  unrelated: `recipes, meals, labels, tags, users, members, sharees, attachments, annotations, history, removed, deleted,
    archived, errors, warnings, unread, doubts, links, meta, metadata, pagination, settings`
}
