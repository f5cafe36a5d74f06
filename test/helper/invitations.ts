import assert from 'node:assert/strict'
import { type Account, Client, newAccount } from './client.ts'
import { visibleText } from './html.ts'
import type { Scope } from './scope.ts'

/** Signs up a new account with this name, and returns its signed-in client. */
export async function signedInAs(
  t: Scope,
  server: { url: string },
  name: string
): Promise<Client & { account: Account }> {
  const client = new Client(t, server)
  return Object.assign(client, { account: await client.signup({ ...newAccount(), name }) })
}

/**
 * Creates an invitation on the sharing page, and returns the link's path. With `guest` in the form, creates a guest
 * link instead.
 */
export async function createInvitationLink(
  owner: Client,
  form: Record<string, string> = {},
  base: string = '/carrinho'
): Promise<string> {
  await owner.get(`${base}/partilhar`)
  const response = await owner.post(`${base}/partilhar`, { operation: owner.hidden('operation') ?? '', ...form })
  assert.equal(response.status, 200, visibleText(response.text))
  const [link] = (form.guest ? /\/p\/[\w-]+/ : /\/convite\/[\w-]+/).exec(response.text) ?? []
  assert.ok(link, 'the page shows the link')
  return link
}

export async function acceptInvitation(invitee: Client, link: string) {
  const page = await invitee.get(link)
  assert.equal(page.status, 200)
  return invitee.post(link, { operation: invitee.hidden('operation') ?? '' })
}

/**
 * Invites a user to the owner's first list and accepts the invitation. Returns the list's base path for the new member.
 */
export async function joinList(owner: Client, invitee: Client, form: Record<string, string> = {}): Promise<string> {
  const response = await acceptInvitation(invitee, await createInvitationLink(owner, form))
  assert.equal(response.status, 303, visibleText(response.text))
  return (response.headers.location ?? '').replace(/\/$/, '')
}

/** Changes a member's role on the owner's first list. The role `none` removes the member. */
export async function setRole(owner: Client, member: Client, role: string): Promise<void> {
  await member.get('/carrinho/')
  const [, id = ''] = /data-user="(\d+)"/.exec(member.page) ?? []
  await owner.get('/carrinho/partilhar')
  assert.equal((await owner.post('/carrinho/partilhar/papel', { id, role })).status, 303)
}
