export const recipeErrorTexts = {
  'problem.invalid_link': 'Link inválido',
  'problem.invalid_link.text':
    'Isto não é um link para uma página. Verifique-o, ou copie os ingredientes e cole-os na lista.',
  'problem.link_not_allowed': 'Link não permitido',
  'problem.link_not_allowed.text':
    'O carrinho só abre links de sites públicos. Abra a página, copie os ingredientes e cole-os na lista.',
  'problem.no_recipe': 'Página sem receita',
  'problem.no_recipe.text':
    'O carrinho não encontrou nenhuma receita nessa página. Se houver uma, copie os ingredientes e cole-os na lista.',
  'problem.recipe_too_long': 'Receita demasiado longa',
  'problem.recipe_too_long.text':
    'A receita tem mais de {max} ingredientes, um com mais de {length} caracteres, ou demasiado texto ao todo. Copie aqueles de que precisa e cole-os na lista.',
  'problem.recipe_limit': 'Demasiados links numa hora',
  'problem.recipe_limit.text':
    'Pediu muitas receitas na última hora. Tente mais tarde, ou copie os ingredientes e cole-os na lista.',
  'problem.site_refused': 'O site recusou o pedido',
  'problem.site_refused.text':
    'Esse site não deixa o carrinho ler a página. Abra-a, copie os ingredientes e cole-os na lista.',
  'problem.page_not_found': 'O site não tem essa página',
  'problem.page_not_found.text':
    'O site diz que essa página não existe. Verifique o link, ou copie os ingredientes e cole-os na lista.',
  'problem.site_failed': 'O site falhou',
  'problem.site_failed.text':
    'Não foi possível obter a página desse site. Verifique o link e tente outra vez, ou copie os ingredientes e cole-os na lista.',
  'problem.page_too_large': 'Página demasiado grande',
  'problem.page_too_large.text':
    'Essa página é demasiado grande para o carrinho a ler. Abra-a, copie os ingredientes e cole-os na lista.',
  'problem.site_timeout': 'O site não respondeu a tempo',
  'problem.site_timeout.text':
    'O site demorou demasiado a responder. Tente outra vez, ou copie os ingredientes e cole-os na lista.'
} as const
