export const accountDataTexts = {
  'data.title': 'Os meus dados',
  'data.what': 'Transferir uma cópia, apagar a conta',
  'data.text':
    'A cópia tem tudo o que aqui se sabe de si: a conta, as listas, o histórico delas e as sessões. Não leva a palavra-passe.',
  'data.copy': 'Transferir uma cópia (JSON)',
  'data.pictures': 'Transferir as fotografias (ZIP)',
  'data.leave': 'Apagar a conta',
  'leave.title': 'Apagar a conta?',
  'leave.text': {
    one: 'Apaga-se a conta {email}: as listas sem outros membros, com {count} artigo, o histórico delas e as sessões em todos os aparelhos.',
    other:
      'Apaga-se a conta {email}: as listas sem outros membros, com {count} artigos, o histórico delas e as sessões em todos os aparelhos.'
  },
  'leave.inherited': {
    one: 'Esta lista partilhada mantém-se e muda de dono:',
    other: 'Estas listas partilhadas mantêm-se e mudam de dono:'
  },
  'leave.heir': '«{list}» passa para {name}.',
  'leave.forever': 'Isto não se pode anular, nem por quem gere este site.',
  'leave.copy': 'Antes disso, pode transferir uma cópia de tudo (JSON)',
  'leave.submit': 'Apagar a conta para sempre',
  'leave.stay': 'Manter a conta',
  'flash.accountDeleted': 'A conta foi apagada, com tudo o que tinha.'
} as const
