export const suggestionTexts = {
  'suggestions.title': 'Habituais',
  'suggestions.lead': 'Sugestões do que já comprou. Mais ninguém as vê.',
  'suggestions.names': 'Sugestões',
  'suggestions.empty': 'Ainda nada. O que adicionar à lista aparece aqui.',
  'suggestions.none': 'Nada do que costuma comprar começa assim.',
  'flash.forgotten': '«{name}» deixa de ser sugerido.',
  'flash.notForgotten': 'Já não era sugerido, ou foi comprado outra vez entretanto.',
  'usual.to': 'Para a lista «{list}»',
  'usual.there': 'já está na lista',
  'usual.add': 'Adicionar os marcados',
  'usual.js.one': 'Adicionar 1 artigo',
  'usual.js.many': 'Adicionar {count} artigos',
  'usual.forget': 'Não voltar a sugerir os marcados',
  'flash.usualThere': 'Já estava tudo na lista.',
  'flash.forgottenMany': {
    one: '{count} artigo deixa de ser sugerido.',
    other: '{count} artigos deixam de ser sugeridos.'
  }
} as const
