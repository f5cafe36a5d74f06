import compress from '@fastify/compress'
import cookie from '@fastify/cookie'
import Fastify, { type FastifyInstance, type FastifyServerOptions, LogController } from 'fastify'
import { createAccountDataService } from './accounts/data/export.ts'
import { createLoginThrottle } from './accounts/login/throttle.ts'
import { createPasswordHasher } from './accounts/passwords/hashing.ts'
import { createAccountService } from './accounts/service.ts'
import { createTokenService } from './accounts/tokens/service.ts'
import type { ServerState } from './cluster/server-state.ts'
import type { Config } from './config/config.ts'
import { registerAccountDataRoutes } from './features/account-data/pages.ts'
import { registerAccountRoutes } from './features/accounts/account-page.ts'
import { registerLoginRoutes } from './features/accounts/login-page.ts'
import { registerLogoutRoutes } from './features/accounts/logout-page.ts'
import { registerSignupRoutes } from './features/accounts/signup-page.ts'
import { registerApiDocsRoute } from './features/api-docs/pages.ts'
import { registerHealthRoutes } from './features/cluster/health.ts'
import { registerClusterRoute } from './features/cluster/pages.ts'
import { registerServerInfoRoute, registerWhoamiRoute } from './features/cluster/server-page.ts'
import { registerHistoryApiRoutes } from './features/history/api.ts'
import { registerHistoryRoutes } from './features/history/pages.ts'
import { registerHomeRoutes } from './features/home/pages.ts'
import { registerImportExportApiRoutes } from './features/import-export/api.ts'
import { registerAllListsExportRoute, registerListExportRoute } from './features/import-export/export-pages.ts'
import { registerImportRoutes, registerImportUndoRoute } from './features/import-export/import-page.ts'
import { registerItemApiRoutes } from './features/items/api.ts'
import { registerBulkItemApiRoutes } from './features/items/api-bulk.ts'
import { registerListActionRoutes } from './features/items/pages/actions.ts'
import { registerEditItemRoutes } from './features/items/pages/edit.ts'
import { registerGuestRoutes } from './features/items/pages/guest.ts'
import { registerLegacyNavigationRoutes } from './features/items/pages/legacy-navigation.ts'
import { registerLegacyRemoveRoute } from './features/items/pages/legacy-remove.ts'
import { registerListPageRoutes } from './features/items/pages/list.ts'
import { registerPendingTicksRoute } from './features/items/pages/pending-ticks.ts'
import { createLegacyListJson } from './features/items/presenters/list-json.ts'
import { registerListApiRoutes } from './features/lists/api.ts'
import { registerListOverviewRoutes } from './features/lists/lists-page.ts'
import { registerMoveItemsRoutes } from './features/lists/move-page.ts'
import { registerListOptionsRoutes, registerListRestoreRoute } from './features/lists/options-page.ts'
import { registerPrintRoutes } from './features/lists/print-page.ts'
import { registerLiveUpdateRoute } from './features/live/stream.ts'
import { registerOpenIdAccountRoutes } from './features/openid/account-page.ts'
import { createOpenIdDeps } from './features/openid/flow.ts'
import { registerOpenIdLoginRoutes } from './features/openid/login-pages.ts'
import { registerPasswordResetRoutes } from './features/password-reset/pages.ts'
import { registerPictureApiRoutes } from './features/pictures/api.ts'
import { registerPictureExportRoute, registerPictureRoutes } from './features/pictures/pages.ts'
import { registerSearchRoute } from './features/search/pages.ts'
import { registerSharingApiRoutes } from './features/sharing/api.ts'
import { registerInvitationRoutes } from './features/sharing/invitation-page.ts'
import { registerSharingRoutes } from './features/sharing/pages.ts'
import { registerShopApiRoutes } from './features/shops/api.ts'
import { registerShopRoutes } from './features/shops/pages.ts'
import { registerSuggestionApiRoute } from './features/suggestions/api.ts'
import { registerSuggestionRoutes } from './features/suggestions/pages.ts'
import { registerUsualItemsRoutes } from './features/suggestions/usual-page.ts'
import { registerAccountApiRoute } from './features/tokens/api.ts'
import { registerTokenRoutes } from './features/tokens/pages.ts'
import type { FileStore } from './files/files.ts'
import { isApiUrl, registerApi, sendProblem } from './http/api/plugin.ts'
import { lazySerializerController } from './http/api/validation.ts'
import { registerCsrf } from './http/auth/csrf.ts'
import { registerDeviceCookie } from './http/auth/device-cookie.ts'
import { registerLastListCookie, registerListPageScopes, requireListAccess } from './http/auth/list-access.ts'
import { requireLogin } from './http/auth/require-login.ts'
import { registerSessions } from './http/auth/session.ts'
import { createSignupPolicy } from './http/auth/signup-policy.ts'
import { createBackgroundFailureLogger } from './http/logging/background-log.ts'
import { createLogThrottle } from './http/logging/log-throttle.ts'
import { type Metrics, registerMetrics } from './http/logging/metrics.ts'
import { MAX_BODY_BYTES, registerBodyParsers } from './http/request/body-parser.ts'
import { createRequestIdGenerator, registerRequestContext } from './http/request/context.ts'
import { registerForwardedHeaders } from './http/request/forwarded-headers.ts'
import { registerHistoryQueue } from './http/request/history-concurrency.ts'
import { registerLanguageRoute } from './http/request/language-choice.ts'
import { createUploadLimiter } from './http/request/uploads.ts'
import { createWriteCounter, registerWriteLimit } from './http/request/write-limit.ts'
import { readAssetNames, registerStaticAssets } from './http/response/assets.ts'
import { createFailureLogger, registerErrorPages, sendPlainError } from './http/response/error-handler.ts'
import { registerInterimResponses } from './http/response/interim-responses.ts'
import { registerFlashMessages } from './http/response/respond.ts'
import { SECURITY_HEADERS } from './http/response/security-headers.ts'
import { handleSocketError } from './http/response/socket-errors.ts'
import { registerViews } from './http/response/views.ts'
import { createHistoryService } from './lists/history/service.ts'
import { createImportService } from './lists/import-export/service.ts'
import { MAX_IMPORT_SIZE } from './lists/import-export/types.ts'
import { createItemService } from './lists/items/service.ts'
import { MAX_UPLOAD_MB } from './lists/pictures/hashes.ts'
import { createPictureService } from './lists/pictures/service.ts'
import { createSearchService } from './lists/search/service.ts'
import { createListService } from './lists/service.ts'
import { createSharingService } from './lists/sharing/service.ts'
import { createShopService } from './lists/shops/service.ts'
import { createSuggestionService } from './lists/suggestions/service.ts'
import { createListWatcher } from './lists/watcher.ts'
import type { Store } from './open-store.ts'
import { badRequestError, databaseUnavailableError } from './shared/errors.ts'

