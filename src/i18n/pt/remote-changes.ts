/** What others changed on an open list. These sentences have no full stop, as they are also a button's label. */
export const remoteChangeTexts = {
  'news.guest': 'Um convidado',
  'news.somebody': 'Alguém',
  'news.js.added': 'Novo na lista: {names}',
  'news.js.addedBy': '{who} adicionou {names}',
  'news.js.addedCount': '{count} artigos novos',
  'news.js.addedCountBy': '{who} adicionou {count}',
  'news.js.changeCount': '{count} alterações',
  'news.js.ticked': 'No cesto: {names}',
  'news.js.tickedBy': '{who} pôs no cesto {names}',
  'news.js.unticked': 'De volta à lista: {names}',
  'news.js.untickedBy': '{who} voltou a pôr na lista {names}',
  'news.js.edited': 'Alterado: {names}',
  'news.js.editedBy': '{who} alterou {names}',
  'news.js.removed': 'Saiu da lista: {names}',
  'news.js.removedBy': '{who} retirou {names}'
} as const
