export const importExportTexts = {
  'import.title': 'Importar uma lista',
  'import.lead':
    'Cole uma lista, ou escolha um ficheiro de outra aplicação ou de uma folha de cálculo. Antes de importar, pode ver como fica.',
  'import.text': 'Texto da lista',
  'import.file': 'Ou um ficheiro',
  'import.hint': 'Texto, CSV, Excel (xlsx), Markdown ou JSON, até {max} MB.',
  'import.look': 'Pré-visualizar',
  'import.correct': 'Corrigir o texto ou escolher outro ficheiro',
  'import.found': { one: 'Uma lista,', other: '{count} listas,' },
  'import.items': { one: 'com {count} artigo.', other: 'com {count} artigos.' },
  'import.template': 'modelo',
  'import.nameless': 'Lista sem nome',
  'import.line': 'Linha {line}:',
  'import.unread': {
    one: '{count} linha que não se percebeu e fica de fora',
    other: '{count} linhas que não se perceberam e ficam de fora'
  },
  'import.doubts': { one: '{count} linha por confirmar', other: '{count} linhas por confirmar' },
  'import.decimal.point': 'Ler os números com ponto decimal: 1.500 é um e meio',
  'import.decimal.comma': 'Ler os números com vírgula decimal: 1,500 é um e meio',
  'import.make': 'Importar',
  'import.to': 'Importar para',
  'import.to.new': { one: 'Uma lista nova', other: '{count} listas novas' },
  'import.to.hint': 'Se um artigo já estiver na lista que escolher, as quantidades somam-se.',
  'import.name.hint': 'Só para uma lista nova.',
  'import.noTarget': 'Essa lista já não existe, ou não a pode alterar. Escolha outra.',
  'import.again': 'O que enviou não ficou guardado. Cole o texto outra vez, ou escolha outra vez o ficheiro.',
  'import.nothing': 'Cole o texto de uma lista ou escolha um ficheiro.',
  'import.busy': 'Há muitos ficheiros a chegar. Espere uns segundos e tente outra vez.',
  'flash.imported': { one: 'Lista «{name}» importada.', other: '{count} listas importadas.' },
  'flash.importedInto': {
    one: '{count} artigo importado para «{name}».',
    other: '{count} artigos importados para «{name}».'
  },
  'flash.importUndone': {
    one: 'A lista importada foi apagada. Pode recuperá-la em baixo.',
    other: 'As {count} listas importadas foram apagadas. Pode recuperá-las em baixo.'
  },
  'export.title': 'Importar e exportar',
  'export.one': 'Guardar num ficheiro',
  'export.all': 'Guardar todas num ficheiro',
  'export.csv': 'CSV para Excel (.csv)',
  'export.json': 'JSON (.json)',
  'export.md': 'Texto Markdown (.md)',
  'export.hint': 'Para recuperar as listas do ficheiro, use «Importar uma lista».',
  'export.tooMany':
    'São mais de {max} artigos, demasiados para um ficheiro. Guarde lista a lista, nas opções de cada uma.'
} as const
