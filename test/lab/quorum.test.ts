import assert from 'node:assert/strict'
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterEach, beforeEach, test } from 'node:test'
import { promisify } from 'node:util'
import { needsUnixTools } from '../helper/platform.ts'

// Tests the scripts that decide which node may bootstrap a Galera cluster, against stubbed node statuses. The lab
// cannot show that something never happens.

const SCRIPTS = resolve('lab/images/mariadb')
const [SELF, OTHER, ARBITRATOR] = ['10.0.0.1', '10.0.0.2', '10.0.0.9']
const CLUSTER_UUID = '11111111-1111-1111-1111-111111111111'

let dir: string
let server: ChildProcess

/** The status lines that a node's agent reports. An undefined value omits the line. */
type AgentStatus = Record<string, string | number | undefined>
const running = (status: string, state: number, seqno: number, overrides: AgentStatus = {}): AgentStatus => ({
  phase: 'running',
  wsrep_cluster_status: status,
  wsrep_local_state: state,
  seqno,
  uuid: CLUSTER_UUID,
  ...overrides
})
const outOfQuorum = (seqno: number, overrides: AgentStatus = {}) => running('non-Primary', 0, seqno, overrides)
const serving = (seqno: number) => running('Primary', 4, seqno)
const lobby = (seqno: number, overrides: AgentStatus = {}): AgentStatus => ({
  phase: 'lobby',
  uuid: CLUSTER_UUID,
  seqno,
  ...overrides
})
const joining = (seqno: number, overrides: AgentStatus = {}): AgentStatus => ({
  phase: 'joining',
  uuid: CLUSTER_UUID,
  seqno,
  ...overrides
})

function stubAgent(host: string, status: AgentStatus | undefined): void {
  if (!status) return
  const text = Object.entries(status).flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${value}\n`]))
  writeFileSync(join(dir, `answer-${host}`), text.join(''))
}

function stubCommand(name: string, script: string): void {
  writeFileSync(join(dir, name), `#!/bin/sh\n${script}\n`)
  chmodSync(join(dir, name), 0o755)
}

const environment = () => ({
  PATH: `${dir}:${SCRIPTS}:/usr/bin:/bin`,
  RUN_DIR: dir,
  OUT_OF_QUORUM: '2',
  JOINING: '4',
  GALERA_ADDRESS: SELF,
  GALERA_NODES: `${SELF} ${OTHER}`,
  GALERA_ARBITRATOR: ARBITRATOR
})

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'quorum-'))
  // A host without a status file does not respond.
  stubCommand('ask', `cat "${dir}/answer-$1" 2>/dev/null`)
  stubCommand('mariadb', `echo "$*" >>"${dir}/statements"`)
  // `sleep` returns immediately, and ends the script after seven calls or once a statement has run.
  stubCommand('sleep', `echo >>"${dir}/seconds"; [ $(wc -l <"${dir}/seconds") -le 7 ] && [ ! -e "${dir}/statements" ]`)
  server = spawn('/bin/sleep', ['60'])
})

afterEach(() => {
  server.kill('SIGKILL')
  rmSync(dir, { recursive: true })
})

interface ClusterState {
  local: AgentStatus
  other?: AgentStatus
  arbitrator?: AgentStatus
}

/**
 * Runs restore-quorum for seven simulated seconds in an unchanging cluster, with its thresholds set to two and four
 * polls. Returns what it did to this node's server.
 */
async function runRestoreQuorum({ local, other, arbitrator }: ClusterState): Promise<'nothing' | 'forms' | 'lobby'> {
  stubAgent('127.0.0.1', local)
  stubAgent(OTHER, other)
  stubAgent(ARBITRATOR, arbitrator)
  const ended = server.exitCode !== null ? Promise.resolve() : once(server, 'exit')
  const script = execFile('sh', [join(SCRIPTS, 'restore-quorum'), String(server.pid)], { env: environment() })
  await once(script, 'exit')
  const read = (name: string) => {
    try {
      return readFileSync(join(dir, name), 'utf8')
    } catch {
      return ''
    }
  }
  if (read('phase') === 'phase=leaving\n') {
    await ended
    return 'lobby'
  }
  assert.equal(server.signalCode, null, 'the server was killed without announcing phase=leaving')
  return read('statements').includes('wsrep_provider_pc_bootstrap = on') ? 'forms' : 'nothing'
}

const waiting: AgentStatus = { phase: 'waiting' }

test('restore-quorum bootstraps a node without quorum if no peer has newer data', needsUnixTools, async () => {
  assert.equal(await runRestoreQuorum({ local: outOfQuorum(20), other: joining(20), arbitrator: waiting }), 'forms')
})

test('restore-quorum bootstraps a node without quorum if its peer has no data', needsUnixTools, async () => {
  const other = lobby(-1, { uuid: '00000000-0000-0000-0000-000000000000' })
  assert.equal(await runRestoreQuorum({ local: outOfQuorum(20), other, arbitrator: waiting }), 'forms')
})

test(
  'restore-quorum bootstraps a node without quorum even if the arbitrator is unreachable',
  needsUnixTools,
  async () => {
    assert.equal(await runRestoreQuorum({ local: outOfQuorum(20), other: outOfQuorum(20) }), 'forms')
  }
)

test(
  'restore-quorum returns a node without quorum to the lobby if the waiting peer has newer data',
  needsUnixTools,
  async () => {
    assert.equal(await runRestoreQuorum({ local: outOfQuorum(20), other: lobby(21), arbitrator: waiting }), 'lobby')
  }
)

