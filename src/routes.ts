import type { FastifyInstance } from 'fastify'
import { registerAccountExportDeleteRoutes } from './features/account-data/pages.ts'
import { registerAccountSettingsRoutes } from './features/accounts/account-page.ts'
import { registerLoginRoutes } from './features/accounts/login-page.ts'
import { registerLogoutRoutes } from './features/accounts/logout-page.ts'
import { registerSignupRoutes } from './features/accounts/signup-page.ts'
import { registerAisleApiRoutes } from './features/aisles/api.ts'
import { registerAisleRoutes } from './features/aisles/pages.ts'
import { registerShopOrderForms } from './features/aisles/shop-order-routes.ts'
import { registerApiDocsRoute } from './features/api-docs/pages.ts'
import { registerHealthRoutes } from './features/cluster/health.ts'
import { registerClusterDemoPage } from './features/cluster/pages.ts'
import { registerPeerAddress } from './features/cluster/peer-address.ts'
import { registerServerInfoPage, registerWhoamiRoute } from './features/cluster/server-page.ts'
import { registerHistoryApiRoutes } from './features/history/api.ts'
import { registerHistoryRoutes } from './features/history/pages.ts'
import { registerPurchaseRoutes } from './features/history/purchases.ts'
import { registerTripApiRoutes } from './features/history/trips-api.ts'
import { registerHomeRoutes } from './features/home/pages.ts'
import { registerImportExportApiRoutes } from './features/import-export/api.ts'
import { registerAllListsExportRoute, registerListExportRoute } from './features/import-export/export-pages.ts'
import { registerImportRoutes, registerImportUndoRoute } from './features/import-export/import-page.ts'
import { registerLegacyRemoveItemRoute, registerListActionRoutes } from './features/items/actions/routes.ts'
import { registerItemApiRoutes } from './features/items/api.ts'
import { registerBulkItemApiRoutes } from './features/items/api-bulk.ts'
import { registerEditItemRoutes } from './features/items/pages/edit.ts'
import { registerGuestLinkRoutes } from './features/items/pages/guest.ts'
import { registerListPageRoutes } from './features/items/pages/list.ts'
import { registerPreLoginTicksPage } from './features/items/pages/pending-ticks.ts'
import { registerShareTargetRoute } from './features/items/pages/share-target.ts'
import { registerListApiRoutes } from './features/lists/api.ts'
import { registerListOverviewRoutes } from './features/lists/lists-page.ts'
import { registerMoveItemsRoutes } from './features/lists/move-page.ts'
import { registerListOptionsRoutes, registerListRestoreRoute } from './features/lists/options-page.ts'
import { registerPrintRoutes } from './features/lists/print-page.ts'
import { registerHintRoute } from './features/live/hints.ts'
import { registerEventStreamRoutes } from './features/live/stream.ts'
import { registerOpenIdSettingsRoutes } from './features/openid/account-page.ts'
import { registerOpenIdLoginRoutes } from './features/openid/login-pages.ts'
import { registerPasswordResetRoutes } from './features/password-reset/pages.ts'
import { registerPictureApiRoutes } from './features/pictures/api.ts'
import { registerPictureExportRoute, registerPictureRoutes } from './features/pictures/pages.ts'
import { registerPushApiRoutes } from './features/push/api.ts'
import { registerPushDeviceRoutes } from './features/push/device-routes.ts'
import { registerListNotificationRoutes } from './features/push/list-pages.ts'
import { registerKeptRecipeApiRoutes } from './features/recipes/api.ts'
import { registerRecipePageRoutes } from './features/recipes/pages.ts'
import { registerRecipeReadApiRoute } from './features/recipes/read-api.ts'
import { registerSearchRoute } from './features/search/pages.ts'
import { registerSharingApiRoutes } from './features/sharing/api.ts'
import {
  registerDirectInvitationReplyRoutes,
  registerDirectInviteRoutes
} from './features/sharing/direct-invitation-pages.ts'
import { registerInvitationRoutes } from './features/sharing/invitation-page.ts'
import { registerSharingRoutes } from './features/sharing/pages.ts'
import { registerShopApiRoutes } from './features/shops/api.ts'
import { registerSuggestionApiRoutes } from './features/suggestions/api.ts'
import { registerListSuggestionRoute } from './features/suggestions/pages.ts'
import { registerUsualItemsRoutes } from './features/suggestions/usual-page.ts'
import { registerCurrentAccountApiRoute } from './features/tokens/api.ts'
import { registerConnectAppPage } from './features/tokens/connect-app-page.ts'
import { registerApiTokenPages } from './features/tokens/pages.ts'
import { registerListPageScopes, requireListAccess } from './http/auth/list-access.ts'
import { registerSetLanguageRoute } from './http/request/language-choice.ts'
import type { Services } from './services.ts'

