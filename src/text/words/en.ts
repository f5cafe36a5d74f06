/** The words of an item’s line. */
export const itemWords = {
  and: 'and',
  /** An amount after these is part of the name: `bag of 5 kg`. */
  prepositions: 'of, for, with, to, up, from, x',
  /** After a measured item and a comma, these start a note: `2 tbsp oil, for the pan`. */
  purposes: 'for',
  /** A further language's products that look like other words, and so are taken out of those: `Mais`. */
  lookalikes: '',
  /** These are dropped before a name. */
  verbs: 'buy',
  numbers: `half 0.5, a 1, an 1, one 1, two 2, three 3, four 4, five 5, six 6, seven 7, eight 8, nine 9, ten 10,
    eleven 11, twelve 12, thirteen 13, fourteen 14, fifteen 15, sixteen 16, seventeen 17, eighteen 18, nineteen 19,
    twenty 20, thirty 30, forty 40, fifty 50, sixty 60, seventy 70, eighty 80, ninety 90, hundred 100, thousand 1000,
    quarter 0.25, quarters 0.25`,
  /** These are numbers even before a capital letter, because their language gives every noun one. */
  numbersBeforeCapital: '',
  /** Before a number, and between those of a range. Both lists are as written, not folded. */
  about: 'about, around, approximately, approx., approx, scant, a scant, generous, a generous',
  range: 'to, or',
  /** The plural endings that are written as a choice: `Zwiebel(n)`, `Dose/n`. */
  pluralMarks: '',
  /** These are numbers in another language. */
  falseNumbers: 'once, quince',
  /** The number before these is part of the name. */
  afterNumber: `in, or, up, star, stars, year, years, day, days, month, months, hour, hours, h, min, mm, cm, km, mg,
    mcg, iu, va, kw, kwh, mah, gb, tb, mb, ghz, mhz, by, inch, inches, volt, volts, watt, watts, degrees, euro, euros`,
  /** So is the spelled-out number before these. */
  afterNumberWord: 'cheese, cheeses, seasons, quarter, quarters, third, thirds',
  /** So is the number at the end of a name with these. */
  beforeNumber: `after, omega, iphone, ipad, galaxy, pixel, windows, fifa, playstation, ps, xbox, formula, aptamil, nan,
    pampers, huggies, nappy, nappies, diaper, diapers, size, number, no, nr, type, stage, factor, spf, part, volume,
    vol`,
  /** Names and phrases that start with a number, in digits or words. `#` is any number above one. */
  numberedNames: `# pack, # pk, # ct, # count, # ply, # minute, # piece, # blade, # tier, # layer, # grain, 5 spice,
    7 spice, 3 bean, 4 bean, 5 bean, 3 cheese, 4 cheese, 5 cheese, 5 seed, 7 seed, 7 seas, 5 alive, 3 musketeers,
    1000 island, 1 few, 1 little, 1 lot, 1 bit`,
  /** The number after these is their size. */
  packs: 'pack, multipack, box',
  /** Products whose size is a volume, or a weight. */
  sizedByVolume: `bags, liner, liners, sacks, bin, bins, bucket, saucepan, kettle, flask, thermos, jug, bowl, mug,
    storage, cooler, cooker, fryer, backpack, tupperware, watering, water bottle`,
  sizedByWeight: 'nappies, diapers, dumbbell, dumbbells, kettlebell',
  /** A pair of these is one item. */
  soldInPairs: 'socks, tights, gloves, shoes, trainers, slippers, boots, earrings, chopsticks, scissors',
  /** The preparation of these needs no comma: `1 cebola picada`, unlike `carne picada`. */
  cutAtHome: `onion, garlic, clove, carrot, leek, celery, parsley, coriander, ginger, lemon, lime, apple, banana, egg,
    butter`,
  /** Those and these can be halved: `meia melancia`, unlike `meia calça`. */
  halved: 'melon, chicken',
  /** Foods whose preparation is a variety, except in a recipe: `bread, sliced`. */
  soldPrepared: 'bread, cheese, ham, beef',
  /** Words that say which one to buy. Those that are also products, such as `orange`, are left out. */
  varieties: `good, fresh, frozen, whole, ground, plain, organic, dry, raw, ripe, small, medium, large, big, dark,
    white, black, brown, green, yellow, red, hard, soft, thick, thin, lean, low, low-fat, half-fat, fat-free,
    gluten-free, boneless, skinless, virgin, extra, light, zero, sparkling, still, bone-in, skin-on, fine, coarse,
    smooth, crunchy, chunky, store-bought, homemade, salted, unsalted, smoked, unsmoked, skimmed, semi-skimmed, dried,
    tinned, canned, bottled, sweetened, unsweetened, granulated, powdered, condensed, evaporated, cured, pickled,
    mixed, assorted, decaffeinated, unwaxed, scented, unscented, recycled`,
  /** After these, a size is that of something else: `ham in large cubes`. */
  notBeforeSize: 'or, and, in, into, with, for, not',
  /** Before these, it is a variety, or one of two choices: `medium curry powder`, `2 large or 3 small leeks`. */
  notAfterSize: 'or, curry, cheddar, sherry, salsa, noodles, hot, dry, firm, grain, flake, curd, mac',
  /** These describe the item before them after `half` or `a`: `milk, half fat`. */
  afterHalf: 'fat, price',
  /** Words that say what to do with an ingredient. After an amount, so does any other word in `-ed`. */
  preparations: `chopped, sliced, diced, minced, crushed, grated, peeled, shredded, mashed, melted, softened, drained,
    rinsed, washed, halved, quartered, cubed, trimmed, toasted, divided, tied, juiced, zested, cut, torn, beaten,
    broken, split, shaken, sifted, cold, warm, hot, lukewarm, cool, clean, paper-thin, scant, well-beaten, lengthwise,
    lengthways, crosswise`,
  adverbs: 'very, well, just',
  /** These continue a description: `tied together`. */
  particles: `a, an, as, off, out, over, up, down, until, through, under, together, apart, open, flat, overnight,
    twice`,
  /** Products that end like a participle. */
  likeParticiples: 'shed, bed',
  /** These start a description, and never a name. */
  qualifiers: 'at, in, on, no, without, size, each',
  /** So do these, whose description is a note. */
  remarks: `plus, or, such, about, approx, approximately, around, into, if, like, preferably, ideally, any, either,
    but, not, then, see, depending, enough, minus, including, which, you, available, eg, e.g, ie, weighing, according,
    discard, keeping, kept, both, etc, zest, wedges, shavings, ready to, only, left, room temp, more to, more for,
    more as, more if, urgent, urgently, important, asap, today, tomorrow, maybe, unless, when, please, on offer`,
  /** These are a note even without a comma. */
  closingRemarks: `to taste, to serve, to garnish, to decorate, to finish, as needed, as required, as necessary,
    as desired, if needed, if desired, optional, for serving, for garnish, for dusting, for greasing, for frying,
    for drizzling, for brushing, for sprinkling, at room temperature, room temperature`,
  /** These are a preparation after a preposition: `in strips`. */
  cuts: 'strips, cubes, chunks, pieces, slices, wedges, florets',
  /** These start a preparation: `skin on`, `leaves torn`. */
  foodParts: `skin, skins, bone, bones, shell, shells, tail, tails, leaves, stem, stems, stalk, stalks, seeds, rind,
    peel, flesh, zest, tops, ends, white, whites, yolk, yolks, half`,
  /** These end one: `outer leaves removed`. */
  partHandling: `removed, discarded, reserved, separated, trimmed, picked, scraped, only, intact, attached, left on,
    left whole, is fine, will do, is best`,
  citrusParts: 'juice, zest, rind, peel',
  /** Recipes list these without an amount, so a first line of such words is no title. */
  staples: 'salt, sea, pepper, black, oil, olive, vegetable, butter, water, sugar, flour, milk, parsley, vinegar, and'
}

