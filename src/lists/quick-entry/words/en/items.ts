/** The words of an item’s line. A `*` stands for the endings `o`, `a`, `os` and `as`. */
export const itemWords = {
  and: 'and',
  /** An amount after these is part of the name: `bag of 5 kg`. */
  prepositions: 'of, for, with, to, up, from, x',
  /** These are dropped before a name. */
  verbs: 'buy',
  numbers: `half 0.5, a 1, an 1, one 1, two 2, three 3, four 4, five 5, six 6, seven 7, eight 8, nine 9, ten 10,
    eleven 11, twelve 12, thirteen 13, fourteen 14, fifteen 15, sixteen 16, seventeen 17, eighteen 18, nineteen 19,
    twenty 20, thirty 30, forty 40, fifty 50, sixty 60, seventy 70, eighty 80, ninety 90, hundred 100, thousand 1000,
    quarter 0.25, quarters 0.25`,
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
    tinned, canned, bottled, sweetened, unsweetened, granulated, powdered, condensed, evaporated, cured, pickled, mixed,
    assorted, decaffeinated, unwaxed, scented, unscented, recycled`,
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
  remarks: `plus, or, such, about, approx, approximately, around, into, if, like, preferably, ideally, any, either, but,
    not, then, see, depending, enough, minus, including, which, you, available, eg, e.g, ie, weighing, according,
    discard, keeping, kept, both, etc, zest, wedges, shavings, ready to, only, left, room temp, more to, more for,
    more as, more if`,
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
    left whole, is fine, will do`,
  citrusParts: 'juice, zest, rind, peel'
}