test('restore-quorum returns a joining node to the lobby if there is no cluster to join', needsUnixTools, async () => {
  assert.equal(await runRestoreQuorum({ local: joining(20), other: lobby(25), arbitrator: waiting }), 'lobby')
})

test('restore-quorum returns an unsynced Primary node to the lobby if it has no donor', needsUnixTools, async () => {
  assert.equal(
    await runRestoreQuorum({ local: running('Primary', 1, 20), other: lobby(25), arbitrator: waiting }),
    'lobby'
  )
})

test(
  'restore-quorum returns a disconnected node to the lobby, even while its peer is serving',
  needsUnixTools,
  async () => {
    assert.equal(await runRestoreQuorum({ local: running('Disconnected', 0, 20), other: serving(30) }), 'lobby')
  }
)

const noActionCases: Record<string, ClusterState> = {
  'the node is serving': { local: serving(20), other: lobby(25), arbitrator: waiting },
  'the node is a donor': { local: running('Primary', 2, 20), other: joining(-1), arbitrator: waiting },
  'the peer does not respond': { local: outOfQuorum(20), arbitrator: waiting },
  'the peer is serving': { local: outOfQuorum(20), other: serving(30), arbitrator: waiting },
  'the peer hangs': { local: outOfQuorum(20), other: { phase: 'silent' }, arbitrator: waiting },
  'the peer is starting': { local: outOfQuorum(20), other: { phase: 'starting' }, arbitrator: waiting },
  'the peer is bootstrapping': { local: outOfQuorum(20), other: joining(20, { forms: 'yes' }), arbitrator: waiting },
  'the node is bootstrapping': { local: joining(20, { forms: 'yes' }), other: lobby(20), arbitrator: waiting },
  'the arbitrator still votes': { local: outOfQuorum(20), other: lobby(20), arbitrator: { phase: 'running' } },
  'the peer has a different cluster UUID': {
    local: outOfQuorum(20),
    other: lobby(30, { uuid: '22222222-2222-2222-2222-222222222222' }),
    arbitrator: waiting
  },
  'the peer is running and has newer data': { local: outOfQuorum(20), other: outOfQuorum(21), arbitrator: waiting },
  'the node is joining a serving peer': { local: joining(20), other: serving(30), arbitrator: { phase: 'running' } },
  'the node is stopping': { local: outOfQuorum(20, { phase: 'leaving' }), other: lobby(20), arbitrator: waiting }
}

for (const [condition, state] of Object.entries(noActionCases))
  test(`restore-quorum does nothing while ${condition}`, needsUnixTools, async () =>
    assert.equal(await runRestoreQuorum(state), 'nothing')
  )

/** Runs the `decide` script and returns the decision of a node that is waiting in the lobby. */
async function runDecide(
  position: { seqno: number; safe?: 0 | 1 },
  other?: AgentStatus,
  arbitrator?: AgentStatus
): Promise<string> {
  stubAgent(OTHER, other)
  stubAgent(ARBITRATOR, arbitrator)
  const { seqno, safe = 0 } = position
  const { stdout } = await promisify(execFile)(
    'sh',
    [join(SCRIPTS, 'decide'), CLUSTER_UUID, String(seqno), String(safe)],
    {
      env: environment()
    }
  )
  return stdout.trim().replace(/:.*/, '')
}

test('decide joins a peer that is serving, bootstrapping or may regain quorum', needsUnixTools, async () => {
  assert.equal(await runDecide({ seqno: 20 }, serving(30)), 'join')
  assert.equal(await runDecide({ seqno: 20 }, running('Primary', 2, 30)), 'join')
  assert.equal(await runDecide({ seqno: 20 }, joining(30, { forms: 'yes' })), 'join')
  assert.equal(await runDecide({ seqno: 20 }, outOfQuorum(20)), 'join', 'Galera may regain quorum with this node')
})

test('decide bootstraps the node with the highest seqno, or the first node on a tie', needsUnixTools, async () => {
  assert.equal(await runDecide({ seqno: 21 }, lobby(20), waiting), 'bootstrap')
  assert.equal(await runDecide({ seqno: 20 }, lobby(20), waiting), 'bootstrap')
  assert.equal(await runDecide({ seqno: 20 }, lobby(21), waiting), 'wait')
})

test('decide waits while it is unknown which node has the newest data', needsUnixTools, async () => {
  assert.equal(await runDecide({ seqno: 20 }), 'wait', 'the peer does not respond')
  rmSync(join(dir, `answer-${OTHER}`), { force: true })
  assert.equal(await runDecide({ seqno: 20, safe: 1 }), 'bootstrap', 'the node was the last to stop')
  for (const other of [
    outOfQuorum(19),
    joining(30),
    running('Primary', 1, 30),
    { phase: 'silent' },
    { phase: 'starting' }
  ])
    for (const safe of [0, 1] as const)
      assert.equal(await runDecide({ seqno: 20, safe }, other), 'wait', JSON.stringify(other))
  assert.equal(await runDecide({ seqno: 20 }, lobby(20), { phase: 'running' }), 'wait', 'the arbitrator still votes')
  assert.equal(await runDecide({ seqno: 20 }, lobby(30, { uuid: '2-2' }), waiting), 'wait', 'a different cluster UUID')
})
