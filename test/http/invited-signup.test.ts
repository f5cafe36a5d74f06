import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import {
  acceptInvitationViaForm,
  createInvitationLinkViaForm,
  createSignedInClient,
  forEachEngine,
  generateAccountDetails,
  needsOwnProcess,
  setUpSuiteSite,
  startTestServerProcess,
  TestClient
} from '../helper.ts'

forEachEngine('an invitation on a site whose sign-up is closed', engine => {
  const site = setUpSuiteSite(engine)

  /** Creates a link, and returns a function that opens its sign-up form and returns one that submits it. */
  async function invite(t: TestContext, terms: Record<string, string> = {}) {
    const owner = await createSignedInClient(t, site.server)
    const link = await createInvitationLinkViaForm(owner, terms)
    const closed = await startTestServerProcess(t, { ...site.database.env, SIGNUP: 'closed' })
    const openForm = async () => {
      const visitor = new TestClient(t, closed)
      assert.equal((await visitor.get(`/signup?next=${link}`)).status, 200)
      const submit = async (account = generateAccountDetails()) =>
        (await visitor.post('/signup', { ...account, next: link })).status
      return { visitor, submit }
    }
    return { owner, link, closed, openForm }
  }

  test('creates one account if it is for one person, also for simultaneous visitors', needsOwnProcess, async t => {
    const { owner, link, closed, openForm } = await invite(t)
    const forms = [await openForm(), await openForm(), await openForm()]
    assert.equal(await forms[0]?.submit({ ...generateAccountDetails(), email: owner.account.email }), 400)
    const statuses = await Promise.all(forms.map(({ submit }) => submit()))
    assert.deepEqual(statuses.toSorted(), [303, 403, 403])
    assert.equal((await new TestClient(t, closed).get(`/signup?next=${link}`)).status, 403)
    const { visitor } = forms[statuses.indexOf(303)] ?? assert.fail()
    assert.equal((await acceptInvitationViaForm(visitor, link)).status, 303)
  })

  test('creates several accounts if it is for several people', needsOwnProcess, async t => {
    const { openForm } = await invite(t, { many: '1' })
    for (const { submit } of [await openForm(), await openForm()]) assert.equal(await submit(), 303)
  })
})
