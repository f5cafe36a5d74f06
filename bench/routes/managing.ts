/** What a household does with whole lists, and with those who share them. */
import { IF_MATCH_ANY_OPTIONS } from '../../test/helper/api-responses.ts'
import { TestList } from '../../test/helper/lists.ts'
import { subscribeSession } from '../../test/helper/push-service.ts'
import { buildMultipartForm } from '../../test/helper/uploads.ts'
import { createListViaApi } from '../../test/helper/users.ts'
import { type Household, readBody } from './household.ts'
import { Tab } from './tab.ts'

export async function changeOptions({ ana, outside }: Household): Promise<void> {
  const tab = new Tab(ana.user, ana.base)
  const press = async (action: string, values = {}) => (await tab.open('opcoes')).press(action, values)
  for (const name of ['House', 'Home']) await press('nome', { name })
  for (const currency of ['EUR', 'GBP']) await press('moeda', { currency })
  await press('guardar')
  await press('repor')
  await press('apagar-lista')
  await tab.press('recuperar')
  for (const muted of ['1', '0']) await (await tab.open('notificacoes')).post('notificacoes', { muted })
  const device = outside.push.createDevice()
  await readBody(subscribeSession(ana.user, device))
  await tab.post('/notificacoes/desligar', { endpoint: device.endpoint })
}

export async function useOtherLists({ ana }: Household): Promise<void> {
  const { user } = ana
  await (await new Tab(user).open('/listas/')).press('/listas/', { name: 'Picnic' })
  const { lists } = await readBody<{ lists: { id: string; name: string }[] }>(user.api.get('/lists'))
  const picnic = new TestList(user, lists.find(({ name }) => name === 'Picnic')?.id as string)
  await picnic.add('napkins', 'lemonade')
  await (await new Tab(user, picnic.base).open('opcoes')).press('modelo')
  const tab = await new Tab(user, ana.base).open('opcoes')
  await tab.press('/listas/encher')
  await (await tab.open('mover')).press('mover', {}, 'todos')
  await tab.press('mover', { to: picnic.id }, 'copiar')
  await readBody(user.api.delete(picnic.apiPath, IF_MATCH_ANY_OPTIONS))

  await tab.open('/listas/importar')
  const fields = { csrf_token: user.csrf() ?? '', operation: user.hidden('operation') ?? '', do: 'import' }
  const file = { field: 'file', name: 'list.csv', bytes: Buffer.from('name,quantity\nsorrel,2\nlovage,1\n') }
  const { type, body } = buildMultipartForm(fields, [file])
  await tab.show('import', await user.send('POST', '/listas/importar', { headers: { 'content-type': type }, body }))
  await tab.press(/\/listas\/importar\/\d+\/anular/.exec(tab.html)?.[0] as string)
}

export async function shareList({ ana, rui }: Household): Promise<void> {
  const [owner, member] = [new Tab(ana.user, ana.base), new Tab(rui.user, rui.base)]
  const press = async (action: string, values = {}) => (await owner.open('partilhar')).press(action, values)
  const id = String(rui.user.id)
  for (const role of ['reader', 'writer']) await press('partilhar/papel', { id, role })
  await press('partilhar', { guest: 'read', days: '1' })
  await press('partilhar/revogar')
  await owner.open(`partilhar/entregar?id=${id}`)

  // Only someone with whom Ana shares another list can be invited without a link.
  const inviteToNewList = async (reply: string) => {
    const list = new TestList(ana.user, await createListViaApi(ana.user))
    await (await new Tab(ana.user, list.base).open('partilhar')).press('partilhar/convidar')
    await (await member.open('/listas/')).press(reply)
    return list
  }
  const others = [await inviteToNewList('/convites/aceitar'), await inviteToNewList('/convites/recusar')]
  await (await member.open('partilhar')).press('partilhar/sair')
  await press('partilhar/convidar')
  await owner.press('partilhar/retirar')
  const { url } = await readBody<{ url: string }>(ana.user.api.post(`${ana.apiPath}/invitations`, {}))
  const link = new URL(url).pathname
  await (await member.open(link)).press(link)
  await press('partilhar/historico')
  for (const { apiPath } of others) await readBody(ana.user.api.delete(apiPath, IF_MATCH_ANY_OPTIONS))
}
