import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { needsUnixTools } from '../helper/platform.ts'

// Tests the rules by which a Galera node takes itself out of service, on a simulated clock.

type AgentStatus = Record<string, string | number | undefined>
/** One poll: how each node differs from a healthy one. `lag` is in polls, and null stands for no response. */
interface Poll {
  local?: AgentStatus | null
  peer?: AgentStatus | null
}

const POLLS_PER_SECOND = 4
const HEALTHY: AgentStatus = {
  phase: 'running',
  wsrep_cluster_status: 'Primary',
  wsrep_local_state: 4,
  service: 'in',
  speed_test_ms: 30,
  connections: 10
}
const SLOW: AgentStatus = { lag: 5, speed_test_ms: 900 }

/** Runs a Perl script that gets `input` as `$input`, and returns its lines. Warnings are errors. */
function runPerl(script: string, input: unknown): string[] {
  const prelude = '$SIG{__WARN__} = sub { die @_ }; my $input = decode_json(<STDIN>);'
  const args = ['-Ilab/images/mariadb', '-MSlowNodeRules', '-MJSON::PP', '-E', prelude + script]
  return execFileSync('perl', args, { input: JSON.stringify(input), encoding: 'utf8' })
    .trim()
    .split('\n')
}

const repeatFor = (seconds: number, poll: Poll): Poll[] => Array(seconds * POLLS_PER_SECOND).fill(poll)

/** Returns the periods, in seconds, in which a Perl condition on `$state` and `$defers_flush` holds. */
function findPeriods(condition: string, phases: Poll[][]): { from: number; to: number }[] {
  const polls = phases.flat().map(({ local, peer }, index) => [
    index / POLLS_PER_SECOND,
    ...[local, peer].map(node => {
      const lag = Number(node?.lag ?? 0)
      return node === null ? {} : { ...HEALTHY, seqno: 100 + index - lag, wsrep_local_recv_queue: lag, ...node }
    })
  ])
  const timeline = runPerl(
    `my $rules = SlowNodeRules->new;
    for (@$input) {
      my ($state, $defers_flush) = $rules->update(@$_);
      say((${condition}) ? 'x' : '.');
    }`,
    polls
  ).join('')
  assert.equal(timeline.length, polls.length)
  return [...timeline.matchAll(/x+/g)].map(match => ({
    from: match.index / POLLS_PER_SECOND,
    to: (match.index + match[0].length) / POLLS_PER_SECOND
  }))
}

const findPeriodsOut = (...phases: Poll[][]) => findPeriods("$state eq 'out'", phases)
const findPeriodsDeferred = (...phases: Poll[][]) => findPeriods('$defers_flush', phases)

test('a slow node goes out after a second, and returns five seconds after it was last slow', needsUnixTools, () => {
  assert.deepEqual(findPeriodsOut(repeatFor(30, { local: SLOW }), repeatFor(30, {})), [{ from: 1, to: 34.75 }])
})

const staysInCases: Record<string, Poll> = {
  'it lags under heavy load on a fast host': { local: { lag: 5 } },
  'its host is slow, but it keeps up': { local: { speed_test_ms: 900 } },
  'both hosts are slow': { local: { ...SLOW, speed_test_ms: 9000 }, peer: { speed_test_ms: 400 } },
  'both hosts are similar': { local: { ...SLOW, speed_test_ms: 300 }, peer: { speed_test_ms: 200 } },
  'it is a donor or desynced': { local: { ...SLOW, wsrep_local_state: 2 } },
  "the peer's speed is unknown": { local: SLOW, peer: { speed_test_ms: undefined } },
  'the peer does not respond': { local: SLOW, peer: null },
  'the peer is stopping': { local: SLOW, peer: { phase: 'leaving' } },
  'the peer has no quorum': { local: SLOW, peer: { wsrep_cluster_status: 'non-Primary' } },
  'the peer is joining': { local: SLOW, peer: { wsrep_local_state: 1 } },
  'the peer is desynced': { local: SLOW, peer: { wsrep_local_state: 2 } },
  'the peer is behind': { local: SLOW, peer: { service: 'behind' } },
  'the peer is out': { local: SLOW, peer: { service: 'out' } }
}

for (const [condition, poll] of Object.entries(staysInCases))
  test(`a node stays in service if ${condition}`, needsUnixTools, () =>
    assert.deepEqual(findPeriodsOut(repeatFor(10, poll)), [])
  )

test('short stalls do not take a node out, however many', needsUnixTools, () => {
  const stall = [...repeatFor(0.75, { local: SLOW }), ...repeatFor(1, {})]
  assert.deepEqual(findPeriodsOut(...Array(20).fill(stall)), [])
})

test("a node stays in service if both hosts slow down, and the peer's test shows it later", needsUnixTools, () => {
  const bothSlow = repeatFor(5, { local: SLOW, peer: { speed_test_ms: 500 } })
  assert.deepEqual(findPeriodsOut(repeatFor(5, { local: { lag: 5 } }), repeatFor(1, { local: SLOW }), bothSlow), [])
})

