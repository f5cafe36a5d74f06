import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Config } from '../../../config/config.ts'
import { checkListAccess } from '../../../http/auth/list-access.ts'
import type { FlashMessage } from '../../../http/response/flash.ts'
import { sendRedirect } from '../../../http/response/respond.ts'
import { hasRole } from '../../../lists/access.ts'
import { listBasePath } from '../../../lists/ids.ts'
import type { LastListService } from '../../../lists/last-used/service.ts'
import { type RawFormValues, rawValue } from '../../../shared/form-schema.ts'
import {
  buildListUrlWithText,
  findRecipeLink,
  getSharedText,
  isSharedLink,
  SHARE_TARGET_PATH
} from '../../../shared/share-target.ts'

/**
 * The maximum length of the query that carries the text. A proxy may reject a response whose headers pass 4 KB, and a
 * login returns only to a URL of up to 4000 characters.
 */
const MAX_QUERY_LENGTH = 3800

/**
 * Registers the page to which the installed app sends shared text. It opens the text in the add field of a list, and adds
 * nothing. It handles the login itself, because a text that is too long has to be reported before that.
 */
export function registerShareTargetRoute(
  scope: FastifyInstance,
  { config, lastListService }: { config: Config; lastListService: LastListService }
): void {
  /** Returns the URL of the list that the account used last, or of its first list if it may only read that one. */
  const getWritableListUrl = async (request: FastifyRequest, accountId: number): Promise<string> => {
    const id = (await lastListService.getListToOpen(request.db, accountId)) ?? 'first'
    const { role } = await checkListAccess(request, id)
    return `${listBasePath(hasRole(role, 'writer') ? id : 'first')}/`
  }

  const chooseMessage = (text: string): FlashMessage['key'] => {
    if (config.recipeLinks) return findRecipeLink(text) ? 'received.recipe' : 'received.confirm'
    return isSharedLink(text) ? 'received.link' : 'received.confirm'
  }

  scope.get<{ Querystring: RawFormValues }>(SHARE_TARGET_PATH, async (request, reply) => {
    const redirect = (redirectTo: string, flash?: FlashMessage) =>
      sendRedirect(reply.header('cache-control', 'no-store'), { redirectTo, ...(flash && { flash }) })
    const shared = getSharedText(name => rawValue(request.query, name))
    // A site's own share button sends one line about the page, and the link apart from it.
    const withUrl = `${shared} ${rawValue(request.query, 'url')}`.trim()
    const lacksLink = !/[\r\n]/.test(shared) && !findRecipeLink(shared) && findRecipeLink(withUrl)
    const text = config.recipeLinks && lacksLink ? withUrl : shared
    const query = String(new URLSearchParams({ text }))
    if (text === '') return redirect('/listas/ultima', { kind: 'info', key: 'received.empty' })
    if (query.length > MAX_QUERY_LENGTH) return redirect('/listas/ultima', { kind: 'error', key: 'received.tooLong' })
    if (!request.account) return redirect(`/login?next=${encodeURIComponent(`${SHARE_TARGET_PATH}?${query}`)}`)
    return redirect(buildListUrlWithText(await getWritableListUrl(request, request.account.id), text), {
      kind: 'info',
      key: chooseMessage(text)
    })
  })
}
