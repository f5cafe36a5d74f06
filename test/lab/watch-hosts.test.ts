import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { connect } from 'node:net'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { needsUnixTools } from '../helper/platform.ts'
import { createTempFolder, eventually, REPO_ROOT } from '../helper.ts'

// Tests the script that kills pgpool's connections to an unresponsive host, with `ss` and `pkill` stubbed. The lab
// depends on it after a network cut only if the watchdog's leader happens to hold the virtual IP.

/** A server that responds to every message. It prints its port, and then a line for each response. */
const SERVER_SCRIPT = `
  const server = require('node:net').createServer(socket =>
    socket.on('data', () => socket.write('Z', () => console.log('responded'))))
  server.listen({ host: '127.0.0.1', port: 0, backlog: Number(process.argv[1]) }, () => console.log(server.address().port))`

/** Starts a server and `watch-hosts`, and freezes the server after its first response. */
async function watchAndFreezeServer(t: TestContext, backlog: number) {
  const folder = await createTempFolder(t)
  await writeFile(join(folder, 'ss'), '#!/bin/sh\necho "ss $*"\n', { mode: 0o755 })
  await writeFile(join(folder, 'pkill'), '#!/bin/sh\n', { mode: 0o755 })
  const server = spawn(process.execPath, ['-e', SERVER_SCRIPT, String(backlog)])
  t.after(() => server.kill('SIGKILL'))
  const port = Number.parseInt(String(await once(server.stdout, 'data')), 10)
  const watcher = spawn(join(REPO_ROOT, 'lab/images/pgpool/watch-hosts'), ['127.0.0.1'], {
    env: { PATH: folder, PGPORT: String(port) }
  })
  t.after(() => watcher.kill('SIGKILL'))
  let output = ''
  watcher.stdout.on('data', chunk => {
    output += chunk
  })
  await once(server.stdout, 'data')
  server.kill('SIGSTOP')
  const kill = `ss -K dst 127.0.0.1 dport = ${port}`
  const waitForRepeatedKills = () =>
    eventually(() =>
      assert.deepEqual(output.split('\n').slice(0, 3), ['watch-hosts: 127.0.0.1 says nothing', kill, kill])
    )
  return { port, waitForRepeatedKills }
}

test('watch-hosts repeatedly kills the connections to a frozen host', needsUnixTools, async t => {
  const { waitForRepeatedKills } = await watchAndFreezeServer(t, 100)
  await waitForRepeatedKills()
})

test('watch-hosts repeatedly kills the connections to a host that is cut from the network', needsUnixTools, async t => {
  const { port, waitForRepeatedKills } = await watchAndFreezeServer(t, 1)
  // Once the accept queue is full the kernel drops every SYN, so new connections time out as after a network cut.
  for (let count = 0; count < 4; count++) {
    const socket = connect(port, '127.0.0.1').on('error', () => {})
    t.after(() => socket.destroy())
  }
  await waitForRepeatedKills()
})
