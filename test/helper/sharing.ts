import assert from 'node:assert/strict'
import { parseListResponse } from './api-responses.ts'
import type { TestClient } from './client.ts'
import { extractVisibleText } from './html.ts'
import type { TestResponse } from './requests.ts'
import type { TestUser } from './users.ts'

/**
 * Creates an invitation on the sharing page, and returns the link's path. With `guest` in the form, creates a guest
 * link instead.
 */
export async function createInvitationLinkViaForm(
  owner: TestClient,
  form: Record<string, string> = {},
  base: string = '/carrinho'
): Promise<string> {
  await owner.get(`${base}/partilhar`)
  const response = await owner.post(`${base}/partilhar`, { operation: owner.hidden('operation') ?? '', ...form })
  assert.equal(response.status, 200, extractVisibleText(response.text))
  const [link] = (form.guest ? /\/p\/[\w-]+/ : /\/convite\/[\w-]+/).exec(response.text) ?? []
  assert.ok(link, 'the page shows the link')
  return link
}

export async function acceptInvitationViaForm(invitee: TestClient, link: string) {
  const page = await invitee.get(link)
  assert.equal(page.status, 200)
  return invitee.post(link, { operation: invitee.hidden('operation') ?? '' })
}

/**
 * Invites a user to the owner's first list and accepts the invitation. Returns the list's base path for the new member.
 */
export async function shareFirstListViaForms(
  owner: TestClient,
  invitee: TestClient,
  form: Record<string, string> = {}
): Promise<string> {
  const response = await acceptInvitationViaForm(invitee, await createInvitationLinkViaForm(owner, form))
  assert.equal(response.status, 303, extractVisibleText(response.text))
  return (response.headers.location ?? '').replace(/\/$/, '')
}

/** Changes a member's role on the owner's first list. The role `none` removes the member. */
export async function setFirstListRoleViaForm(owner: TestClient, member: TestClient, role: string): Promise<void> {
  await member.get('/carrinho/')
  const [, id = ''] = /data-user="(\d+)"/.exec(member.page) ?? []
  await owner.get('/carrinho/partilhar')
  assert.equal((await owner.post('/carrinho/partilhar/papel', { id, role })).status, 303)
}

/** Creates an invitation or guest link through the API, and returns its token. */
export async function createShareTokenViaApi(
  { api }: TestUser,
  list: string,
  terms: object = {},
  kind = 'invitations'
) {
  const response = await api.post(`/lists/${list}/${kind}`, terms)
  assert.equal(response.status, 201, response.text)
  return (response.json() as { url: string }).url.split('/').at(-1) ?? ''
}

/** Invites a user to a list and accepts the invitation. Returns the list's id. */
export const shareListViaApi = async (
  owner: TestUser,
  list: string,
  { api }: TestUser,
  role = 'writer',
  terms: { history?: boolean } = {}
): Promise<string> =>
  parseListResponse(
    await api.post(`/invitations/${await createShareTokenViaApi(owner, list, { role, ...terms })}/accept`)
  ).id

/**
 * Sets a member's role on the sharing page, and returns the JSON response. The role `owner` transfers the list; `none`
 * removes the member.
 */
export async function submitMemberRoleForm(
  client: TestUser,
  list: string,
  member: TestUser,
  role: string
): Promise<TestResponse> {
  await client.get(`/listas/${list}/partilhar`)
  const operation = client.hidden('operation') ?? ''
  return client.postJson(`/listas/${list}/partilhar/papel`, { id: String(member.id), role, operation })
}