interface AppDeps {
  config: Config
  serverState: ServerState
  store: Store
  files: FileStore
  metrics: Metrics
  logger: FastifyServerOptions['logger']
}

const MAX_HEADER_BYTES = 32 * 1024
const MEGABYTE = 1024 * 1024

/** Builds the Fastify application with all its plugins and routes. It does not listen yet. */
export async function buildApp({
  config,
  serverState,
  store,
  files,
  metrics: counters,
  logger
}: AppDeps): Promise<FastifyInstance> {
  const { headersMs, requestMs, readMs } = config.clientLimits
  const app: FastifyInstance = Fastify({
    logger: logger ?? false,
    logController: new LogController({ disableRequestLogging: true }), // context.ts logs one line per request
    trustProxy: config.trustProxy.length > 0 ? config.trustProxy : false,
    genReqId: createRequestIdGenerator(config.trustProxy),
    bodyLimit: MAX_BODY_BYTES,
    schemaController: lazySerializerController,
    // No limit: after a power cut everything on a machine starts at once, and a slow start is no reason to exit.
    pluginTimeout: 0,
    requestTimeout: requestMs,
    connectionTimeout: readMs,
    // By default Node checks these timeouts every 30 s, which would give slow clients that much longer.
    http: {
      headersTimeout: headersMs,
      connectionsCheckingInterval: Math.min(1000, headersMs, requestMs),
      // Browsers send the cookies of every application on a host, whatever its port.
      maxHeaderSize: MAX_HEADER_BYTES
    },
    clientErrorHandler: (error, socket) => handleSocketError(error, socket, socketErrorDeps),
    // Users who type a URL, and clients that build one, cannot know which of our paths end with a slash.
    routerOptions: { ignoreTrailingSlash: true },
    // While closing, requests on open connections are still served.
    return503OnClosing: false,
    // A URL that cannot be decoded reaches no hook.
    frameworkErrors(_error, request, reply) {
      reply.headers({ ...SECURITY_HEADERS, 'x-served-by': serverState.serverName, 'x-request-id': request.id })
      logThrottled('400 at the URL', () => request.log.info({ status: 400 }, 'rejected malformed URL'))
      if (isApiUrl(request.url)) sendProblem(badRequestError(), request, reply)
      else sendPlainError(badRequestError(), request, reply)
    }
  })
  const logThrottled = createLogThrottle(app.log)
  const socketErrorDeps = { serverName: serverState.serverName, log: app.log, logThrottled }
  app.decorate('logThrottled', logThrottled)
  app.addHook('onClose', async () => logThrottled.flush())

  registerForwardedHeaders(app, { config })
  // Health, metrics and API routes are registered outside the session scope: no session, cookies or pages.
  registerRequestContext(app, { config, serverState, store, logThrottled })
  registerHistoryQueue(app)
  registerInterimResponses(app, { config, serverState })
  const logFailure = createFailureLogger(logThrottled)
  app.setErrorHandler(async (thrown, request, reply) => {
    const error = logFailure(thrown, request)
    return reply.status(error.statusCode).headers(error.headers).send({ error: error.code, requestId: request.id })
  })
  registerHealthRoutes(app, { serverState, store })
  registerWhoamiRoute(app, { serverState, store })
  registerMetrics(app, { config, metrics: counters, serverState, store })
  const assetNames = readAssetNames()
  await registerStaticAssets(app, assetNames)

  const passwords = createPasswordHasher()
  const accountService = createAccountService(store, passwords, createLoginThrottle(store), config)
  const suggestionService = createSuggestionService(store, error =>
    logThrottled('not remembered', () => app.log.warn({ err: error }, 'failed to update suggestions'))
  )
  app.addHook('onClose', () => suggestionService.whenIdle())
  const shopService = createShopService(store, error =>
    logThrottled('not learned', () => app.log.warn({ err: error }, 'failed to update shop order'))
  )
  app.addHook('onClose', () => shopService.whenIdle())
  for (const listener of [suggestionService.listen, shopService.listen]) {
    store.changes.listen(listener, error =>
      logThrottled('listener failed', () => app.log.error({ err: error }, 'change listener failed'))
    )
  }
  const itemService = createItemService(store)
  const listService = createListService(store)
  const importService = createImportService(store, listService)
  const importUploadLimiter = createUploadLimiter({
    maxFileBytes: MAX_IMPORT_SIZE,
    maxTotalBytes: 6 * MAX_IMPORT_SIZE,
    maxPerAccount: 2
  })
  const sharingService = createSharingService(store, config.sessionSecrets)
  const pictureService = createPictureService(store, files)
  const pictureUploadLimiter = createUploadLimiter({
    maxFileBytes: MAX_UPLOAD_MB * MEGABYTE,
    maxTotalBytes: 3 * MAX_UPLOAD_MB * MEGABYTE,
    maxPerAccount: 2
  })
  const historyService = createHistoryService(store)
  const tokenService = createTokenService(store, createBackgroundFailureLogger(app, 'failed to record token use'))
  const countWrite = await createWriteCounter(app, config.writeLimit)

  const getOpenApiDocument = await registerApi(app, {
    config,
    serverState,
    tokenService,
    logThrottled,
    countWrite,
    registerRoutes(apiScope) {
      registerAccountApiRoute(apiScope)
      registerItemApiRoutes(apiScope, { itemService, historyService })
      registerBulkItemApiRoutes(apiScope, { itemService, historyService })
      registerPictureApiRoutes(apiScope, {
        itemService,
        pictureService,
        historyService,
        uploadLimiter: pictureUploadLimiter
      })
      registerListApiRoutes(apiScope, { listService })
      registerImportExportApiRoutes(apiScope, {
        itemService,
        listService,
        importService,
        shopService,
        uploadLimiter: importUploadLimiter
      })
      registerSharingApiRoutes(apiScope, { config, listService, sharingService })
      registerShopApiRoutes(apiScope, { itemService, shopService })
      registerHistoryApiRoutes(apiScope, { historyService, itemService })
      registerSuggestionApiRoute(apiScope, { suggestionService })
    }
  })

  // The HTML pages, with cookies and sessions.
  await app.register(async pageScope => {
    // Request decompression is off: browsers do not need it, and it would allow decompression bombs.
    await pageScope.register(compress, { threshold: 1024, encodings: ['br', 'gzip'], globalDecompression: false })
    // Sets our cookies and reads the session's. Our own code reads the others, because it needs every value of a repeated name.
    await pageScope.register(cookie)
    registerBodyParsers(pageScope)
    registerFlashMessages(pageScope, { config })
    registerDeviceCookie(pageScope, { config })
    await registerViews(pageScope, { config, serverState, assetNames })
    registerErrorPages(pageScope, { logThrottled })
    // Runs before the session is loaded: on an incompatible schema even the session row may be misread.
    pageScope.addHook('onRequest', (request, _reply, done) => {
      if (!serverState.isSchemaCompatible) {
        request.outage = databaseUnavailableError(new Error('database schema is incompatible with this release'))
      }
      done()
    })
    await registerSessions(pageScope, { config, store })
    registerCsrf(pageScope, { config })

    registerHomeRoutes(pageScope)
    registerLoginRoutes(pageScope, { config, accountService })
    registerSignupRoutes(pageScope, { config, accountService, sharingService })
    registerLogoutRoutes(pageScope)
    const openIdDeps = createOpenIdDeps(config)
    if (openIdDeps)
      await registerOpenIdLoginRoutes(pageScope, {
        ...openIdDeps,
        accountService,
        canSignUp: createSignupPolicy(config, sharingService)
      })
    await registerPasswordResetRoutes(pageScope, { config, accountService })
    await registerInvitationRoutes(pageScope, { sharingService })
    await registerGuestRoutes(pageScope, { itemService, sharingService, countWrite })
    registerLanguageRoute(pageScope)
    const watcher = createListWatcher(store, createBackgroundFailureLogger(app, 'failed to poll list versions'))
    registerLiveUpdateRoute(pageScope, { serverState, tokenService, watcher })
    registerApiDocsRoute(pageScope, { getOpenApiDocument: getOpenApiDocument, limit: config.apiLimit })
    registerServerInfoRoute(pageScope, { serverState, store })
    if (config.clusterPage) registerClusterRoute(pageScope, { config, serverState, store })
    await pageScope.register(async authenticatedScope => {
      requireLogin(authenticatedScope)
      registerWriteLimit(authenticatedScope, countWrite)
      registerLastListCookie(authenticatedScope)
      const legacyListJson = createLegacyListJson({ itemService, serverName: serverState.serverName })
      await registerListPageScopes(authenticatedScope, async listScope => {
        registerListPageRoutes(listScope, { itemService, shopService, legacyListJson })
        registerListActionRoutes(listScope, { itemService, historyService })
        registerLegacyNavigationRoutes(listScope, { itemService })
        registerPendingTicksRoute(listScope, { itemService })
        registerEditItemRoutes(listScope, { itemService, historyService, hasPictures: config.files !== undefined })
        await registerPictureRoutes(listScope, { itemService, pictureService, uploadLimiter: pictureUploadLimiter })
        registerListOptionsRoutes(listScope, { listService })
        registerSharingRoutes(listScope, { config, listService, sharingService })
        registerMoveItemsRoutes(listScope, { listService, itemService })
        registerPrintRoutes(listScope, { itemService })
        registerListExportRoute(listScope, { itemService })
        registerHistoryRoutes(listScope, { historyService, itemService, listService, pictureService })
        registerUsualItemsRoutes(listScope, { suggestionService, shopService, itemService })
      })
      await authenticatedScope.register(async listScope => {
        requireListAccess(listScope)
        registerLegacyRemoveRoute(listScope, { itemService, legacyListJson })
        registerListRestoreRoute(listScope, { listService })
        registerImportUndoRoute(listScope, { importService })
      })
      registerListOverviewRoutes(authenticatedScope, { listService, itemService })
      await registerImportRoutes(authenticatedScope, { importService, shopService, uploadLimiter: importUploadLimiter })
      registerAllListsExportRoute(authenticatedScope, { itemService, listService })
      registerPictureExportRoute(authenticatedScope, { pictureService })
      registerSuggestionRoutes(authenticatedScope, { suggestionService, shopService })
      registerShopRoutes(authenticatedScope, { shopService })
      registerAccountRoutes(authenticatedScope, {
        store,
        accountService,
        tokenService,
        hasPictures: config.files !== undefined,
        hasMail: config.mail !== undefined
      })
      if (openIdDeps) registerOpenIdAccountRoutes(authenticatedScope, { ...openIdDeps, accountService })
      registerTokenRoutes(authenticatedScope, { config, tokenService, accountService })
      registerSearchRoute(authenticatedScope, { searchService: createSearchService(store) })
      registerAccountDataRoutes(authenticatedScope, {
        store,
        accountService,
        accountDataService: createAccountDataService(store)
      })
    })
  })
  return app
}
