import { readdirSync } from 'node:fs'
import view from '@fastify/view'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import nunjucks from 'nunjucks'
import type { ServerState } from '../../cluster/server-state.ts'
import type { Config } from '../../config/config.ts'
import { type TranslateFunction, translateMessage } from '../../i18n/index.ts'
import { getDefaultMoneyLocale } from '../../i18n/languages.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { resolveFromPackageRoot } from '../../shared/release.ts'
import { getInputLanguage, getRequestLanguage, getRequestMoneyLocale } from '../request/language.ts'
import { findFormPagePath, toSafeLocalPath } from '../request/local-path.ts'
import type { AssetManifest } from './assets.ts'
import { consumeFlashMessage, type FlashMessage, getFlashButtons, translateFlashButton } from './flash.ts'
import { patchNunjucks } from './nunjucks-patch.ts'
import { getPageLanguageVariables } from './page-language.ts'
import { createStylesheetChooser } from './stylesheet.ts'

declare module 'fastify' {
  interface FastifyReply {
    /**
     * Renders a template from views/ with `data` and the variables that every page needs. The handler must return the
     * result.
     */
    page(name: PageName, data?: Record<string, unknown>): Promise<string>
  }
}

type PageName =
  | 'account/account'
  | 'account/delete'
  | 'account/disconnect-app'
  | 'account/openid'
  | 'account/app-credentials'
  | 'account/connect-app'
  | 'account/token'
  | 'account/tokens'
  | 'auth/forgot-password'
  | 'auth/login'
  | 'auth/logout'
  | 'auth/openid-email'
  | 'auth/openid-join'
  | 'auth/reset'
  | 'auth/signup'
  | 'errors/error'
  | 'errors/offline'
  | 'errors/resend'
  | 'items/guest'
  | 'items/item'
  | 'items/list'
  | 'items/new-item'
  | 'items/pending'
  | 'items/restore'
  | 'items/pictures'
  | 'items/search'
  | 'items/suggestions'
  | 'lists/aisles'
  | 'lists/history'
  | 'lists/purchases'
  | 'lists/import'
  | 'lists/list-options'
  | 'lists/lists'
  | 'lists/move'
  | 'lists/print'
  | 'lists/snapshot'
  | 'lists/text'
  | 'push/list'
  | 'recipes/edit'
  | 'recipes/index'
  | 'recipes/preview'
  | 'sharing/hand-over'
  | 'sharing/invitation'
  | 'sharing/invitation-closed'
  | 'sharing/invited'
  | 'sharing/sharing'
  | 'site/api'
  | 'site/cluster'
  | 'site/index'
  | 'site/server'

export const NUNJUCKS_OPTIONS = { autoescape: true, throwOnUndefined: true, trimBlocks: true, lstripBlocks: true }

export const VIEWS_FOLDER = resolveFromPackageRoot('views')

/** Returns the path of every template below views/, with forward slashes, as templates refer to each other. */
export const listViewTemplatePaths = (): string[] =>
  readdirSync(VIEWS_FOLDER, { recursive: true, encoding: 'utf8' })
    .filter(path => path.endsWith('.njk'))
    .map(path => path.replaceAll('\\', '/'))

export interface ViewOptions {
  assetNames: AssetManifest
  compilesAtStart: boolean
}

export async function registerViews(
  app: FastifyInstance,
  { config, serverState, assetNames, compilesAtStart }: ViewOptions & { config: Config; serverState: ServerState }
): Promise<void> {
  patchNunjucks()
  await app.register(view, {
    engine: { nunjucks },
    templates: VIEWS_FOLDER,
    viewExt: 'njk',
    options: {
      ...NUNJUCKS_OPTIONS,
      onConfigure(env: nunjucks.Environment) {
        env.addGlobal('asset', (name: string) => {
          const hashed = assetNames.get(name)
          if (hashed === undefined) throw new Error(`no such asset: ${name}`)
          return `/static/${hashed}`
        })
        env.addGlobal('hasPush', config.push)
        // Load all templates now, because the release directory's storage may hang later.
        for (const file of listViewTemplatePaths()) env.getTemplate(file, compilesAtStart)
      }
    }
  })

  // The login starts on the host that the provider redirects back to, because its cookie is stored for that host.
  const openId = config.openId ? { name: config.openId.name, url: `${config.openId.siteUrl}/login/openid` } : null

  const chooseStylesheet = createStylesheetChooser(assetNames)

  app.decorateReply('page', async function page(this: FastifyReply, name, data = {}) {
    const { request } = this
    const lang = getRequestLanguage(request)
    const { t, time, tWithTime, scriptTexts, locale, languageAttributes, languageName, languageButtons } =
      getPageLanguageVariables(lang)
    const moneyLocale = getRequestMoneyLocale(request)
    const flash = request.routeOptions.config.ignoresSession ? undefined : consumeFlashMessage(request, this)
    const account = request.account
    // A text in the add field may come with a recipe's controls.
    const { inlineCss, headers } = chooseStylesheet(request, name === 'items/list' && !data.entry)
    this.header('cache-control', 'no-store').headers(headers)
    return this.viewAsync(name, {
      lang,
      inputLanguage: getInputLanguage(request),
      inlineCss,
      t,
      time,
      tWithTime,
      scriptTexts,
      locale,
      languageAttributes,
      languageName,
      languageButtons,
      regionalMoneyLocale: moneyLocale === getDefaultMoneyLocale(lang) ? '' : moneyLocale,
      path: getPagePath(request),
      csrfToken: this.formToken(),
      account: account ? { id: account.id, name: account.name, email: account.email } : null,
      isSharedComputer: request.isSharedComputer,
      isSessionRevoked: request.isSessionRevoked,
      server: serverState.serverName,
      serverLine: config.serverLine,
      clusterPage: config.clusterPage,
      signupOpen: config.signup === 'open',
      openId,
      databaseNode: request.db.node ?? null,
      flash: flash ? toFlashView(flash, t) : null,
      ...data
    })
  })
}

/** Translates a flash message and its buttons for the template. The undo button comes last. */
function toFlashView(flash: FlashMessage, t: TranslateFunction) {
  const { kind, undo } = flash
  const actions = [
    ...getFlashButtons(flash).map(action => ({ ...translateFlashButton(t, action), isUndo: false })),
    ...(undo ? [{ text: t('undo.button'), path: undo.path, name: 'version', value: undo.version, isUndo: true }] : [])
  ]
  return {
    kind,
    text: translateMessage(t, flash),
    actions,
    shown: flash.shown,
    payment: flash.payment,
    undoFields: undo?.fields ?? {},
    operation: generateRandomId()
  }
}

/** Returns a path at which the current page can be requested again with GET. For a POST, that is its form's page. */
function getPagePath(request: FastifyRequest): string {
  const { method, url, server, routeOptions } = request
  // A URL that equals the route's own path is safe. Any other must be validated.
  if (method === 'GET') return url === routeOptions.url ? url : (toSafeLocalPath(url) ?? '/')
  const page = findFormPagePath(request)
  if (page !== undefined) return page
  const path = url.split('?', 1)[0] ?? '/'
  return server.findRoute({ method: 'GET', url: path }) ? (toSafeLocalPath(path) ?? '/') : '/'
}
