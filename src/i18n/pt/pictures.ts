export const pictureTexts = {
  'pictures.title': 'Fotografias de «{type}»',
  'pictures.link': 'Fotografias',
  'pictures.add': 'Adicionar uma fotografia',
  'pictures.alt': 'Fotografia {n} de «{type}»',
  'pictures.remove': 'Apagar a fotografia {n}',
  'pictures.none': 'Ainda não há fotografias. Mostre qual é: este iogurte, e não o outro.',
  'pictures.back': 'Voltar ao artigo',
  'pictures.off': 'As fotografias estão desligadas neste site. A lista funciona sem elas.',
  'pictures.away':
    'As fotografias não estão disponíveis agora: a pasta onde se guardam não responde. A lista funciona sem elas; tente daqui a pouco.',
  'pictures.full': 'Não há espaço para mais fotografias. Nada foi guardado.',
  'picture.label': 'Fotografia',
  'picture.hint':
    'Tirada agora ou escolhida, até {max} MB. Guarda-se mais pequena, sem o local nem a hora em que foi tirada.',
  'picture.send': 'Adicionar',
  'picture.again': 'O navegador não guardou a fotografia: escolha-a outra vez.',
  'picture.none': 'Escolha uma fotografia, ou tire uma.',
  'picture.tooLarge': 'A fotografia tem mais de {max} MB. Escolha uma mais pequena.',
  'picture.kind': 'Isto não é uma fotografia que se possa guardar. Use JPEG, PNG ou WebP.',
  'picture.heic':
    'Esta fotografia está em HEIC, que aqui não se lê. Envie-a em JPEG (no iPhone: Câmara, Formatos, Mais compatível).',
  'picture.broken': 'A fotografia está estragada, ou não chegou toda. Envie-a outra vez, ou escolha outra.',
  'picture.pixels': 'A fotografia tem mais de 50 milhões de píxeis. Escolha uma mais pequena.',
  'picture.tooMany': 'Este artigo já tem {max} fotografias, que é o máximo. Apague uma para adicionar outra.',
  'picture.accountFull':
    'Pode ter até {max} fotografias e não há espaço para mais. As que apagou ou pôs em listas de outras pessoas contam durante um mês.',
  'picture.ownerFull':
    'A conta que ia receber estas fotografias não tem espaço para elas: o máximo é {max}. Nada foi feito.',
  'picture.busy': 'Há muitas fotografias a chegar ao mesmo tempo. Espere uns segundos e envie outra vez.',
  'picture.reused':
    'Este formulário já tinha sido enviado com outra fotografia. Envie outra vez para adicionar também esta.',
  'picture.js.shrinking': 'A preparar a fotografia…',
  'picture.js.sending': 'A enviar…',
  'picture.js.kept': 'Sem ligação. A fotografia fica guardada aqui e segue logo que possível.',
  'picture.js.gaveUp': 'Continua sem resposta. A fotografia está aqui e não é adicionada duas vezes: tente outra vez.',
  'flash.pictureAdded': 'Fotografia adicionada.',
  'flash.pictureThere': 'Essa fotografia já lá estava.',
  'flash.pictureRemoved': 'Fotografia apagada.',
  'flash.pictureGone': 'Essa fotografia já não estava no artigo.',
  'picturesAway.title': 'As fotografias não estão disponíveis',
  'picturesAway.text': 'A pasta onde se guardam não responde. A lista funciona sem elas; tente daqui a pouco.'
} as const
