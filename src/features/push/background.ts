import type { FastifyBaseLogger, FastifyInstance } from 'fastify'
import type { ServerState } from '../../cluster/server-state.ts'
import type { Config } from '../../config/config.ts'
import { createBackgroundFailureLogger } from '../../http/logging/background-log.ts'
import type { PrometheusMetrics } from '../../http/logging/metrics.ts'
import type { OutboundClient } from '../../outbound/client.ts'
import { isPrivateContact } from '../../push/contact.ts'
import { type PushWorker, startPushWorker } from '../../push/queue/worker.ts'
import type { PushStore } from '../../push/store.ts'

interface PushBackgroundDeps {
  config: Config
  store: PushStore
  serverState: ServerState
  outboundClient: OutboundClient
  metrics: PrometheusMetrics
}

/** Creates a function that warns of a private contact, once. */
function createContactCheck(log: FastifyBaseLogger): (contact: string) => void {
  let hasWarned = false
  return contact => {
    if (hasWarned || !isPrivateContact(contact)) return
    hasWarned = true
    log.warn(
      { contact },
      'the push contact is a private name, so iPhones may get no notifications; set PUSH_CONTACT to a public mailto: or https: URL'
    )
  }
}

/** Starts sending notifications, with the application's log and metrics, until it closes. */
export function startSendingNotifications(app: FastifyInstance, { metrics, ...deps }: PushBackgroundDeps): PushWorker {
  const checkContact = createContactCheck(app.log)
  const configuredContact = deps.config.pushContact ?? deps.config.publicUrl
  if (configuredContact) checkContact(configuredContact)
  const worker = startPushWorker({
    ...deps,
    onSending: checkContact,
    onSent: () => metrics.push.sent.inc(),
    onFailure(fields) {
      metrics.push.countFailure(fields.reason)
      // Browsers end subscriptions all the time.
      const level = fields.reason === 'gone' ? 'info' : 'warn'
      app.logThrottled(`push ${fields.reason}`, () => app.log[level](fields, 'failed to send a notification'))
    },
    onQueueLength: count => metrics.push.waiting.set(count),
    onError: createBackgroundFailureLogger(app, 'failed to access the notification queue')
  })
  app.addHook('onClose', () => worker.stop())
  return worker
}
