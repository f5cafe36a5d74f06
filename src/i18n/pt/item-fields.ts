/** For each field of an item: its label in forms, its edit in the history, and its column in CSV files. */
export const itemFieldTexts = {
  'label.type': 'Artigo',
  'history.field.type': 'nome: {before} → {after}',
  'file.column.name': 'Artigo',

  'label.quantity': 'Quantidade',
  'history.field.amount': 'quantidade: {before} → {after}',
  'file.column.quantity': 'Quantidade',

  'label.unit': 'Unidade (opcional)',
  'file.column.unit': 'Unidade',

  'label.shop': 'Loja (opcional)',
  'history.field.shop': 'loja: {before} → {after}',
  'file.column.shop': 'Loja',

  'label.note': 'Nota (opcional)',
  'history.field.note': 'nota: {before} → {after}',
  'file.column.note': 'Nota',

  'label.aisle': 'Corredor',
  'history.field.aisle': 'corredor: {before} → {after}',
  'file.column.aisle': 'Corredor'
} as const
