/** What programs and task apps do with a household's list. */
import { uploadPictureViaApi } from '../../test/helper/api-pictures.ts'
import { IF_MATCH_ANY_OPTIONS as ANY } from '../../test/helper/api-responses.ts'
import { buildDavXml, DAV_DATA_PROPERTIES, parseMultistatus, TestTaskApp } from '../../test/helper/caldav.ts'
import { keepRecipe } from '../../test/helper/recipes.ts'
import { sendTestRequest } from '../../test/helper/requests.ts'
import { shareListViaApi } from '../../test/helper/sharing.ts'
import { generateTestJpeg } from '../../test/helper/uploads.ts'
import { createListViaApi } from '../../test/helper/users.ts'
import { type Household, readBody } from './household.ts'

export async function changeItemsByApi({ ana }: Household): Promise<void> {
  const { api } = ana.user
  const { id, version } = await readBody(api.post(`${ana.apiPath}/items`, { name: 'rhubarb' }))
  const item = `${ana.apiPath}/items/${id}`
  await readBody(api.post(`${item}/adjust`, { by: 1 }))
  const picture = await readBody(uploadPictureViaApi(api, `${item}/pictures`, await generateTestJpeg()))
  await readBody(api.delete(`${item}/pictures/${picture.id}`, ANY))
  await ana.undo(await ana.add('fennel'))
  await ana.post('/undo', { since: version })
  await ana.buy('rhubarb')
  await ana.add('samphire')
  await readBody(api.delete(`${ana.apiPath}/items/${(await ana.getItem('samphire')).id}`, ANY))
  const { trips } = await readBody<{ trips: { id: string }[] }>(api.get(`${ana.apiPath}/trips`))
  await readBody(api.patch(`${ana.apiPath}/trips/${trips[0]?.id}`, { paid: 54.2 }))

  const other = await createListViaApi(ana.user)
  const items = (await ana.getItems()).slice(0, 2).map(({ id }) => id)
  await ana.post('/copy', { items, to: other })
  await ana.post('/move', { items, to: other })
  await ana.post('/fill', { from: other })
  await readBody(api.delete(`/lists/${other}`, ANY))
  const file = { raw: 'name\nchervil\n', headers: { 'content-type': 'application/octet-stream' } }
  await readBody(api.post(`/import?to=${ana.id}`, undefined, file))
}

export async function changeListByApi({ ana, rui, outside }: Household): Promise<void> {
  const { api } = ana.user
  const list = ana.apiPath
  for (const name of ['House', 'Home']) await readBody(api.patch(list, { name }, ANY))
  await readBody(api.delete(list, ANY))
  await ana.post('/restore')
  const aisle = `${list}/aisles/${(await readBody(api.post(`${list}/aisles`, { name: 'Garden' }))).id}`
  await readBody(api.patch(aisle, { name: 'Plants' }))
  await readBody(api.put(`${list}/aisles/order`, { aisles: ['bakery', 'produce'] }))
  await readBody(api.delete(aisle))
  await readBody(api.put('/shops', { shops: ['Tesco', 'Lidl'] }, ANY))
  await readBody(api.put('/shops/items?shop=Market', { items: ['bagels', 'pretzels'] }, ANY))
  await readBody(api.delete(`${list}/recipes/${(await keepRecipe(ana)).id}`))
  await readBody(api.post('/recipes/read', { url: outside.recipeSite.serveRecipe() }))
  const { id } = await outside.push.subscribe(ana.user)
  await readBody(api.delete(`/push/subscriptions/${id}`))
  await readBody(api.delete(`${list}/members/${rui.user.id}`))
  await shareListViaApi(ana.user, ana.id, rui.user, 'writer', { history: true })
  await sendTestRequest(`${ana.user.url}/peers/hint`, { method: 'POST' })
}

export async function syncTaskApp({ ana, meter }: Household): Promise<void> {
  const app = new TestTaskApp(ana)
  await app.sync()
  const todo = await app.create(crypto.randomUUID(), 'SUMMARY:2 artichokes')
  await meter.asVariant('PUT /dav/:list/*', 'a tick', () => app.update(todo, { STATUS: 'COMPLETED' }))
  await meter.asVariant('REPORT /dav/:list', 'two changes', () => app.sync())
  const multiget = buildDavXml('C:calendar-multiget', `${DAV_DATA_PROPERTIES}<D:href>${todo.href}</D:href>`)
  parseMultistatus(await app.send('REPORT', todo.href, multiget))
  await readBody(app.send('DELETE', todo.href))
}
