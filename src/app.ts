import { constants as zlibConstants } from 'node:zlib'
import compress from '@fastify/compress'
import cookie from '@fastify/cookie'
import Fastify, { type FastifyInstance, type FastifyServerOptions, LogController } from 'fastify'
import { registerCalDav } from './features/caldav/plugin.ts'
import { isApiUrl, registerApi, sendProblem } from './http/api/plugin.ts'
import { lazySerializerController } from './http/api/validation.ts'
import { registerCsrf } from './http/auth/csrf.ts'
import { registerDeviceCookie } from './http/auth/device-cookie.ts'
import { requireLogin } from './http/auth/require-login.ts'
import { registerSessions } from './http/auth/session.ts'
import { createLogThrottle } from './http/logging/log-throttle.ts'
import { registerMetrics } from './http/logging/metrics.ts'
import { registerRequestLog } from './http/logging/request-log.ts'
import { registerAccountRateLimits } from './http/request/account-limits.ts'
import { MAX_REQUEST_BODY_BYTES, registerBodyParsers } from './http/request/body-parser.ts'
import { createRequestIdGenerator, registerRequestContext } from './http/request/context.ts'
import { registerForwardedHeaders } from './http/request/forwarded-headers.ts'
import { registerHistoryReadLimit } from './http/request/history-concurrency.ts'
import { registerHttpsInference } from './http/request/https.ts'
import { registerLexiconLoading } from './http/request/lexicon-loading.ts'
import { closeUnusedConnectionsOnShutdown } from './http/request/unused-connections.ts'
import { readAssetManifest, registerStaticAssets } from './http/response/assets.ts'
import { createRequestErrorLogger, registerErrorPages, sendPlainError } from './http/response/error-handler.ts'
import { registerFlashMessages } from './http/response/flash.ts'
import { registerInterimResponses } from './http/response/interim-responses.ts'
import { SECURITY_HEADERS } from './http/response/security-headers.ts'
import { handleClientSocketError } from './http/response/socket-errors.ts'
import { registerViews, type ViewOptions } from './http/response/views.ts'
import {
  registerApiRoutes,
  registerAuthenticatedPageRoutes,
  registerInfrastructureRoutes,
  registerPublicPageRoutes
} from './routes.ts'
import { createServices, type ServiceDeps, type Services } from './services.ts'
import { badRequestError, databaseUnavailableError } from './shared/errors.ts'

interface AppDeps extends ServiceDeps {
  logger: FastifyServerOptions['logger']
  /** Otherwise each template is compiled on first use. */
  compilesViewsAtStart?: boolean
}

const MAX_HEADER_BYTES = 32 * 1024

/** Builds the Fastify application with all its plugins and routes. It does not listen yet. */
export async function buildApp(deps: AppDeps): Promise<FastifyInstance> {
  const app = createFastify(deps)
  const assetNames = readAssetManifest()
  registerRequestPlugins(app, deps)
  const services = await createServices(app, deps)

  // Health, metrics, assets, the API and CalDAV are registered outside the session scope: no session, cookies or pages.
  registerInfrastructureRoutes(app, services)
  registerMetrics(app, deps)
  await registerStaticAssets(app, assetNames)
  const getOpenApiDocument = await registerApi(app, {
    ...services,
    registerRoutes: apiScope => registerApiRoutes(apiScope, services)
  })
  if (deps.config.calDav) await registerCalDav(app, services)

  await app.register(async pageScope => {
    await registerPagePlugins(pageScope, services, { assetNames, compilesAtStart: deps.compilesViewsAtStart ?? false })
    await registerPublicPageRoutes(pageScope, { ...services, getOpenApiDocument })
    await pageScope.register(async authenticatedScope => {
      requireLogin(authenticatedScope)
      registerAccountRateLimits(authenticatedScope, services.rateLimits)
      await registerAuthenticatedPageRoutes(authenticatedScope, services)
    })
  })
  return app
}

function createFastify({ config, serverState, logger }: AppDeps): FastifyInstance {
  const { headersMs, requestMs, readMs } = config.clientLimits
  const app: FastifyInstance = Fastify({
    logger: logger ?? false,
    logController: new LogController({ disableRequestLogging: true }), // request-log.ts logs one line per request
    trustProxy: config.trustProxy.length > 0 ? config.trustProxy : false,
    genReqId: createRequestIdGenerator(config.trustProxy),
    bodyLimit: MAX_REQUEST_BODY_BYTES,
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
    clientErrorHandler: (error, socket) => handleClientSocketError(error, socket, socketErrorDeps),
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
  closeUnusedConnectionsOnShutdown(app)
  return app
}

/** Registers the hooks that every request passes through, in order. */
function registerRequestPlugins(app: FastifyInstance, { config, serverState, store }: AppDeps): void {
  const { logThrottled } = app
  registerForwardedHeaders(app, { config })
  registerHttpsInference(app, { config })
  registerRequestContext(app, { config, serverState, store })
  registerRequestLog(app, { config, logThrottled })
  registerHistoryReadLimit(app)
  registerInterimResponses(app, { config, serverState })
  registerLexiconLoading(app)
  const logFailure = createRequestErrorLogger(logThrottled)
  app.setErrorHandler(async (thrown, request, reply) => {
    const error = logFailure(thrown, request)
    return reply.status(error.statusCode).headers(error.headers).send({ error: error.code, requestId: request.id })
  })
}

/** Registers what HTML pages need, in order: cookies, forms, templates, sessions and CSRF protection. */
async function registerPagePlugins(
  pageScope: FastifyInstance,
  { config, serverState, store, logThrottled }: Services,
  viewOptions: ViewOptions
): Promise<void> {
  await pageScope.register(compress, {
    threshold: 1024,
    encodings: ['br', 'gzip'],
    // A page that embeds the styles is almost a tenth smaller than with the default of 4. Higher values gain little more.
    brotliOptions: { params: { [zlibConstants.BROTLI_PARAM_QUALITY]: 5 } },
    // Browsers do not compress requests, and it would allow decompression bombs.
    globalDecompression: false
  })
  // Sets our cookies and reads the session's. Our own code reads the others, because it needs every value of a repeated name.
  await pageScope.register(cookie)
  registerBodyParsers(pageScope)
  registerFlashMessages(pageScope, { config })
  registerDeviceCookie(pageScope, { config })
  await registerViews(pageScope, { config, serverState, ...viewOptions })
  registerErrorPages(pageScope, { logThrottled })
  // Runs before the session is loaded: on an incompatible schema even the session row may be misread.
  pageScope.addHook('onRequest', (request, _reply, done) => {
    const { schemaProblem } = serverState
    if (schemaProblem) request.outage = databaseUnavailableError(new Error(schemaProblem))
    done()
  })
  await registerSessions(pageScope, { config, store })
  registerCsrf(pageScope, { config })
}
