import compress from '@fastify/compress'
import cookie from '@fastify/cookie'
import Fastify, { type FastifyInstance, type FastifyServerOptions, LogController } from 'fastify'
import { accountDataRules } from './accounts/data/export.ts'
import { loginThrottle } from './accounts/login/throttle.ts'
import { createPasswords } from './accounts/passwords/hashing.ts'
import { accountRules } from './accounts/service.ts'
import { tokenRules } from './accounts/tokens/service.ts'
import type { Lifecycle } from './cluster/server-state.ts'
import type { Config } from './config/config.ts'
import { accountDataPages } from './features/account-data/pages.ts'
import { accountPage } from './features/accounts/account-page.ts'
import { loginPage } from './features/accounts/login-page.ts'
import { logoutPage } from './features/accounts/logout-page.ts'
import { signupPage } from './features/accounts/signup-page.ts'
import { apiPage } from './features/api-docs/pages.ts'
import { health } from './features/cluster/health.ts'
import { clusterPage } from './features/cluster/pages.ts'
import { serverPage, whoami } from './features/cluster/server-page.ts'
import { historyApi } from './features/history/api.ts'
import { historyPage } from './features/history/pages.ts'
import { indexPage } from './features/home/pages.ts'
import { transferApi } from './features/import-export/api.ts'
import { allListsFile, listFile } from './features/import-export/export-pages.ts'
import { importPage, importUndo } from './features/import-export/import-page.ts'
import { itemsApi } from './features/items/api.ts'
import { manyItemsApi } from './features/items/api-bulk.ts'
import { listActions } from './features/items/pages/actions.ts'
import { itemPage } from './features/items/pages/edit.ts'
import { guestPage } from './features/items/pages/guest.ts'
import { leavingList } from './features/items/pages/legacy-navigation.ts'
import { guideRemoval } from './features/items/pages/legacy-remove.ts'
import { listPage } from './features/items/pages/list.ts'
import { pendingTicks } from './features/items/pages/pending-ticks.ts'
import { listJson } from './features/items/presenters/list-json.ts'
import { listsApi } from './features/lists/api.ts'
import { listsPage } from './features/lists/lists-page.ts'
import { movePage } from './features/lists/move-page.ts'
import { listOptionsPage, listRestoring } from './features/lists/options-page.ts'
import { printPage } from './features/lists/print-page.ts'
import { liveStream } from './features/live/stream.ts'
import { openIdAccountPage } from './features/openid/account-page.ts'
import { openIdParts } from './features/openid/flow.ts'
import { openIdLogin } from './features/openid/login-pages.ts'
import { resetPages } from './features/password-reset/pages.ts'
import { picturesApi } from './features/pictures/api.ts'
import { picturesCopy, picturesPage } from './features/pictures/pages.ts'
import { searchPage } from './features/search/pages.ts'
import { sharingApi } from './features/sharing/api.ts'
import { invitationPage } from './features/sharing/invitation-page.ts'
import { sharingPage } from './features/sharing/pages.ts'
import { shopsApi } from './features/shops/api.ts'
import { shopsPage } from './features/shops/pages.ts'
import { suggestionsApi } from './features/suggestions/api.ts'
import { suggestionsPage } from './features/suggestions/pages.ts'
import { usualPage } from './features/suggestions/usual-page.ts'
import { accountApi } from './features/tokens/api.ts'
import { tokensPage } from './features/tokens/pages.ts'
import type { Files } from './files/files.ts'
import { answerProblem, api, isOfApi } from './http/api/plugin.ts'
import { lazySerializers } from './http/api/validation.ts'
import { csrf } from './http/auth/csrf.ts'
import { knownBrowsers } from './http/auth/device-cookie.ts'
import { listDoor, listPages, rememberLastList } from './http/auth/list-access.ts'
import { membersOnly } from './http/auth/require-login.ts'
import { session } from './http/auth/session.ts'
import { signupDoor } from './http/auth/signup-policy.ts'
import { logBackgroundFailure } from './http/logging/background-log.ts'
import { floodLog } from './http/logging/log-throttle.ts'
import { type Metrics, metrics } from './http/logging/metrics.ts'
import { forms, MAX_BODY_BYTES } from './http/request/body-parser.ts'
import { requestIdOf, requestScope } from './http/request/context.ts'
import { proxies } from './http/request/forwarded-headers.ts'
import { registerHistoryTurns } from './http/request/history-concurrency.ts'
import { languageChoice } from './http/request/language-choice.ts'
import { uploadRoom } from './http/request/uploads.ts'
import { createWriteCounter, registerWriteLimit } from './http/request/write-limit.ts'
import { assets, readAssetNames } from './http/response/assets.ts'
import { answerBarely, errorPages, failureLog } from './http/response/error-handler.ts'
import { signOfLife } from './http/response/interim-responses.ts'
import { flashes } from './http/response/respond.ts'
import { SECURITY_HEADERS } from './http/response/security-headers.ts'
import { answerSocketError } from './http/response/socket-errors.ts'
import { views } from './http/response/views.ts'
import { historyRules } from './lists/history/service.ts'
import { importRules } from './lists/import-export/service.ts'
import { MAX_FILE } from './lists/import-export/types.ts'
import { cartRules } from './lists/items/service.ts'
import { MAX_SENT_MB } from './lists/pictures/hashes.ts'
import { pictureRules } from './lists/pictures/service.ts'
import { searchRules } from './lists/search/service.ts'
import { listRules } from './lists/service.ts'
import { sharingRules } from './lists/sharing/service.ts'
import { shopRules } from './lists/shops/service.ts'
import { suggestionRules } from './lists/suggestions/service.ts'
import { listWatcher } from './lists/watcher.ts'
import type { Store } from './open-store.ts'
import { badRequest, databaseUnavailable } from './shared/errors.ts'

