import type { FastifyInstance } from 'fastify'
import { requireExistingList } from '../../../http/auth/list-access.ts'
import { rejectAction } from '../../../http/response/form-actions.ts'
import { openRecipeLink, type RecipeLinkDeps } from './open-link.ts'

/** Registers the JSON route by which scripts open a link. It neither adds items nor keeps the recipe. */
export function registerRecipeLinkRoute(scope: FastifyInstance, deps: RecipeLinkDeps): void {
  scope.post('/receita', { compress: false }, async (request, reply) => {
    await requireExistingList(request)
    const result = await openRecipeLink(reply, deps)
    if (result.status !== 'done') return rejectAction(reply, result.status, { redirectTo: `${request.list.base}/` })
    const { recipe, otherText } = result
    // The script of release 1.4 takes a `text` that is not empty as the sign of success.
    return { recipe, otherText, text: '-' }
  })
}
