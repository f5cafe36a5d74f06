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
  'import.columns': 'Colunas',
  'import.columns.of': 'Colunas da tabela {number}',
  'import.columns.hint':
    'Para ler uma coluna de outra maneira, abra-a e escolha. Se houver artigos lado a lado, escolha «Artigo» em cada uma das suas colunas.',
  'import.result': 'O que vai ser importado',
  'import.column': 'Coluna {number}',
  'import.column.choose': 'Ler «{name}» como',
  'import.role.name': 'Artigo',
  'import.role.quantity': 'Quantidade',
  'import.role.unit': 'Unidade',
  'import.role.shop': 'Loja',
  'import.role.aisle': 'Corredor',
  'import.role.price': 'Preço',
  'import.role.unitPrice': 'Preço por kg, l ou unidade',
  'import.role.total': 'Total da linha',
  'import.role.done': 'Comprado',
  'import.role.note': 'Nota',
  'import.role.list': 'Nome da lista',
  'import.role.nothing': 'Fica de fora',
  'doubt.js.label': 'Este título não é uma das suas lojas, por isso vai para a nota dos artigos.',
  'doubt.js.newShop': 'Este título não é uma das suas lojas, mas foi lido como loja.',
  'doubt.js.mayBeHeading': 'Foi lido como um artigo, mas pode ser um título.',
  'doubt.js.severalItems': 'Foi lido como um só artigo. Se forem vários, escreva um por linha.',
  'import.layout': 'Não é claro o que contém cada coluna desta tabela. Verifique os artigos.',
  'import.total': 'Foi lido como um artigo, mas pode ser um total.',
  'import.header': 'Foi lida como os títulos das colunas, e não como um artigo.',
  'import.heading': 'Foi lida como um título, e vai para a nota dos artigos por baixo.',
  'import.quote':
    'Umas aspas juntam várias linhas num só artigo. Se não era essa a intenção, apague as aspas no texto.',
  'import.aisle': 'Esta categoria não é um corredor conhecido. Vai para a nota de cada artigo que a tem.',
  'import.price.otherUnit': 'O preço é de uma unidade diferente da do artigo, e vai para a nota.',
  'import.price.ofAmount':
    'Aqui e nas linhas parecidas, o preço foi lido como o de todo o peso ou volume. Se é por kg ou litro, mude a coluna.',
  'import.price.perUnit':
    'Aqui e nas linhas parecidas, o preço foi lido como o de um kg ou litro. Se é o de toda a quantidade, mude a coluna para «Preço».',
  'import.otherCurrency':
    'Os preços do ficheiro estão em {currency}, e os dessa lista noutra moeda. Importe para uma lista nova, ou mude a moeda nas opções da lista.',
  'import.severalCurrencies':
    'O ficheiro tem preços em várias moedas, e uma lista só tem uma. Importe para listas novas.',
  'import.workbook.tooManySheets': 'Tem mais de {max} folhas. Copie as que quer para um ficheiro novo e importe esse.',
  'import.workbook.tooLarge':
    'Descomprimido, tem mais de {max} MB. Guarde a folha da lista como CSV e importe esse ficheiro.',
  'import.workbook.largeSheets':
    'Descomprimido, tem demasiados dados para tantas folhas. Copie as que quer para um ficheiro novo e importe esse.',
  'import.workbook.tooMuchText': 'As células têm mais de {max} MB de texto. Divida-o em dois.',
  'import.workbook.tooManyFormats':
    'Usa mais de {max} formatos de número. Guarde a folha da lista como CSV e importe esse ficheiro.',
  'import.workbook.nothingVisible':
    'Não se encontraram artigos nas células visíveis. As linhas, colunas e folhas ocultas ficam de fora, e só se leem as primeiras {max} colunas. Torne a lista visível ou copie-a para um ficheiro novo.',
  'import.tooSlow': 'A leitura demorou demasiado. Divida-o em dois ou copie só a lista para um ficheiro novo.',
  'import.tooComplex':
    'É demasiado complexo para ser lido aqui. Divida-o em dois ou copie só a lista para um ficheiro novo.',
  'import.sheets': 'Notas sobre as folhas',
  'import.sheet.hidden': 'Esta folha está oculta e fica de fora.',
  'import.sheet.hiddenRows': {
    one: 'A linha {list} está oculta ou filtrada e fica de fora.',
    other: '{count} linhas estão ocultas ou filtradas e ficam de fora: {list}'
  },
  'import.sheet.hiddenColumns': {
    one: 'A coluna {list} está oculta e fica de fora.',
    other: '{count} colunas estão ocultas e ficam de fora: {list}'
  },
  'import.sheet.farColumns': 'As colunas depois da {list} ficam de fora.',
  'import.sheet.mergedRows': {
    one: 'A linha {list} repete o valor de uma célula unida. Confirme que nenhuma quantidade ou preço conta duas vezes.',
    other:
      'As linhas {list} repetem o valor de uma célula unida. Confirme que nenhuma quantidade ou preço conta duas vezes.'
  },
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
  'export.formats': 'Para Excel, em texto ou em JSON',
  'export.all': 'Guardar todas num ficheiro',
  'export.csv': 'CSV para Excel (.csv)',
  'export.json': 'JSON (.json)',
  'export.md': 'Texto Markdown (.md)',
  'export.column.currency': 'Moeda',
  'export.hint': 'Para recuperar as listas do ficheiro, use «Importar uma lista».',
  'export.tooMany':
    'São mais de {max} artigos, demasiados para um ficheiro. Guarde lista a lista, nas opções de cada uma.'
} as const