const BOTH_SLOW: Poll = { local: SLOW, peer: { speed_test_ms: 900 } }

test('a node stays in service if both hosts were slow, and it recovers seconds after its peer', needsUnixTools, () => {
  assert.deepEqual(findPeriodsOut(repeatFor(8, BOTH_SLOW), repeatFor(5, { local: SLOW }), repeatFor(10, {})), [])
})

test('a node goes out if both hosts were slow, and only its peer recovers', needsUnixTools, () => {
  assert.deepEqual(findPeriodsOut(repeatFor(8, BOTH_SLOW), repeatFor(12, { local: SLOW })), [{ from: 13.75, to: 20 }])
})

const staysOutCases: Record<string, Poll> = {
  'it has caught up, but its host is still slow': { local: { speed_test_ms: 500 } },
  'its host is fast, but it has not caught up': { local: { lag: 5 } },
  'the operator has desynced it': { local: { wsrep_local_state: 2 } },
  'its agent does not respond': { local: null }
}

for (const [condition, poll] of Object.entries(staysOutCases))
  test(`a node stays out while ${condition}`, needsUnixTools, () =>
    assert.deepEqual(findPeriodsOut(repeatFor(2, { local: SLOW }), repeatFor(58, poll)), [{ from: 1, to: 60 }])
  )

test('a node that has recovered returns although its peer is dead', needsUnixTools, () => {
  assert.deepEqual(findPeriodsOut(repeatFor(2, { local: SLOW }), repeatFor(20, { peer: null })), [{ from: 1, to: 11 }])
})

test(
  'the time out of service doubles with each relapse up to a limit, and is reset by five healthy minutes',
  needsUnixTools,
  () => {
    const relapse = [...repeatFor(2, { local: SLOW }), ...repeatFor(45, {})]
    const periods = findPeriodsOut(relapse, relapse, relapse, relapse, repeatFor(300, {}), relapse)
    assert.deepEqual(
      periods.map(({ from, to }) => to - from),
      [10, 20, 40, 40, 10]
    )
  }
)

/** A slow node whose connections the balancers have closed. */
const UNUSED: AgentStatus = { ...SLOW, connections: 0 }

test('a node defers flushing from when its connections are closed until it returns', needsUnixTools, () => {
  const periods = findPeriodsDeferred(
    repeatFor(3, { local: SLOW }),
    repeatFor(27, { local: UNUSED }),
    repeatFor(30, { local: { connections: 0 } })
  )
  assert.deepEqual(periods, [{ from: 3, to: 34.75 }])
})

const absentPeerCases: Record<string, AgentStatus | null> = {
  dead: null,
  stopping: { phase: 'leaving' },
  desynced: { wsrep_local_state: 2 },
  'not reached by the balancers': { connections: 0 }
}

for (const [condition, peer] of Object.entries(absentPeerCases))
  test(
    `a node whose peer is ${condition} applies its backlog, and then flushes every commit again`,
    needsUnixTools,
    () => {
      const periods = findPeriodsDeferred(
        repeatFor(10, { local: UNUSED }),
        repeatFor(2, { local: UNUSED, peer }),
        repeatFor(1, { local: { ...UNUSED, lag: 0 }, peer }),
        repeatFor(10, { local: UNUSED, peer })
      )
      assert.deepEqual(periods, [{ from: 1, to: 12 }])
    }
  )

test(
  'a node that is out flushes every commit while it has a connection, although its peer serves too',
  needsUnixTools,
  () => {
    const periods = findPeriodsDeferred(
      repeatFor(5, { local: UNUSED }),
      repeatFor(5, { local: SLOW }),
      repeatFor(5, { local: UNUSED })
    )
    assert.deepEqual(periods, [
      { from: 1, to: 5 },
      { from: 10, to: 15 }
    ])
  }
)

test(
  'two nodes that each consider themselves the slow one are never both out, in any order of their steps',
  needsUnixTools,
  () => {
    // Each bit of $order chooses the node that takes its next step: reading its peer's state, or publishing its own.
    const outcomes = runPerl(
      `for my $order (0 .. 2**12 - 1) {
      my @nodes = map { { rules => SlowNodeRules->new, state => 'in' } } 0, 1;
      for my $step (0 .. 11) {
        my ($node, $peer) = $order >> $step & 1 ? @nodes : reverse @nodes;
        if (my $seen = delete $node->{seen}) {
          ($node->{state}) = $node->{rules}->update($step, $input->{local}, { %{ $input->{peer} }, service => $seen });
        } else {
          $node->{seen} = $peer->{state};
        }
      }
      say scalar grep { $_->{state} eq 'out' } @nodes;
    }`,
      { local: { ...HEALTHY, ...SLOW, seqno: 1, wsrep_local_recv_queue: 9 }, peer: { ...HEALTHY, seqno: 10 } }
    )
    assert.deepEqual([...new Set(outcomes)].sort(), ['0', '1'])
  }
)