/** The units other than the metric ones, in the singular, each of one kind. */
export const unitWords = {
  /** More words for `kg`, `g`, `l`, `ml` and, before the colon alone, a piece. See `findStandardUnit`. */
  standard: '',
  /** Units wherever they follow a number. */
  container: 'pack',
  /** Units before any ingredient. */
  measure: `tbsp, tsp, dsp, cup, oz, fl oz, lb, pound, cl, dl, pint, quart, gallon, clove, pinch, dash, sprig, stalk,
    handful, knob, rasher, splash, drizzle, dollop, scoop, glug`,
  /** Before a name, these need `of`, as they are also things to buy: `6 tazas blancas`. */
  measureBeforeOf: 'glass, leaf',
  pieceBeforeOf: '',
  /** These also start names, and then stay singular after any count: `2 bottle caps`. */
  measureOrName: 'slice, stick, drop, strip, sheet, rib',
  piece: `can, tin, jar, bottle, box, carton, tub, packet, package, bag, pot, container, envelope, sachet, punnet,
    block, bunch, head, bulb, loaf, piece, cube, ball`,
  /** The pieces that have no fixed size. */
  unpackaged: 'head, bulb, piece',
  /** Many of these after a name are the size of its pack: `toilet paper 9 rolls`. */
  contents: 'roll, sheet, piece, sachet, bag, cube, stick, strip, bar',
  dozens: 'dozen',
  /** The form in which a unit is stored, and then its other spellings. */
  spellings: `tbsp: tablespoon tablespoons tablespoonful tablespoonfuls tbsps tbs tbl tbls tblsp tb,
    tsp: teaspoon teaspoons teaspoonful teaspoonfuls tsps, dsp: dessertspoon dessertspoons dstspn, oz: ounce ounces ozs,
    fl oz: floz, quart: qt qts, gallon: gal, package: pkg pkgs, packet: pkt`,
  /** More spellings, which need no `of`. Releases up to 1.1 exported them as part of a name. */
  shorthand: 'dozen: dz dzs doz dozens, unit: pc pcs, bottle: btl btls, pack: pks, packet: pkts',
  /** As written: these start a line without their 1, and those give a unit's size, before it or after a comma. */
  impliesOne: 'pinch, handful, knob of, bunch of, sprig of, splash of, dash of, drizzle of',
  sizes: '',
  /** After a unit, with or without `of`, these make it a product: `6 colheres de pau`, `1 can opener`. */
  productsAfterOf: 'metal',
  products: `cake, holder, opener, foil, cap, lid, brush, grater, cutter, blender, torch, lamp, pan, mask, tray, eye,
    roast, plug, bud, clip, pump, set, note, deodorant, neck, shirt, battery, batterie, bone, vitamin`
}

