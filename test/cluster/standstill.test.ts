import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import {
  Client,
  eventually,
  forEachEngine,
  freshDatabase,
  patiently,
  portOf,
  signedIn,
  startServer,
  tcpProxy
} from '../helper.ts'

/** A line of /proc/net/tcp: https://docs.kernel.org/networking/proc_net_tcp.html */
const TCP_CONNECTION = /^ *\d+: \w+:(\w+) \w+:\w+ (\w+) \w+:\w+ (\w+):(\w+)/gm

/** The database gives up a transaction that stands still after 2 s; the rest is for a slow machine. */
const OTHERS_WAIT_MS = Number(patiently(4000))

forEachEngine(
  'a web server that stands still in the middle of a change',
  engine => {
    test('keeps nobody from the list for long, and does its change once when it goes on', async t => {
      const database = await freshDatabase(t, engine)
      let atInsert = () => {}
      const way = await tcpProxy(t, portOf(database), chunk => {
        if (/insert into .compras/.test(chunk.toString('latin1'))) atInsert()
        return undefined
      })
      const [standing, other] = await Promise.all([
        startServer(t, database.envThrough(way.port)),
        startServer(t, database.env)
      ])
      const client = await signedIn(t, standing)
      const elsewhere = new Client(t, other)
      await elsewhere.login(client.account)
      // Not through the proxy: a connection to PostgreSQL sends a statement's text once, and it is to be seen when the server stops.
      assert.equal((await elsewhere.addItem({ tipo: 'Leite' })).status, 303)

      const stopped = new Promise<void>(resolve => {
        atInsert = () => {
          atInsert = () => {}
          standing.process.kill('SIGSTOP')
          resolve()
        }
      })
      const addSalt = () => client.addItem({ tipo: 'Sal' }, { operation: 'salt' })
      const late = addSalt()
      await stopped
      const since = performance.now()
      assert.equal((await elsewhere.addItem({ tipo: 'Alho' })).status, 303)
      const waitedMs = performance.now() - since
      assert.ok(waitedMs < OTHERS_WAIT_MS, `others waited ${Math.round(waitedMs)} ms`)

      standing.process.kill('SIGCONT')
      await late
      // Its own time may have been over by then: the page sends the form again.
      assert.equal((await addSalt()).status, 303)
      const there = (await elsewhere.items()).map(({ tipo, quantidade }) => `${quantidade} ${tipo}`)
      assert.deepEqual(there.sort(), ['5 Alho', '5 Leite', '5 Sal'])
    })
  },
  ['mariadb', 'postgres']
)

forEachEngine(
  'a host that is gone in the middle of a change',
  engine => {
    test('is asked for by the database each second, which lets go of what it had locked', async t => {
      const database = await freshDatabase(t, engine)
      const port = portOf(database)
      const server = await startServer(t, database.env)
      assert.equal((await (await signedIn(t, server)).addItem({ tipo: 'Sal' })).status, 303)
      await eventually(async () => {
        // Of each connection at the database's end: the port, the state, the kind of its timer, and when that is due, in 1/100 s.
        const timers = [...(await readFile('/proc/net/tcp', 'utf8')).matchAll(TCP_CONNECTION)]
          .map(([, ...parts]) => parts.map(hex => Number.parseInt(hex, 16)))
          .filter(([local, state]) => local === port && state === 1)
        const isAsked = ([, , timer, due]: number[]) => timer === 2 && Number(due) <= 200
        assert.ok(timers.some(isAsked), JSON.stringify(timers))
      })
    })
  },
  ['postgres']
)
