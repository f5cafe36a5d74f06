export const outlineWords = {
  /** What users call a list. */
  listTitles: 'list, the list, shopping list, shopping, grocery list, groceries, to buy, we need',
  /** How longer titles start: `Shopping list for Sunday`. */
  listTitleStarts: 'shopping list, grocery list',
  /** The header of a single column of items. */
  nameHeaders: 'item, items, product, products, name, article, description, ingredient, item name, product name, what',
  /** Words before a known shop: `bread at Tesco`. */
  shopPrepositions: 'from, at, in',
  /** Words in the names of aisles that hardly anybody writes for a product, unlike `fish`. */
  departments: `aisle, produce, fruits, vegetables, veg, veggies, dairy, meats, seafood, frozen, pantry, cupboard, canned,
    tinned, drinks, beverages, snacks, household, cleaning, toiletries, care, pets, baby, other, misc, miscellaneous`,
  /** Names of aisles that are also those of small shops. */
  smallShops: 'bakery, butcher, butchers, deli, fishmonger, fishmongers, greengrocer, greengrocers',
  /** Names of aisles that are more often products. */
  staples: 'bread, cake, milk, eggs, cheese, rice, wine, beer',

  ingredients: `ingredients, ingredient list, you will need, youll need, you need, what you need, what youll need`,
  method: 'method, instructions, directions, preparation, steps',
  /** The word before a step's number. */
  step: 'step',
  /** What leads to a part of a recipe: `For the sauce`. */
  forThe: 'for the',
  recipeParts: `sauce, dressing, filling, topping, toppings, base, pastry, syrup, gravy, crumble, ganache, buttercream,
    vinaigrette, icing, frosting, glaze, marinade, dough, batter, crust, garnish`,
  /** Headings of a recipe that no item is called. */
  servingParts: 'to serve, for serving, to decorate, for decorating, for decoration, to garnish, for garnishing',
  /** What stands before a colon or a number in a fact about a recipe: `Serves 4`. */
  factLabels: `serves, servings, makes, feeds, yield, yields, portions, prep, prep time, preparation time, cook, cook time,
    cooking time, bake time, baking time, total time, ready in, difficulty, calories, author, cuisine, course`,
  /** What follows the number in such a fact: `4 servings`. */
  factUnits: 'servings, serving, portions, people, persons, minutes, mins, min, hour, hours, hr, hrs, h, kcal',
  /** What may come before that number. */
  factLeads: 'for, about, around, up to, recipe for, time:',

  /** Words that mark a total even without an amount. */
  sums: 'total, totals, subtotal, subtotals, sum',
  /** Words that mark a total in a table, or beside an amount. */
  costs: 'cost, budget',
  /** Words that mark a total only in a line with an amount: `Valor` is also a brand. */
  estimates: 'estimate',
  /** Words for the other rows below a table's items. */
  footers: 'balance, vat, tax, taxes, discount, pay, due, spent, remaining, number, count',
  /** Words that only accompany those: `Estimated grand total`. */
  totalQualifiers: `sub, general, grand, global, final, overall, running, of, to, the, for, with, incl, including, excl,
    before, after, paid, spend, estimated, est, expected, approx, approximate, approximately, about, around, value,
    amount, costs, price, shopping, grocery, groceries, list, cart, basket, order, bill, items, item, products, units,
    quantity, qty, week, weekly, month, monthly, sales, eur, euro, euros, usd, gbp, us, dollars`
}
