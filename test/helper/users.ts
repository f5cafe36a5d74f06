import assert from 'node:assert/strict'
import type { Program } from './api.ts'
import { addedIn, sendPicture } from './api-pictures.ts'
import { apiSite, itemIn, listIn } from './api-site.ts'
import type { Client } from './client.ts'
import type { Engine } from './engines.ts'
import { folderOfFiles } from './pictures.ts'
import type { Reply } from './requests.ts'
import type { Scope } from './scope.ts'
import { photo } from './uploads.ts'

/** An account with a browser and an API client. */
export interface Person {
  id: number
  client: Client & { account: { name: string; email: string; password: string } }
  program: Program
}

/** The version of the change that a successful API response reports. */
export function versionIn(reply: Reply): number {
  assert.ok([200, 201].includes(reply.status), reply.text)
  return (reply.json() as { version: number }).version
}

export const createList = async ({ program }: Person, name = 'Casa'): Promise<string> =>
  listIn(await program.post('/lists', { name })).id

/** Creates a link and returns its token. */
export async function createLink({ program }: Person, list: string, terms: object = {}, kind = 'invitations') {
  const reply = await program.post(`/lists/${list}/${kind}`, terms)
  assert.equal(reply.status, 201, reply.text)
  return (reply.json() as { url: string }).url.split('/').at(-1) ?? ''
}

/** Lets somebody in on a list, and returns the list's id. */
export const share = async (owner: Person, list: string, { program }: Person, role = 'writer'): Promise<string> =>
  listIn(await program.post(`/invitations/${await createLink(owner, list, { role })}/accept`)).id

/** Sets a member's role on the sharing page, as a client that reads JSON. `owner` hands the list over, `none` removes. */
export async function postRole({ client }: Person, list: string, member: Person, role: string): Promise<Reply> {
  await client.get(`/listas/${list}/partilhar`)
  const operation = client.hidden('operation') ?? ''
  return client.postJson(`/listas/${list}/partilhar/papel`, { id: String(member.id), role, operation })
}

/** Adds an item with new pictures, and returns their hashes. */
export async function addWithPictures({ program }: Person, list: string, id: string, count = 1): Promise<string[]> {
  itemIn(await program.post(`/lists/${list}/items`, { id, name: id }))
  const hashes: string[] = []
  while (hashes.length < count) {
    hashes.push(addedIn(await sendPicture(program, `/lists/${list}/items/${id}/pictures`, await photo())).id)
  }
  return hashes
}

export async function deleteAccount({ client }: Person): Promise<void> {
  await client.get('/conta/apagar')
  assert.equal((await client.post('/conta/apagar', { password: client.account.password })).status, 303)
}

/** A site with pictures, and people who use it by its pages and its API. */
export function siteWithPeople(engine: Engine, env: Record<string, string> = {}) {
  const api = apiSite(engine, undefined, { FILES_DIR: folderOfFiles(), FILES_MS: '60000', ...env })
  const person = async (t: Scope): Promise<Person> => {
    const { client, program } = await api.member(t)
    const [row] = await api.site.database.query(
      `select id_cliente from clientes where email = '${client.account.email}'`
    )
    return { id: Number(row?.id_cliente), client, program }
  }
  return { ...api, person }
}
