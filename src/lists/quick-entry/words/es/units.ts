export const unitWords = {
  container: 'caja, paquete, botella, bote, tarro, manojo',
  measure: 'c. postre, cucharada, cucharadita, cda, cdta, diente, pizca, punado',
  measureBeforeOf: `taza, tacita, vaso, vasito, copa, cuchara, cucharilla, cucharon, libra, hoja, rama, ramita,
    ramillete, tallo, loncha, lonja, feta, rebanada, rodaja, trozo, trocito, chorro, chorrito, pellizco`,
  pieceBeforeOf: 'sobre, sobrecito, tarrina, brik, brick, pastilla, cubito, cabeza, lamina, atado, pieza',
  measureOrName: '',
  piece: '',
  contents: 'rollo, hoja, pastilla, pieza, sobre, lamina',
  dozens: 'docena, docenas',
  spellings: 'oz: onza onzas, cdta: cdita cditas cta ctas cdt',
  shorthand: `docena: doc dna, unidad: pz pza pzas, paquete: paq pqt, botella: bot, brick: brick bricks,
    brik: brik briks, tarrina: tarrina tarrinas, cartones: cartones, bandeja: bandeja bandejas`,
  productsAfterOf: 'madera, carton, vidrio, hielo, avena, afeitar',
  products: ''
}
