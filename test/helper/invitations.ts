import assert from 'node:assert/strict'
import { generateAccountDetails, type TestAccountDetails, TestBrowser } from './client.ts'
import { extractVisibleText } from './html.ts'
import type { TestCleanupScope } from './scope.ts'

/** Signs up a new account with this name, and returns its signed-in client. */
export async function createSignedInBrowserWithName(
  t: TestCleanupScope,
  server: { url: string },
  name: string
): Promise<TestBrowser & { account: TestAccountDetails }> {
  const client = new TestBrowser(t, server)
  return Object.assign(client, { account: await client.signup({ ...generateAccountDetails(), name }) })
}

/**
 * Creates an invitation on the sharing page, and returns the link's path. With `guest` in the form, creates a guest
 * link instead.
 */
export async function createInvitationLinkViaForm(
  owner: TestBrowser,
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

export async function acceptInvitationViaForm(invitee: TestBrowser, link: string) {
  const page = await invitee.get(link)
  assert.equal(page.status, 200)
  return invitee.post(link, { operation: invitee.hidden('operation') ?? '' })
}

/**
 * Invites a user to the owner's first list and accepts the invitation. Returns the list's base path for the new member.
 */
export async function shareFirstListViaForms(
  owner: TestBrowser,
  invitee: TestBrowser,
  form: Record<string, string> = {}
): Promise<string> {
  const response = await acceptInvitationViaForm(invitee, await createInvitationLinkViaForm(owner, form))
  assert.equal(response.status, 303, extractVisibleText(response.text))
  return (response.headers.location ?? '').replace(/\/$/, '')
}

/** Changes a member's role on the owner's first list. The role `none` removes the member. */
export async function setFirstListRoleViaForm(owner: TestBrowser, member: TestBrowser, role: string): Promise<void> {
  await member.get('/carrinho/')
  const [, id = ''] = /data-user="(\d+)"/.exec(member.page) ?? []
  await owner.get('/carrinho/partilhar')
  assert.equal((await owner.post('/carrinho/partilhar/papel', { id, role })).status, 303)
}
