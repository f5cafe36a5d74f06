export const homeTexts = {
  'index.text': 'Escreva em casa, risque na loja. Nada se perde nem se repete, mesmo com pouca rede.',
  'index.login': 'Já tenho conta',
  'offline.title': 'Sem ligação',
  'offline.text': 'Esta página precisa de ligação. As listas que já abriu neste aparelho funcionam sem ela.',
  'index.sample.1': 'Pão de Mafra',
  'index.sample.1.shop': 'Padaria',
  'index.sample.2': 'Ovos',
  'index.sample.2.shop': 'Mercado',
  'index.sample.3': 'Azeite',
  'index.sample.3.shop': 'Mercearia'
} as const
