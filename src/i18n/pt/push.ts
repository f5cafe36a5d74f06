export const pushTexts = {
  'push.title': 'Notificações',
  'push.lead': 'Saiba quando alguém adiciona artigos a uma lista partilhada ou vai às compras.',
  'push.device': 'Este aparelho',
  'push.device.on': 'As notificações estão ativadas neste aparelho.',
  'push.device.off': 'As notificações estão desativadas neste aparelho.',
  'push.device.turnOn': 'Ativar as notificações',
  'push.device.turnOff': 'Desativar as notificações',
  'push.device.denied':
    'As notificações deste site estão bloqueadas. Permita-as nas definições do navegador ou do telemóvel.',
  'push.device.insecure':
    'As notificações precisam de HTTPS, e esta página foi aberta por um endereço que não é seguro.',
  'push.device.homeScreen':
    'Num iPhone ou iPad, toque primeiro em Partilhar e em «Adicionar ao ecrã principal». Depois abra o carrinho a partir daí e volte a esta página. É preciso o iOS 16.4 ou posterior.',
  'push.device.unsupported': 'Este navegador não recebe notificações. As janelas privadas normalmente também não.',
  'push.device.noScript': 'Para ativar as notificações é preciso JavaScript.',
  'push.device.sharedComputer': 'Num computador partilhado não há notificações.',
  'push.device.failed':
    'O navegador não conseguiu contactar o seu serviço de notificações. Verifique se está ativado nas definições e tente de novo.',
  'push.device.unusable': 'Este site não pode usar o serviço de notificações deste navegador.',
  'push.device.gone':
    'O serviço de notificações do navegador já não reconhece este aparelho. Volte a ativar as notificações ou experimente outro navegador.',
  'push.unreachable': 'Sem resposta do site. Tente de novo quando tiver ligação.',
  'push.list.unmuted': 'Recebe as notificações desta lista nos aparelhos em que as ativou.',
  'push.list.muted': 'Esta lista está silenciada em todos os seus aparelhos.',
  'push.list.mute': 'Silenciar esta lista',
  'push.list.unmute': 'Deixar de silenciar',
  'push.flash.muted': 'Lista silenciada.',
  'push.flash.unmuted': 'A lista já não está silenciada.',
  'push.announce': 'Avisar: vou às compras',
  'push.told': {
    one: 'A avisar 1 pessoa de que vai às compras.',
    other: 'A avisar {count} pessoas de que vai às compras.'
  },
  'push.toldNobody':
    'Mais ninguém tem as notificações desta lista ativadas. Peça aos outros que as ativem no menu da lista, em «Notificações».',
  'push.tooSoon': 'Avisou há pouco. Pode voltar a avisar daqui a {wait}.',
  'push.added': { one: '{who} adicionou {names}', other: '{who} adicionaram {names}' },
  'push.more': 'mais {count}',
  'push.shopping': '{who} vai às compras. Falta alguma coisa?',
  'push.invalidEndpoint': 'Tem de ser um endereço HTTPS público, na porta habitual e sem credenciais.',
  'push.goneEndpoint': 'Esta subscrição já não existe no serviço de notificações. Cancele-a e crie uma nova.',
  'push.invalidKey': 'Não é uma chave de subscrição válida.',
  'problem.subscriptions_full': 'Demasiados aparelhos',
  'problem.subscriptions_full.text':
    'Uma conta pode receber notificações em {max} aparelhos. Desative-as num deles ou termine as outras sessões.'
} as const
