import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  createShareTokenViaApi,
  createTestList,
  forEachEngine,
  getChangeVersionFromResponse,
  shareListViaApi,
  skipWithoutCommit,
  skipWithoutHaproxy,
  submitMemberRoleForm,
  TestList,
  type TestUser
} from '../helper.ts'
import { startEarlierCluster } from './cluster.ts'
import { toTestUser } from './household-data.ts'
import { RELEASE_1_4 } from './releases.ts'

forEachEngine('sharing beside a server of release 1.4', engine => {
  const skip = skipWithoutCommit(RELEASE_1_4.commit) ?? skipWithoutHaproxy() ?? false
  test('keeps the past for earlier members, hides it from later ones, and ends orphaned links', { skip }, async t => {
    const { database, servers, run, signUp, replaceServer } = await startEarlierCluster(t, engine)
    const createUser = async () => {
      const { client, token } = await signUp()
      return toTestUser(database, client, token)
    }
    const [ana, rui, eva, ivo] = [await createUser(), await createUser(), await createUser(), await createUser()]
    const moveAllTo = (server: { url: string }) => {
      for (const user of [ana, rui, eva, ivo]) user.moveTo(server)
    }
    const list = await createTestList(ana)
    const handOver = async (owner: TestUser, heir: TestUser) =>
      getChangeVersionFromResponse(await submitMemberRoleForm(owner, list.id, heir, 'owner'))
    const createGuestLink = (owner: TestUser) => createShareTokenViaApi(owner, list.id, {}, 'guest-links')
    const seesPast = async (user: TestUser) => /vitamins/.test(await new TestList(user, list.id).getPage('/historico'))
    const getLinkStatus = async (token: string) => (await ana.get(`/p/${token}`)).status

    await list.add('vitamins')
    await list.buy('vitamins')
    const orphaned = await createGuestLink(ana)
    for (const member of [rui, eva]) await shareListViaApi(ana, list.id, member)
    await handOver(ana, rui)
    await ana.api.delete(`${list.apiPath}/members/${ana.id}`)
    const ruis = await createGuestLink(rui)
    await handOver(rui, eva)

    await run(['migrate'])
    const [current, old] = [await replaceServer(servers[0]), servers[1]]
    moveAllTo(old)
    await shareListViaApi(eva, list.id, ivo)
    moveAllTo(current)
    assert.deepEqual([await seesPast(rui), await seesPast(eva), await seesPast(ivo)], [true, true, false])
    assert.deepEqual([await getLinkStatus(orphaned), await getLinkStatus(ruis)], [410, 200])
    await rui.api.delete(`${list.apiPath}/members/${rui.id}`)
    assert.equal(await getLinkStatus(ruis), 410)

    moveAllTo(old)
    await handOver(eva, ivo)
    moveAllTo(current)
    assert.equal(await seesPast(ivo), false)
  })
})
