/** The units other than the metric ones, in the singular, each of one kind. */
export const unitWords = {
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
  /** Many of these after a name are the size of its pack: `toilet paper 9 rolls`. */
  contents: 'roll, sheet, piece, sachet, bag, cube, stick, strip, bar',
  dozens: 'dozen',
  /** The form in which a unit is stored, and then its other spellings. */
  spellings: `tbsp: tablespoon tablespoons tablespoonful tablespoonfuls tbsps tbs tbl tbls tblsp tb,
    tsp: teaspoon teaspoons teaspoonful teaspoonfuls tsps, dsp: dessertspoon dessertspoons dstspn, oz: ounce ounces ozs,
    fl oz: floz, quart: qt qts, gallon: gal, package: pkg pkgs, packet: pkt`,
  /** More spellings, which need no `of`. Releases up to 1.1 exported them as part of a name. */
  shorthand: 'dozen: dz dzs doz dozens, unit: pc pcs, bottle: btl btls, pack: pks, packet: pkts',
  /** After a unit, with or without `of`, these make it a product: `6 colheres de pau`, `1 can opener`. */
  productsAfterOf: 'metal',
  products: `cake, holder, opener, foil, cap, lid, brush, grater, cutter, blender, torch, lamp, pan, mask, tray, eye,
    roast, plug, bud, clip, pump, set, note, deodorant, neck, shirt, battery, batterie, bone, vitamin`
}