/** Registers the routes for balancers, peers and monitoring, which need no session. */
export function registerInfrastructureRoutes(scope: FastifyInstance, services: Services): void {
  registerHealthRoutes(scope, services)
  registerPeerAddress(scope, services)
  registerWhoamiRoute(scope, services)
  registerHintRoute(scope, services)
}

/** Registers the routes below `/api/v1`. The scope requires a bearer token. */
export function registerApiRoutes(scope: FastifyInstance, services: Services): void {
  registerCurrentAccountApiRoute(scope)
  registerItemApiRoutes(scope, services)
  registerBulkItemApiRoutes(scope, services)
  registerPictureApiRoutes(scope, services)
  registerListApiRoutes(scope, services)
  registerImportExportApiRoutes(scope, services)
  registerSharingApiRoutes(scope, services)
  if (services.config.push) registerPushApiRoutes(scope, services)
  registerAisleApiRoutes(scope, services)
  registerShopApiRoutes(scope, services)
  registerHistoryApiRoutes(scope, services)
  registerTripApiRoutes(scope, services)
  registerSuggestionApiRoutes(scope, services)
  registerKeptRecipeApiRoutes(scope, services)
  if (services.config.recipeLinks) registerRecipeReadApiRoute(scope, services)
}

/** Registers the pages that need no login. The scope has sessions and checks CSRF tokens. */
export async function registerPublicPageRoutes(
  scope: FastifyInstance,
  services: Services & { getOpenApiDocument: () => object }
): Promise<void> {
  registerHomeRoutes(scope, services)
  registerLoginRoutes(scope, services)
  registerSignupRoutes(scope, services)
  registerLogoutRoutes(scope)
  await registerOpenIdLoginRoutes(scope, services)
  await registerPasswordResetRoutes(scope, services)
  await registerInvitationRoutes(scope, services)
  await registerGuestLinkRoutes(scope, services)
  registerShareTargetRoute(scope, services)
  registerSetLanguageRoute(scope)
  await registerEventStreamRoutes(scope, services)
  registerApiDocsRoute(scope, services)
  registerServerInfoPage(scope, services)
  if (services.config.clusterPage) registerClusterDemoPage(scope, services)
}

/** Registers the pages of a signed-in user. The scope requires a login. */
export async function registerAuthenticatedPageRoutes(scope: FastifyInstance, services: Services): Promise<void> {
  await registerListPageScopes(scope, listScope => registerListRoutes(listScope, services))
  // These routes also act on one list, but have paths of their own.
  await scope.register(async listScope => {
    requireListAccess(listScope)
    registerLegacyRemoveItemRoute(listScope, services)
    registerListRestoreRoute(listScope, services)
    registerImportUndoRoute(listScope, services)
  })
  registerListOverviewRoutes(scope, services)
  registerDirectInvitationReplyRoutes(scope, services)
  await registerImportRoutes(scope, services)
  registerAllListsExportRoute(scope, services)
  registerPictureExportRoute(scope, services)
  registerAccountSettingsRoutes(scope, services)
  registerOpenIdSettingsRoutes(scope, services)
  registerApiTokenPages(scope, services)
  if (services.config.calDav) registerConnectAppPage(scope, services)
  if (services.config.push) registerPushDeviceRoutes(scope, services)
  registerSearchRoute(scope, services)
  registerAccountExportDeleteRoutes(scope, services)
}

/** Registers the pages of one list. Called for `/carrinho` and for `/listas/:list`, in a scope that checks access. */
async function registerListRoutes(scope: FastifyInstance, services: Services): Promise<void> {
  registerListPageRoutes(scope, services)
  registerListActionRoutes(scope, services)
  registerPreLoginTicksPage(scope, services)
  registerEditItemRoutes(scope, services)
  await registerPictureRoutes(scope, services)
  registerListOptionsRoutes(scope, services)
  registerAisleRoutes(scope, services)
  registerShopOrderForms(scope, services)
  registerRecipePageRoutes(scope, services)
  registerSharingRoutes(scope, services)
  registerDirectInviteRoutes(scope, services)
  if (services.config.push) registerListNotificationRoutes(scope, services)
  registerMoveItemsRoutes(scope, services)
  registerPrintRoutes(scope, services)
  registerListExportRoute(scope, services)
  registerHistoryRoutes(scope, services)
  registerPurchaseRoutes(scope, services)
  registerUsualItemsRoutes(scope, services)
  registerListSuggestionRoute(scope, services)
}