/** The words that lead from a recipe's line to what is bought. Products are in the singular. */
export const productWords = {
  /** As written: more sizes of a piece than ../recipes/sizes.ts has. */
  sizes: '',
  /** Before a name, these stand for an amount. */
  vagueAmounts: `a little, a few, some, a bit of, bit of, sprinkle of, touch of, additional, more, few, a couple of,
    a handful of, a tiny, tiny, squeeze of, a squeeze of, nub of, a nub of, hunk of, at least`,
  optional: 'optional, optionally, if desired, if you like, if using',
  /** With these, an amount holds for each of several products. */
  each: 'each',
  fresh: 'fresh',
  /** A preparation after these is done at home. */
  freshly: 'freshly',
  /** After those, these are part of a product: `freshly ground pepper`. */
  ground: 'ground, cracked',
  /** Nothing is sold with these preparations. Besides `itemWords.preparations`, those follow a name. */
  kitchenOnly: `melted, softened, beaten, sifted, packed, lukewarm, boiling, chilled, cooled, room temperature,
    squeezed, heaped, heaping, level, divided, whisked, warmed`,
  /** These are done at home to any product, unless `soldPrepared` has it. */
  cutting: `chopped, sliced, diced, minced, crushed, grated, peeled, shredded, cubed, halved, quartered, mashed,
    trimmed, drained, rinsed, washed, torn, toasted, crumbled, snipped, shaved, julienned, smashed, deseeded, cored,
    deveined`,
  /** These start a remark that is for the kitchen. `…ing` stands for any word with that ending. */
  kitchenRemarks: `for the, for …ing, for garnish, plus more, plus extra, plus additional, plus a little, more to,
    more for, extra for, or to taste, to your liking, to your taste, or more, or as needed, adjust, see, note,
    at room, room temp, cut in, cut into, torn into, broken into, to top, to coat, to grease, to fry, to dust,
    to brush, to sprinkle, to drizzle, for topping, to thin, to desired, of choice, of your choice, recipe follows,
    refer, divided use, spooned, measured, small dice, small diced, rough chopped, extra soft, to season, to glaze,
    to add, footnote, sub, zested +, as a garnish, as garnish, for decoration, mixed into, mixed with, dissolved in`,
  /** So are these, but only as a clause of their own. */
  kitchenClauses: `unpeeled, seeded, de-seeded, stemmed, hulled, thawed, defrosted, cleaned, scrubbed, bruised, pressed,
    soft, ground to taste, fresh ground, s, es, generous, levelled, leveled`,
  /** A purpose after these is part of the name, unless that is a staple's: `nata para montar`. */
  namingPurposes: '',
  /** These go from the name into the note. */
  qualities: `pure, ripe, very ripe, overripe, organic, free-range, pasture-raised, unbleached, good, good-quality,
    good quality, high-quality, unwaxed, extra virgin, extra-virgin, store-bought, homemade, quality, free range,
    cage-free, cage free, pasture raised, uncooked`,
  /** Any preparation of these is done at home, unless `soldPrepared` has it. */
  preparedAtHome: `onion, shallot, scallion, garlic, clove, carrot, leek, celery, ginger, potato, tomato, pepper,
    capsicum, chili, chilli, chile, jalapeno, cucumber, zucchini, courgette, eggplant, aubergine, mushroom, cabbage,
    kale, spinach, lettuce, romaine, broccoli, cauliflower, fennel, radish, squash, asparagus, avocado, apple, pear,
    banana, mango, strawberry, lemon, lime, orange, zest, parsley, cilantro, coriander, basil, mint, dill, chive,
    thyme, rosemary, sage, oregano, tarragon, herb, leaf, egg, butter, water, milk, cream, stock, broth, walnut,
    pecan, hazelnut, pistachio, cashew, peanut, date, nutmeg, parmesan, feta, bacon, buttermilk, yogurt, yoghurt,
    cheddar, mozzarella, gruyere, pecorino`,
  /** These are fresh unless a recipe says otherwise. */
  soldFresh: `parsley, cilantro, basil, mint, dill, chive, ginger, garlic, spinach, baby spinach, mushroom, tomato,
    lemon juice, lime juice, strawberry, blueberry, raspberry, blackberry, broccoli, asparagus, green bean, kale,
    coriander, thyme, rosemary, sage, tarragon, herb, lemon, lime, orange, orange juice, apple, pear, carrot,
    cranberry, chilli, jalapeno, red chilli, green chilli, egg, rhubarb, lemongrass, parmesan`,
  /** The lexicon's products that the lists above would take for a preparation. A test compares the two. */
  soldPrepared: `chopped tomato, diced tomato, crushed tomato, peeled tomato, crushed chilli, crushed chili,
    crushed red pepper, diced green chile, hot pepper, hot basil, mashed potato, minced beef, minced lamb, minced pork,
    minced chicken, minced turkey, minced meat, sliced almond, sliced bread, sliced ham, sliced beef, sliced chicken,
    sliced turkey, sliced meat, grated cheese, shredded cheese, shredded coconut, minced veal, minced venison,
    minced mutton, minced steak, minced clam, diced beef, diced pork, diced lamb, diced game, diced chicken,
    chopped nut, crushed pineapple, crushed ice, sliced pan, wholemeal sliced, shredded wheat, shredded suet,
    toasted sesame oil, grated de atun`,
  /** These may leave their noun to the second of two choices: `olive or corn oil`. */
  withSharedNoun: `olive oil, vegetable oil, canola oil, sunflower oil, rapeseed oil, avocado oil, peanut oil,
    coconut oil, chicken stock, beef stock, vegetable stock, chicken broth, beef broth, vegetable broth, plain flour,
    all purpose flour, corn tortilla, flour tortilla, lemon juice, lime juice, cherry tomato, butter bean,
    butter lettuce, milk chocolate, cream cheese, water chestnut, kosher salt, honey mustard`,
  /** These end a name, so that a choice after them is another product: `honey or maple syrup`. */
  nouns: `butter, ghee, oil, honey, syrup, sugar, flour, starch, salt, vinegar, sauce, stock, broth, milk, cream,
    yogurt, yoghurt, cheese, water, juice, extract, powder, paste, cornstarch, paprika, parsley, cilantro, basil,
    coriander`,
  tins: 'tin, can',
  /** In a tin, these are another product. */
  freshOrTinned: 'tomato, pineapple, peach, pear, pumpkin, mushroom, potato, carrot, salmon, chicken',
  /** So are these in spoons: the German `Paprika`. */
  freshOrGround: '',
  /** And these in teaspoons. */
  leafOrSeed: 'coriander',
  /** These are ground or dried, except in those units. */
  groundOrWhole: 'cinnamon, turmeric, oregano',
  wholeUnits: 'stick, piece, inch, cm, sprig, bunch',
  /** The units that follow these products: `garlic cloves`. */
  parts: `clove: garlic, bulb: garlic fennel, head: garlic, stalk: celery lemongrass, stick: celery, rib: celery,
    rasher: bacon, slice: bacon lemon lime, wedge: lemon lime,
    sprig: thyme rosemary parsley mint dill oregano cilantro coriander sage basil tarragon,
    leaf: basil mint sage parsley cilantro thyme coriander rosemary oregano tarragon spinach lettuce kale,
    ball: mozzarella burrata, bunch: parsley coriander cilantro mint dill basil, piece: ginger,
    floret: broccoli cauliflower`,
  /** A length before these is an amount, and not a size. */
  soldByLength: 'ginger, galangal, turmeric, cinnamon, horseradish, cucumber',
  /** A part that is not sold alone, and the name of what is. */
  boughtAs: `egg yolk > eggs, yolk > eggs, lemon zest > lemon, lemon rind > lemon, lime zest > lime,
    orange zest > orange, lemon peel > lemon, lime rind > lime`,
  citrus: 'lemon, lime, orange, grapefruit',
  /** Hardly anybody buys these, or their synonyms, for a recipe. */
  water: 'water, tap water, ice water, iced water, ice cold water, pasta water',
  seasonings: 'salt, kosher salt, sea salt, fine sea salt, pepper',
  /** The units that are as small as a spoon. */
  pinches: 'pinch, dash, dsp, splash, drizzle, glug, drop',
  /** A name that ends in one of these is a cupboard good. */
  cupboardHeads: `oil, vinegar, flour, sugar, salt, honey, syrup, sauce, paste, puree, powder, extract, essence, spice,
    seasoning, masala, seed, flake, peppercorn, starch, cornstarch, cornflour, baking soda, bicarbonate of soda, tartar,
    mustard, ketchup, cumin, paprika, cinnamon, nutmeg, oregano, cayenne, cayenne pepper, white pepper, peanut butter,
    almond butter, cooking spray, breadcrumb, stock, broth, cocoa, vanilla, jam`,
  /** So is one that starts with one of these. */
  cupboardLeads: 'dried',
  /** A spoonful of these is fresh food, unless its name has one of `dried`. */
  perishable: `parsley, coriander, cilantro, basil, mint, dill, chive, thyme, rosemary, sage, tarragon, chervil, herb,
    cress, ginger, galangal, lemongrass, garlic, onion, shallot, scallion, leek, celery, carrot, tomato, tomatoes, chilli,
    chili, chile, jalapeno, bell pepper, red pepper, green pepper, cucumber, spinach, avocado, mushroom, pea, apple,
    banana, berry, berries, blueberries, raspberries, strawberries, mango, pomegranate, lemon, lime, orange, juice,
    zest, milk, buttermilk, cream, creme, butter, margarine, yogurt, yoghurt, kefir, quark, cheese, parmesan,
    parmigiano, pecorino, cheddar, gruyere, feta, mozzarella, ricotta, mascarpone, egg, yolk, bacon, ham, hummus,
    guacamole, pesto, tzatziki`,
  dried: 'dried, dry, ground, powdered, granule, granulated',
  /** Names of one product, which share a row. */
  synonyms: `pepper = black pepper = fresh black pepper = ground pepper = ground black pepper = coarse ground black
    pepper = cracked black pepper = black pepper powder = cracked pepper = coarsely ground black pepper = freshly ground
    black pepper, white wine = dry white wine, red wine = dry red wine, ground coriander = coriander powder, ground
    ginger = ginger powder, whole milk = full fat milk, mayonnaise = mayo, allspice = ground allspice, semisweet
    chocolate chip = semi sweet chocolate chip, salt = table salt = iodized salt = fine salt = cooking salt, sugar =
    white sugar = granulated sugar = granulated white sugar, flour = plain flour = all purpose flour = wheat flour =
    white flour, onion = yellow onion = brown onion, spring onion = scallion = green onion, icing sugar = powdered sugar
    = confectioners sugar = confectioners' sugar = confectioner's sugar, cornflour = cornstarch = corn starch, baking
    soda = bicarbonate of soda, parmesan = parmesan cheese = parmigiano reggiano, cheddar = cheddar cheese, feta = feta
    cheese, mozzarella = mozzarella cheese, heavy cream = heavy whipping cream = double cream = double heavy cream,
    chicken stock = chicken broth, beef stock = beef broth, vegetable stock = vegetable broth = veggie stock = veg
    stock, courgette = zucchini, aubergine = eggplant, beef mince = minced beef = ground beef, parsley = flat leaf
    parsley = flat leafed parsley = italian parsley = italian flat leaf parsley, vanilla extract = vanilla = vanilla
    essence, brown sugar = light brown sugar = soft brown sugar = light brown soft sugar, oil = cooking oil = vegetable
    oil = neutral oil, pesto = basil pesto = green pesto, shortening = vegetable shortening, chopped tomato = diced
    tomato, cinnamon = ground cinnamon = cinnamon powder, cumin = ground cumin = cumin powder, nutmeg = ground nutmeg,
    turmeric = ground turmeric = turmeric powder, paprika = ground paprika = paprika powder, cayenne = cayenne pepper,
    ginger = ginger root = root ginger = gingerroot, bay leaf = dried bay leaf = bayleaf = whole bay leaf, breadcrumb =
    bread crumb, panko = panko breadcrumb = panko bread crumb, yogurt = yoghurt, chilli = chili = chile = chilli pepper
    = chili pepper, red pepper flake = chilli flake = chili flake = red chilli flake = red chili flake = crushed red
    pepper flake = crushed red pepper, cocoa powder = unsweetened cocoa powder, chicken breast = chicken breast fillet =
    boneless chicken breast = skinless chicken breast = boneless skinless chicken breast = skinless boneless chicken
    breast, garlic powder = granulated garlic = garlic granule, toilet roll = loo roll = toilet paper = loo paper,
    kitchen roll = paper towel, egg = whole egg, cilantro = coriander leaf, oregano = dried oregano, jalapeno = jalapeno
    pepper, ricotta = ricotta cheese, sriracha = sriracha sauce, bbq sauce = barbecue sauce, rolled oat = old fashioned
    oat = old fashioned rolled oat, greek yogurt = plain greek yogurt = greek yoghurt, cider vinegar = apple cider
    vinegar, rice vinegar = rice wine vinegar, white vinegar = distilled white vinegar, self raising flour = self rising
    flour, red bell pepper = red capsicum, sweet paprika = sweet paprika powder, chickpea = garbanzo bean, prawn =
    shrimp, arugula = rocket, pork mince = minced pork = ground pork, active dry yeast = dry yeast = dried yeast, sesame
    seed = sesame = white sesame seed, fine sea salt = fine grain sea salt, kosher salt = coarse kosher salt, sour cream
    = soured cream, soy sauce = soya sauce`,
  /** The endings that these get when they are scaled above one. */
  pluralEndings: `s: onion shallot leek carrot courgette aubergine cucumber avocado lemon lime orange apple pear banana egg
    breast fillet, es: tomato potato mango chilli`,
  /** A singular's ending, and then those of its plural that `stemWord` lacks. The next list has the exceptions. */
  plurals: '',
  notPlurals: ''
}

