export const searchTexts = {
  'search.title': 'Procurar nas listas',
  'search.label': 'Artigo, loja ou nota',
  'search.submit': 'Procurar',
  'search.none': 'Sem resultados para «{query}». Experimente menos letras.',
  'search.more': 'Há mais. Escreva mais letras para os encontrar.',
  'search.done': 'no cesto',
  'search.away': 'lista arquivada'
} as const
