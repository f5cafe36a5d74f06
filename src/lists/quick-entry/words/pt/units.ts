export const unitWords = {
  container: 'caixa, pacote, lata, garrafa, garrafao, frasco, boiao, embalagem, cuvete, grade, maco',
  measure: 'c. sopa, c. cha, c. cafe, c. sobremesa, dente, pitada, xicara, punhado, mao-cheia',
  measureBeforeOf: `colher, colherinha, taca, dose, pedacinho, chavena, copo, calice, caneca, concha, folha, ramo,
    raminho, galho, haste, talo, fatia, rodela, tira, pedaco, gota`,
  pieceBeforeOf: 'caixinha, pacotinho, latinha, pote, vidro, sache, saqueta, tablete, cubo, cabeca',
  measureOrName: '',
  piece: '',
  contents: 'rolo, xicara, folha, dose, saqueta, peca, cubo',
  dozens: 'duzia, duzias',
  spellings: `cl: centilitro centilitros, dl: decilitro decilitros dcl, pacote: pct pcte, xícara: xic xics,
    chávena: chav, colher: colh, c. sopa: cs csp`,
  shorthand: `dúzia: duz, unidade: uni, caixa: cx cxs, pacote: pct pcts pcte pac, embalagem: emb, garrafa: gf grf,
    pote: pote potes, caixinha: caixinha caixinhas`,
  productsAfterOf: `pau, madeira, plastico, papel, cartao, cartolina, inox, vidro, cristal, porcelana, barro, aluminio,
    gelo, flores, barbear`,
  products: 'vitamina'
}
