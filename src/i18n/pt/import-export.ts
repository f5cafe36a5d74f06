export const importExportTexts = {
  'import.title': 'Trazer listas',
  'import.lead':
    'Cole uma lista, ou escolha um ficheiro de outra aplicação ou de uma folha de cálculo. Antes de criar alguma coisa, vê o que vai ficar.',
  'import.text': 'Texto da lista',
  'import.file': 'Ou um ficheiro',
  'import.hint': 'Texto, CSV, Excel (xlsx), Markdown ou JSON, até {max} MB.',
  'import.look': 'Ver como fica',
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
  'import.make': { one: 'Criar a lista', other: 'Criar as {count} listas' },
  'import.again': 'O que enviou não ficou guardado. Cole o texto outra vez, ou escolha outra vez o ficheiro.',
  'import.nothing': 'Cole o texto de uma lista ou escolha um ficheiro.',
  'import.busy': 'Há muitos ficheiros a chegar. Espere uns segundos e tente outra vez.',
  'flash.imported': { one: '«{name}» está aqui.', other: '{count} listas estão aqui.' },
  'flash.importUndone': {
    one: 'A lista que tinha trazido foi apagada. Pode recuperá-la em baixo.',
    other: 'As {count} listas que tinha trazido foram apagadas. Pode recuperá-las em baixo.'
  },
  'export.title': 'Trazer e levar listas',
  'export.one': 'Guardar num ficheiro',
  'export.all': 'Guardar todas num ficheiro',
  'export.csv': 'Excel',
  'export.json': 'JSON',
  'export.md': 'Texto',
  'export.hint': 'O ficheiro volta a ser uma lista em «Trazer listas».',
  'export.tooMany':
    'São mais de {max} artigos, demasiados para um ficheiro. Guarde lista a lista, nas opções de cada uma.'
} as const
