import assert from 'node:assert/strict'
import { before } from 'node:test'
import type { Store } from '../../src/open-store.ts'
import { createOutboundClient } from '../../src/outbound/client.ts'
import { createBurstCollector } from '../../src/push/queue/bursts.ts'
import { type PushWorker, startPushWorker } from '../../src/push/queue/worker.ts'
import type { TestDatabaseEngine } from './engines.ts'
import { createSharedTestList } from './lists.ts'
import { startTestPushService, type TestPushService } from './push-service.ts'
import { createSuiteCleanupScope, registerTestCleanup, type TestCleanupScope } from './scope.ts'
import { setUpSuiteSite } from './site.ts'
import { openTestStore } from './stores.ts'
import { eventually } from './timeouts.ts'
import { createTestHousehold } from './users.ts'

/** So long that additions are never due by themselves, and the test decides where a burst ends. */
export const PUSH_DELAY_MS = 3_600_000

/** Starts a web server's worker in the test's process. It appends its errors to `errors`. */
export function startTestPushWorker(
  t: TestCleanupScope,
  store: Store,
  service: TestPushService,
  errors: unknown[]
): PushWorker {
  const worker = startPushWorker({
    store,
    config: { pushDelayMs: PUSH_DELAY_MS, pushContact: undefined, publicUrl: undefined },
    serverState: { isSchemaCompatible: true },
    outboundClient: createOutboundClient([service.env.OUTBOUND_ALLOW]),
    onSending() {},
    onSent() {},
    onFailure() {},
    onQueueLength() {},
    onError: error => errors.push(error)
  })
  registerTestCleanup(t, () => worker.stop())
  return worker
}

/** Sets up a site with a mock push service. A worker in the test's process acts as a second web server. */
export function setUpPushSite(engine: TestDatabaseEngine) {
  const scope = createSuiteCleanupScope()
  const env = { PUSH_DELAY_MS: String(PUSH_DELAY_MS), OUTBOUND_ALLOW: '' }
  const parts = {} as { service: TestPushService; store: Store; worker: PushWorker }
  const errors: unknown[] = []
  before(async () => {
    parts.service = await startTestPushService(scope)
    Object.assign(env, parts.service.env)
  })
  const site = setUpSuiteSite(engine, { env })
  before(async () => {
    parts.store = await openTestStore(site.scope, site.database.env)
    parts.worker = startTestPushWorker(site.scope, parts.store, parts.service, errors)
  })

  /** Ends the current bursts, and starts sending. */
  const startSending = async () => {
    await createBurstCollector(parts.store, 0)()
    parts.worker.wake()
  }
  const listQueue = () => site.database.query('select due_at, tries from push_messages')

  return {
    site,
    parts,
    startSending,
    listQueue,

    /** Like `startSending`, but waits until the queue is empty. */
    async sendAll() {
      await startSending()
      await eventually(async () => assert.deepEqual([errors, await listQueue()], [[], []]))
    },

    /** Creates Ana and Rui, a list of Ana's that they share, and a device of Ana's. */
    async createHousehold(t: TestCleanupScope) {
      const lists = await createSharedTestList(await createTestHousehold(t, site))
      return { ...lists, device: await parts.service.subscribe(lists.ana.user) }
    }
  }
}