interface AppParts {
  config: Config
  lifecycle: Lifecycle
  store: Store
  files: Files
  metrics: Metrics
  logger: FastifyServerOptions['logger']
}

const MAX_HEADER_BYTES = 32 * 1024
const MEGABYTE = 1024 * 1024

/** The web application, ready to listen. */
export async function buildApp({
  config,
  lifecycle,
  store,
  files,
  metrics: counters,
  logger
}: AppParts): Promise<FastifyInstance> {
  const { headersMs, requestMs, readMs } = config.clientLimits
  const app: FastifyInstance = Fastify({
    logger: logger ?? false,
    logController: new LogController({ disableRequestLogging: true }), // one line a request, see context.ts
    trustProxy: config.trustProxy.length > 0 ? config.trustProxy : false,
    genReqId: requestIdOf(config.trustProxy),
    bodyLimit: MAX_BODY_BYTES,
    schemaController: lazySerializers,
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
    clientErrorHandler: (error, socket) => answerSocketError(error, socket, atSocket),
    // Whoever types an address, or puts one together from parts, does not know which of ours end with a slash.
    routerOptions: { ignoreTrailingSlash: true },
    // While closing, requests on open connections are still answered, not refused.
    return503OnClosing: false,
    // A URL that cannot be decoded reaches no hook.
    frameworkErrors(_error, request, reply) {
      reply.headers({ ...SECURITY_HEADERS, 'x-served-by': lifecycle.serverName, 'x-request-id': request.id })
      flood('400 at the URL', () => request.log.info({ status: 400 }, 'refused at the URL'))
      if (isOfApi(request.url)) answerProblem(badRequest(), request, reply)
      else answerBarely(badRequest(), request, reply)
    }
  })
  const flood = floodLog(app.log)
  const atSocket = { serverName: lifecycle.serverName, log: app.log, flood }
  app.decorate('flood', flood)
  app.addHook('onClose', async () => flood.flush())

  proxies(app, { config })
  // For programs: no session, no cookies, no pages.
  requestScope(app, { config, lifecycle, store, flood })
  registerHistoryTurns(app)
  signOfLife(app, { config, lifecycle })
  const noteFailure = failureLog(flood)
  app.setErrorHandler(async (raw, request, reply) => {
    const error = noteFailure(raw, request)
    return reply.status(error.statusCode).headers(error.headers).send({ error: error.code, requestId: request.id })
  })
  health(app, { lifecycle, store })
  whoami(app, { lifecycle, store })
  metrics(app, { config, metrics: counters, lifecycle, store })
  const assetNames = readAssetNames()
  await assets(app, assetNames)

  const passwords = createPasswords()
  const accounts = accountRules(store, passwords, loginThrottle(store), config)
  const suggestions = suggestionRules(store, error =>
    flood('not remembered', () => app.log.warn({ err: error }, 'what was bought could not be remembered'))
  )
  app.addHook('onClose', () => suggestions.settled())
  const shops = shopRules(store, error =>
    flood('not learned', () => app.log.warn({ err: error }, 'the way through a shop could not be learned'))
  )
  app.addHook('onClose', () => shops.settled())
  for (const listener of [suggestions.listen, shops.listen]) {
    store.changes.listen(listener, error =>
      flood('listener failed', () => app.log.error({ err: error }, 'a change was made, and not everybody was told'))
    )
  }
  const carts = cartRules(store)
  const lists = listRules(store)
  const importing = importRules(store, lists)
  const fileRoom = uploadRoom({ bytes: MAX_FILE, heldBytes: 6 * MAX_FILE, ofAccount: 2 })
  const sharing = sharingRules(store, config.sessionSecrets)
  const pictures = pictureRules(store, files)
  const room = uploadRoom({ bytes: MAX_SENT_MB * MEGABYTE, heldBytes: 3 * MAX_SENT_MB * MEGABYTE, ofAccount: 2 })
  const history = historyRules(store)
  const tokens = tokenRules(store, logBackgroundFailure(app, 'the use of a token was not noted'))
  const countWrite = await createWriteCounter(app, config.writeLimit)

  const describeApi = await api(app, {
    config,
    lifecycle,
    tokens,
    flood,
    countWrite,
    routes(programs) {
      accountApi(programs)
      itemsApi(programs, { carts, history })
      manyItemsApi(programs, { carts, history })
      picturesApi(programs, { carts, pictures, history, room })
      listsApi(programs, { lists })
      transferApi(programs, { carts, lists, importing, shops, room: fileRoom })
      sharingApi(programs, { config, lists, sharing })
      shopsApi(programs, { carts, shops })
      historyApi(programs, { history, carts })
      suggestionsApi(programs, { suggestions })
    }
  })

  // For people.
  await app.register(async site => {
    // No compressed requests: no browser sends a form so, and a bomb could be one.
    await site.register(compress, { threshold: 1024, encodings: ['br', 'gzip'], globalDecompression: false })
    // Sets our cookies and reads the session's. Our own code reads the others, because it needs every value of a repeated name.
    await site.register(cookie)
    forms(site)
    flashes(site, { config })
    knownBrowsers(site, { config })
    await views(site, { config, lifecycle, assetNames })
    errorPages(site, { flood })
    // Comes before the session is read: on a schema that this release does not know, even that row may be misread.
    site.addHook('onRequest', (request, _reply, done) => {
      if (!lifecycle.isSchemaFit) {
        request.outage = databaseUnavailable(new Error('this release cannot serve on the schema'))
      }
      done()
    })
    await session(site, { config, store })
    csrf(site, { config })

    indexPage(site)
    loginPage(site, { config, accounts })
    signupPage(site, { config, accounts, sharing })
    logoutPage(site)
    const openId = openIdParts(config)
    if (openId) await openIdLogin(site, { ...openId, accounts, maySignUp: signupDoor(config, sharing) })
    await resetPages(site, { config, accounts })
    await invitationPage(site, { sharing })
    await guestPage(site, { carts, sharing, countWrite })
    languageChoice(site)
    const watcher = listWatcher(store, logBackgroundFailure(app, 'lists were not looked at'))
    liveStream(site, { lifecycle, tokens, watcher })
    apiPage(site, { describe: describeApi, limit: config.apiLimit })
    serverPage(site, { lifecycle, store })
    if (config.clusterPage) clusterPage(site, { config, lifecycle, store })
    await site.register(async members => {
      membersOnly(members)
      registerWriteLimit(members, countWrite)
      rememberLastList(members)
      const json = listJson({ carts, serverName: lifecycle.serverName })
      await listPages(members, async pages => {
        listPage(pages, { carts, shops, json })
        listActions(pages, { carts, history })
        leavingList(pages, { carts })
        pendingTicks(pages, { carts })
        itemPage(pages, { carts, history, hasPictures: config.files !== undefined })
        await picturesPage(pages, { carts, pictures, room })
        listOptionsPage(pages, { lists })
        sharingPage(pages, { config, lists, sharing })
        movePage(pages, { lists, carts })
        printPage(pages, { carts })
        listFile(pages, { carts })
        historyPage(pages, { history, carts, lists, pictures })
        usualPage(pages, { suggestions, shops, carts })
      })
      await members.register(async pages => {
        listDoor(pages)
        guideRemoval(pages, { carts, json })
        listRestoring(pages, { lists })
        importUndo(pages, { importing })
      })
      listsPage(members, { lists, carts })
      await importPage(members, { importing, shops, room: fileRoom })
      allListsFile(members, { carts, lists })
      picturesCopy(members, { pictures })
      suggestionsPage(members, { suggestions, shops })
      shopsPage(members, { shops })
      accountPage(members, {
        ...{ store, accounts, tokens },
        hasPictures: config.files !== undefined,
        hasMail: config.mail !== undefined
      })
      if (openId) openIdAccountPage(members, { ...openId, accounts })
      tokensPage(members, { config, tokens, accounts })
      searchPage(members, { search: searchRules(store) })
      accountDataPages(members, { store, accounts, data: accountDataRules(store) })
    })
  })
  return app
}
