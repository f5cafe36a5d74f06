import type { FastifyInstance } from 'fastify'
import { createAccountDataService } from './accounts/data/export.ts'
import { createLoginThrottle } from './accounts/login/throttle.ts'
import { createPasswordHasher } from './accounts/passwords/hashing.ts'
import { createAccountService } from './accounts/service.ts'
import { createTokenService } from './accounts/tokens/service.ts'
import { createHintCodec } from './cluster/hints/codec.ts'
import { createHintSender } from './cluster/hints/sender.ts'
import type { ServerState } from './cluster/server-state.ts'
import type { Config } from './config/config.ts'
import { createLegacyListJsonPresenter } from './features/items/presenters/legacy-list-json.ts'
import { createOpenIdDeps } from './features/openid/flow.ts'
import { startSendingNotifications } from './features/push/background.ts'
import type { FileStore } from './files/files.ts'
import { createBackgroundFailureLogger } from './http/logging/background-log.ts'
import type { PrometheusMetrics } from './http/logging/metrics.ts'
import { createAccountRateLimits } from './http/request/account-limits.ts'
import { createUploadLimiter } from './http/request/uploads.ts'
import { GUEST_ACTOR_ID } from './lists/access.ts'
import { createHistoryService } from './lists/history/service.ts'
import { createImportService } from './lists/import-export/service.ts'
import { createItemService } from './lists/items/service.ts'
import { createLastListService } from './lists/last-used/service.ts'
import { createLayoutService } from './lists/layout/service.ts'
import { getChangeTopics } from './lists/live/topics.ts'
import { createListVersionWatcher } from './lists/live/watcher.ts'
import { createPictureService } from './lists/pictures/service.ts'
import { createPurchaseService } from './lists/purchases/service.ts'
import { createTripService } from './lists/purchases/trip-service.ts'
import { createKeptRecipeService } from './lists/recipes/service.ts'
import { createSearchService } from './lists/search/service.ts'
import { createListService } from './lists/service.ts'
import { createSharingService } from './lists/sharing/service.ts'
import { createShopService } from './lists/shops/service.ts'
import { createListSuggestionService } from './lists/suggestions/list-service.ts'
import { createPurchaseSummarizer } from './lists/suggestions/purchase-summaries.ts'
import { createSuggestionService } from './lists/suggestions/service.ts'
import { createTileService } from './lists/suggestions/tile-service.ts'
import { createTodoService } from './lists/todos/service.ts'
import { MAX_IMPORT_BYTES, MAX_IMPORTED_EXPORT_BYTES, MAX_UPLOAD_MB } from './model/limits.ts'
import type { Store } from './open-store.ts'
import { createOutboundClient } from './outbound/client.ts'
import { createAnnouncementService } from './push/announcements.ts'
import { notifyOfUrgentItems } from './push/queue/urgency.ts'
import { createPushSubscriptionService } from './push/subscriptions/service.ts'
import { createRecipeService } from './recipe-links/service.ts'

const MEGABYTE = 1024 * 1024

export interface ServiceDeps {
  config: Config
  serverState: ServerState
  store: Store
  files: FileStore
  metrics: PrometheusMetrics
}

/** Everything that routes depend on. Each route module receives all of it, and declares the members that it uses. */
export type Services = Awaited<ReturnType<typeof createServices>>

/** Creates the services. `app` provides their log, and waits for their background work when it closes. */
export async function createServices(
  app: FastifyInstance,
  { config, serverState, store, files, metrics }: ServiceDeps
) {
  const { log, logThrottled } = app
  const suggestionService = createSuggestionService(
    store,
    error => logThrottled('not remembered', () => log.warn({ err: error }, 'failed to update suggestions')),
    config.limits.statementMs
  )
  const shopService = createShopService(store, error =>
    logThrottled('not learned', () => log.warn({ err: error }, 'failed to update shop order'))
  )
  const onListenerError = (error: unknown) =>
    logThrottled('listener failed', () => log.error({ err: error }, 'change listener failed'))
  for (const service of [suggestionService, shopService]) {
    store.changes.listen(change => {
      // These services learn what an account buys, and a guest has no account.
      if (change.actorId !== GUEST_ACTOR_ID) service.listen(change)
    }, onListenerError)
  }
  app.addHook('onClose', () => suggestionService.close())
  app.addHook('onClose', () => shopService.whenIdle())

  const watcher = createListVersionWatcher(store, createBackgroundFailureLogger(app, 'failed to poll list versions'))
  const hintCodec = createHintCodec(config.sessionSecrets, serverState.instance)
  const hintSender = createHintSender({
    getPeers: () => serverState.peers,
    encode: hintCodec.encode,
    onResult: metrics.countSentHint
  })
  store.changes.listen(change => {
    const topics = getChangeTopics(change)
    watcher.refresh(topics)
    hintSender.send(topics)
  }, onListenerError)
  app.addHook('onClose', async () => hintSender.stop())

  const outboundClient = createOutboundClient(config.outboundAllow)
  const pushWorker = config.push
    ? startSendingNotifications(app, { config, store, serverState, outboundClient, metrics })
    : undefined
  if (pushWorker) notifyOfUrgentItems(store, pushWorker.wake, onListenerError)

  const itemService = createItemService(store)
  const listService = createListService(store)
  const summarizePurchases = createPurchaseSummarizer(store)

  return {
    config,
    serverState,
    store,
    metrics,
    logThrottled,
    accountService: createAccountService(store, createPasswordHasher(), createLoginThrottle(store), config),
    accountDataService: createAccountDataService(store),
    tokenService: createTokenService(store, createBackgroundFailureLogger(app, 'failed to record token use')),
    openId: createOpenIdDeps(config),
    itemService,
    layoutService: createLayoutService(store, itemService),
    listService,
    lastListService: createLastListService(store, createBackgroundFailureLogger(app, 'failed to record the last list')),
    shopService,
    suggestionService,
    listSuggestionService: createListSuggestionService(store, suggestionService, summarizePurchases),
    tileService: createTileService(store, suggestionService, summarizePurchases),
    purchaseService: createPurchaseService(store),
    tripService: createTripService(store),
    historyService: createHistoryService(store),
    importService: createImportService(store, listService),
    pictureService: createPictureService(store, files),
    recipeService: createRecipeService(outboundClient, config),
    keptRecipeService: createKeptRecipeService(store),
    todoService: createTodoService(store, { itemService, shopService }),
    searchService: createSearchService(store, summarizePurchases),
    sharingService: createSharingService(store, config.sessionSecrets),
    outboundClient,
    pushSubscriptionService: createPushSubscriptionService(store),
    announcementService: createAnnouncementService(store, () => pushWorker?.wake()),
    watcher,
    hintCodec,
    legacyListJson: createLegacyListJsonPresenter({ itemService, serverName: serverState.serverName }),
    rateLimits: await createAccountRateLimits(app, config),
    importUploadLimiter: createUploadLimiter({
      maxFileBytes: MAX_IMPORTED_EXPORT_BYTES,
      // A heap of 256 MB has room for only one of the largest exports.
      maxTotalBytes: MAX_IMPORTED_EXPORT_BYTES + 2 * MAX_IMPORT_BYTES,
      maxAccountBytes: MAX_IMPORTED_EXPORT_BYTES + MAX_IMPORT_BYTES,
      maxPerAccount: 2
    }),
    pictureUploadLimiter: createUploadLimiter({
      maxFileBytes: MAX_UPLOAD_MB * MEGABYTE,
      maxTotalBytes: 3 * MAX_UPLOAD_MB * MEGABYTE,
      maxPerAccount: 2
    })
  }
}
