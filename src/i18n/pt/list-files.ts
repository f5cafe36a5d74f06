/** Messages about imported files, and the column names of exported files. */
export const listFileTexts = {
  'file.column.done': 'Comprado',
  'file.column.list': 'Lista',
  'file.column.template': 'Modelo',
  'file.column.number': 'N.º da lista',
  'file.pricesIn': 'Preços em {currency}',
  'file.empty': 'Está vazio. Escolha outro ficheiro, ou cole aqui a lista.',
  'file.tooLarge': 'É demasiado grande: cabem ficheiros até {max} MB. Importe lista a lista.',
  'file.tooLargeToAdd': 'É demasiado grande para adicionar a uma lista que já existe. Importe-o como uma lista nova.',
  'file.tooMany': 'Tem mais de {max} artigos. Importe lista a lista, ou divida-o em dois.',
  'file.tooManyValues': 'Tem mais de {max} valores. Importe lista a lista.',
  'file.tooManyLists': 'Tem mais de {max} listas. Importe menos de cada vez.',
  'file.tooManyUnread':
    'Mais de {max} linhas ou entradas não se conseguem ler como artigos. Veja se é uma lista de compras.',
  'file.noneRead':
    'Não se consegue ler nenhum dos artigos. O primeiro é «{text}». Veja o comprimento dos nomes, as quantidades e os preços.',
  'file.noNames': 'Nenhum dos artigos tem nome. Chame «nome» à coluna ou ao campo que tem os nomes.',
  'file.priceInNote': 'Este preço não se pode usar. O que está escrito vai para a nota.',
  'file.currencyInNote': 'Este preço está numa moeda diferente da do resto da lista, e vai para a nota.',
  'file.tooManyLines': 'Tem mais de {max} linhas. Divida-o em dois e importe um de cada vez.',
  'file.picture':
    'É uma imagem, e não é possível ler o seu conteúdo. Importe a lista como texto ou como folha de cálculo.',
  'file.pdf': 'É um PDF, e não é possível ler o seu conteúdo. Abra-o, copie o texto e cole-o aqui.',
  'file.sheet':
    'É uma folha de cálculo num formato que aqui não se lê. Abra-a, escolha «Guardar como», depois «CSV», e importe esse ficheiro.',
  'file.document': 'É um documento de texto com formatação. Abra-o, copie o texto e cole-o aqui.',
  'file.zip': 'É uma pasta comprimida (ZIP). Abra-a e importe o ficheiro da lista que está lá dentro.',
  'file.unknown': 'Não é texto, nem uma folha de cálculo. Importe a lista como texto, CSV ou JSON.',
  'file.page': 'É uma página da Internet. Abra-a, copie o texto da lista e cole-o aqui.',
  'file.cutOff':
    'Começa como um ficheiro JSON, mas não se consegue ler até ao fim: talvez tenha chegado incompleto. Guarde-o ou descarregue-o outra vez.',
  'file.noLists': 'É um ficheiro JSON, mas não tem nenhuma lista de compras. Importe um que tenha listas ou artigos.',
  'file.products': 'São produtos e receitas, e não uma lista de compras. Importe um ficheiro que tenha uma lista.',
  'file.onlyNames':
    'Este ficheiro só tem os nomes das listas, e não o que está nelas. Copie os artigos de cada uma e cole-os aqui.',
  'file.onlyNumbers':
    'Só tem o número do produto, e não o nome. No Grocy, descarregue antes /api/objects/uihelper_shopping_list.',
  'file.nothing':
    'Não tem nenhum artigo que se consiga ler. Escreva um artigo em cada linha, por exemplo: 2 kg laranjas',
  'file.noName': 'Falta o nome do artigo.',
  'file.onlyHeading': 'É um título sem artigos por baixo.',
  'file.aside': 'Não é um artigo, e ficou de fora.',
  'file.noteCut': 'A nota é demasiado comprida: ficaram os primeiros {max} caracteres.',
  'file.quantity': 'Esta quantidade não se consegue ler. Fica 1, e o que está escrito vai para a nota.',
  'file.rounded': 'A quantidade tem mais de três casas decimais e foi arredondada.',
  'file.thousands': 'Pode querer dizer milhares ou casas decimais. Veja se a quantidade está certa.',
  'file.moreCells': 'Esta linha tem mais colunas do que o cabeçalho. Veja se tudo ficou no seu lugar.',
  'file.tick': 'Não se sabe se isto quer dizer que já foi comprado. Fica por comprar.',
  'file.badAisle':
    'Este corredor ficou de fora. Cada um precisa de um id válido e de um nome único, com até {max} caracteres.',
  'file.tooManyAisles': 'Este corredor ficou de fora: uma lista pode ter até {max} corredores próprios.',
  'file.badAisleOrder': 'Esta ordem de corredores é inválida ou repetida e ficou de fora.',
  'file.tooManyAisleOrders': 'Esta ordem ficou de fora: uma lista pode guardar a ordem dos corredores de {max} lojas.',
  'file.unknownAisle':
    'O corredor deste artigo não está entre os importados, por isso o artigo fica num corredor predefinido.',
  'file.part': 'O ficheiro só tem uma parte da lista: faltam os artigos mais antigos.'
}
