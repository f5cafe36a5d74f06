export const calDavTexts = {
  'caldav.title': 'Ligar outra aplicação',
  'caldav.hint': 'Home Assistant e aplicações de tarefas',
  'caldav.lead':
    'Veja e altere as suas listas no Home Assistant, no Thunderbird ou noutra aplicação de tarefas com CalDAV.',
  'caldav.hint.name': 'O nome da aplicação ou do aparelho, para o reconhecer mais tarde.',
  'caldav.hint.password': 'A aplicação recebe uma palavra-passe própria e nunca vê a sua.',
  'caldav.submit': 'Criar os dados de acesso',
  'caldav.disconnect': 'Desligar uma aplicação',
  'caldav.shown.title': 'Ligar «{name}»',
  'caldav.shown.text': 'Na aplicação, adicione uma conta CalDAV com estes dados.',
  'caldav.shown.address': 'Endereço do servidor',
  'caldav.shown.user': 'Nome de utilizador',
  'caldav.shown.once':
    'Copie a palavra-passe agora: não volta a ser mostrada. Quem a tiver pode ver e alterar as suas listas, até que a revogue nos tokens da API.',
  'caldav.shown.back': 'Já a copiei',
  'caldav.untitled': 'Sem nome',
  'caldav.error.credentials':
    'Use o seu e-mail e a palavra-passe criada em «Ligar outra aplicação», na página da conta.',
  'caldav.error.malformed': 'O pedido não é WebDAV válido, tem um DOCTYPE ou é demasiado complexo.',
  'caldav.error.invalidTodo':
    'Envie uma só tarefa em iCalendar. O UID e o nome do ficheiro podem ter até 255 caracteres.',
  'caldav.error.tooLarge':
    'O pedido é demasiado grande. As notas, os alarmes e os anexos de uma tarefa podem ocupar até 63 KiB.',
  'caldav.error.uidConflict': 'O UID de uma tarefa não pode mudar nem repetir-se na lista.',
  'caldav.error.changed': 'O artigo foi alterado entretanto. Sincronize e tente de novo.',
  'caldav.error.syncToken': 'É preciso sincronizar de novo a lista inteira.',
  'caldav.error.unsupported': 'Esta consulta não é suportada.',
  'caldav.error.siteOnly': 'Use o site para criar ou apagar listas e para mover artigos entre elas.',
  'caldav.error.notAPage': 'Introduza este endereço numa aplicação com CalDAV.'
} as const