export const priceWords = {
  /** The names of each currency, as dictation writes them. `pounds`, `libras` and `soles` have other meanings. */
  currencies: '€: eur euro euros, $: dollar dollars, GBP: gbp quid, USD: usd, CHF: chf',
  /** These stand for the cents of a whole amount: `14,- €`. */
  noCents: '',
  /** Hundredths of a pound, and of any currency. */
  pence: 'p, pence',
  cents: 'c, cent, cents',
  /** Before a price: `3 limes at $1`, `3 limes for $1`, and `gift under $20`, where it describes the item. */
  at: 'at, x, ×',
  for: 'for',
  limit: 'under, over, max',
  /** Between units and cents. */
  and: 'and',
  /** After a price: `$1 per lb`, `$1 a pound`, `$1 each`, `$1 in total`, `$1/pc`, `$1/doz`. */
  per: 'per, for',
  article: 'a, an, the',
  each: 'each, ea, ea., apiece',
  total: 'in total, for all',
  piece: 'pc, pcs, piece, item, each, ea',
  dozen: 'dozen, doz, dz',
  /** Besides `itemWords.packs`, the count after these has one price: `water case 24`. */
  packs: 'case, tray, crate, flat, pk, pkg',
  /** So has the count before these. */
  inOnePack: 'multipack, in a pack',
  /** Eggs, wherever they stand in a name. */
  eggs: '',
  /** Eggs, in the languages whose qualifiers follow the noun. */
  leadingEggs: '',
  /** Eggs with these words are sweets, dishes or toys, which have a price each. */
  notEggs: `chocolate, choc, easter, kinder, surprise, creme, cream, caramel, mini, cadbury, cadburys, lindt, milka,
    candy, scotch, benedict, toy`
}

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
  /** Below such a heading, these say which one to buy, as `itemWords.varieties` do. */
  kinds: 'wholemeal, wholegrain, granary',
  /** Each aisle's names, for a language that ../outline/aisle-names.ts lacks. */
  aisles: '',

  ingredients: `ingredients, ingredient list, you will need, youll need, you need, what you need, what youll need`,
  method: 'method, instructions, directions, preparation, steps',
  /** The headings of what follows a method, and is kept with it. */
  methodEndings: `notes, note, recipe notes, cooks notes, tips, tip, cooks tips, top tips, storage, variations, nutrition,
    nutrition facts, nutrition per serving, nutritional information`,
  /** The word before a step's number. */
  step: 'step',
  /** Verbs that mark a step of one or two words: `Add salmon`. None starts a product's name, unlike `drain`. */
  stepVerbs: 'add, bake, boil, chill, combine, cover, enjoy, fry, pour, preheat, serve, simmer',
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
  /** The words of a web page's ratings and buttons: `5 from 32 votes`, `Print Recipe`. */
  pageWords: `vote, votes, rate, rating, ratings, review, reviews, comment, comments, photos, star, stars, print, pin, save,
    share, jump`,
  /** The other words that those may have. */
  pageFillers: 'recipe, a, this, from, out, of, to',
  /** The words beside a number that make a fact the servings. */
  servings: 'serves, servings, serving, feeds, portions, people, persons',
  /** So do these, before a number that ends its line. */
  servingsLeads: 'for',
  /** After such a lead and its number, these count as servings: `for 12 pieces`. */
  servingPieces: 'pieces',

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
  unticked: `false, f, no, n, 0, -, ✗, ✘, ❌, ❎, ✖, buy, need, need to buy, needs action, not started,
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
