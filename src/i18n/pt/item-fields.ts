/** For each field of an item: its label in forms, its edit in the history, and its column in CSV files. */
export const itemFieldTexts = {
  'label.type': 'Artigo',
  'history.field.type': 'nome: {before} → {after}',
  'file.column.name': 'Artigo',
  'doubt.js.priceInName': 'O nome parece incluir um preço.',
  'doubt.js.priceForEach': 'O preço foi lido como sendo por unidade, mas pode ser o total.',
  'doubt.js.amountInName': 'O nome parece incluir uma quantidade ou outro artigo.',
  'doubt.js.longName': 'O nome era demasiado longo, por isso o resto ficou na nota.',
  'list.js.details': 'Detalhes',

  'label.quantity': 'Quantidade',
  'history.field.amount': 'quantidade: {before} → {after}',
  'file.column.quantity': 'Quantidade',

  'label.unit': 'Unidade',
  'file.column.unit': 'Unidade',

  'label.shop': 'Loja',
  'history.field.shop': 'loja: {before} → {after}',
  'file.column.shop': 'Loja',
  'list.js.otherShop': 'Outra loja',
  'list.js.shopName': 'Nome da loja',

  'label.note': 'Nota',
  'history.field.note': 'nota: {before} → {after}',
  'file.column.note': 'Nota',

  'label.aisle': 'Corredor',
  'history.field.aisle': 'corredor: {before} → {after}',
  'file.column.aisle': 'Corredor',

  'label.price': 'Preço',
  'history.field.price': 'preço: {before} → {after}',
  'file.column.price': 'Preço',
  'field.price': 'Escreva um preço de 0 a {max}, com duas casas decimais no máximo: 2 ou 1,29.',

  'label.pricePer': 'Quantidade a que o preço se refere',
  'history.field.pricePer': 'preço por: {before} → {after}',
  'file.column.pricePer': 'Preço por',

  'label.shelfPrice': 'Preço ao peso ou ao litro',
  'history.field.shelfPrice': 'preço ao peso ou ao litro: {before} → {after}',
  'file.column.shelfPrice': 'Preço ao peso ou ao litro',

  'label.shelfUnit': 'Unidade desse preço',
  'history.field.shelfUnit': 'unidade do preço: {before} → {after}',
  'file.column.shelfUnit': 'Unidade de peso ou volume'
} as const
