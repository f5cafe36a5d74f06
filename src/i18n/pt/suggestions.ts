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
  'usual.forget': 'Não sugerir estes',
  'flash.usualThere': 'Já estava tudo na lista.',
  'flash.forgottenMany': {
    one: '{count} artigo deixa de ser sugerido.',
    other: '{count} artigos deixam de ser sugeridos.'
  },
  'suggestions.leadShared': 'Sugestões do que foi comprado nesta lista. São as mesmas para todos.',
  'suggestions.emptyShared': 'Ainda nada. O que for comprado nesta lista aparece aqui.',
  'usual.js.add': { one: 'Adicionar {count} artigo', other: 'Adicionar {count} artigos' },
  'usual.onList': 'Já na lista',
  'usual.offer': 'Toque para adicionar',
  'usual.close': 'Fechar as sugestões',
  'usual.again': 'O mesmo da última vez ({count})'
} as const
