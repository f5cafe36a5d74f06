import assert from 'node:assert/strict'
import { test } from 'node:test'
import { skipUnlessInCi } from '../helper/engines.ts'
import { startTestGaleraCluster } from '../helper/galera.ts'
import { startTestHaproxy } from '../helper/haproxy.ts'
import { startPostgresPrimary, startPostgresStandby } from '../helper/postgres-primary.ts'
import type { TestServer } from '../helper/test-server.ts'
import {
  buildDatabaseHaproxyConfig,
  createTestDatabase,
  eventually,
  extractVisibleText,
  forEachEngine,
  queryDatabaseAtUrl,
  runCliInChildProcess,
  sendTestRequest,
  skipWithoutHaproxy,
  startTestServerProcess,
  TestClient
} from '../helper.ts'

const readRole = async ({ url }: TestServer): Promise<string> =>
  JSON.parse((await sendTestRequest(`${url}/whoami`)).text).database.role

const readPage = async (client: TestClient, path: string): Promise<string> =>
  extractVisibleText((await client.get(path, { 'accept-language': 'en' })).text)

forEachEngine(
  'the members of a database cluster',
  () => {
    test('are named by `status`, which reports a missing one and a lost quorum, as the pages do', async t => {
      const nodes = await startTestGaleraCluster(t)
      if (!nodes) return t.skip(skipUnlessInCi('this MariaDB has no Galera'))
      const database = await createTestDatabase(t, 'mariadb', { server: nodes[1] })
      const url = Object.assign(new URL(String(database.url)), { username: 'carrinho', password: 'password' })
      await database.query(`create user carrinho identified by 'password'`)
      await database.query(`grant all on ${url.pathname.slice(1)}.* to carrinho`)
      const env = { ...database.env, DB_HOST: url.href }
      const runStatus = () => runCliInChildProcess(['status'], env)
      const setProviderOption = (node: string, option: string) =>
        queryDatabaseAtUrl('mariadb', node, `set global wsrep_provider_options = '${option}'`)

      assert.match((await runStatus()).stdout, /^members: an unknown address, an unknown address\nschema/m)
      await database.query('grant select on mysql.wsrep_cluster_members to carrinho')
      assert.match((await runStatus()).stdout, /^role: primary\ncluster size: 2\nmembers: one, two\nschema/m)
      const server = await startTestServerProcess(t, env)
      const client = new TestClient(t, server)
      assert.equal(await readRole(server), 'primary')

      await setProviderOption(nodes[0], 'gmcast.isolate=1')
      await eventually(async () => assert.equal(await readRole(server), 'no quorum'))
      const { code, stdout, stderr } = await runStatus()
      assert.equal(code, 1)
      assert.match(stdout, /^node: two\nrole: no quorum\ncluster size: 1\nmembers: .*\nmissing members: 1 of 127/m)
      assert.match(stderr, /^two has no quorum.*\n$/)
      assert.match(await readPage(client, '/servidor'), /database is unavailable.*no quorum.*Database MariaDB/s)

      await setProviderOption(nodes[1], 'pc.bootstrap=YES')
      await eventually(async () => assert.equal(await readRole(server), 'primary'))
      assert.match((await runStatus()).stdout, /^members: two\nmissing members: 1 of /m)
      await eventually(async () => assert.match(await readPage(client, '/cluster'), /Missing database nodes: 1\./))
      assert.doesNotMatch((await client.getJson('/cluster')).text, /127\.0\.0\.1/)
    })

    test('may lack quorum if their balancer has no usable node', { skip: skipWithoutHaproxy() }, async t => {
      const balancer = await startTestHaproxy(t, ({ port }) => buildDatabaseHaproxyConfig(port, []))
      const DB_HOST = `mysql://carrinho:password@127.0.0.1:${balancer.port}/carrinho`
      const { code, stderr } = await runCliInChildProcess(['status'], { DB_HOST })
      assert.equal(code, 1)
      assert.match(stderr, /no quorum: run carrinho status with a node's own address in DB_HOST/)
    })
  },
  { only: ['mariadb'] }
)

forEachEngine(
  'the members of a database cluster',
  () => {
    test('are the primary and its standbys, and a listed one that is not connected is missing', async t => {
      const primary = await startPostgresPrimary(t)
      const readMembers = async () =>
        (await runCliInChildProcess(['status'], primary.env)).stdout.match(/^(missing )?members: .*/gm)
      assert.equal(await readMembers(), null)
      await startPostgresStandby(t, primary)
      for (const names of ['pg02', '*', 'ANY 1 (pg01, pg02)', 'ANY 1 (an_alias_of_pg01, pg02)']) {
        await primary.set('synchronous_standby_names', names)
        assert.deepEqual(await readMembers(), ['members: pg01, pg02'], names)
      }
      await primary.set('synchronous_standby_names', 'ANY 2 (*)')
      assert.deepEqual(await readMembers(), ['members: pg01, pg02', 'missing members: 1'])
      await primary.set('synchronous_standby_names', 'ANY 1 (pg01, pg02, pg03)')
      assert.deepEqual(await readMembers(), ['members: pg01, pg02', 'missing members: pg03'])
      const client = new TestClient(t, await startTestServerProcess(t, primary.env))
      await eventually(async () => assert.match(await readPage(client, '/cluster'), /Missing database nodes: 1\./))
    })
  },
  { only: ['postgres'] }
)
