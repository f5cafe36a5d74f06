import { countUse } from '../accounts/usage-limit.ts'
import type { Config } from '../config/config.ts'
import type { OutboundClient } from '../outbound/client.ts'
import { checkDestination } from '../outbound/destinations.ts'
import { generateRandomId } from '../shared/crypto.ts'
import { serverBusyError } from '../shared/errors.ts'
import { createFairQueue, createOnePerKeyQueue, createPerKeyQueue } from '../shared/fair-queue.ts'
import type { DbSession } from '../store/db-session.ts'
import { lockAccountRow } from '../store/lock-account.ts'
import { type FetchRejection, fetchPage, toFetchRejection } from './fetch-page.ts'
import type { ParseRecipeResult } from './recipe.ts'
import { PARSE_GRACE_MS, parseInWorker } from './worker-client.ts'

/** How many reads may be in progress on this server. Each holds a page in memory. */
export const MAX_READS = 12
export const MAX_READS_PER_ACCOUNT = 3
/** How many pages may be parsed at once, each for a different account. */
const MAX_PARSERS = 3

/** A recipe, or a reason in `ERROR_MAP`. */
type ReadRecipeResult = ParseRecipeResult | FetchRejection | { status: 'tooManyRecipes'; retryAfterSeconds: number }

export type RecipeService = ReturnType<typeof createRecipeService>

export function createRecipeService(
  client: OutboundClient,
  { outboundAllow, recipeLimit }: Pick<Config, 'outboundAllow' | 'recipeLimit'>
) {
  const accountQueue = createPerKeyQueue(MAX_READS_PER_ACCOUNT)
  const serverQueue = createFairQueue(MAX_READS)
  const parserQueue = createOnePerKeyQueue(MAX_PARSERS)

  function countRead(db: DbSession, accountId: number) {
    const id = generateRandomId()
    return db.withRetry(() =>
      db.transaction(async tx => {
        await lockAccountRow(tx, accountId)
        return countUse(tx, { subject: ['recipe', accountId], max: recipeLimit }, id)
      })
    )
  }

  return {
    /**
     * Reads the recipe at a URL. It ends at the deadline of `db`, for which load balancers are told to wait, and then
     * restarts that deadline. It holds no database connection while it waits for the site.
     * @param acceptLanguage the user's header, for sites that choose a language by it
     * @throws AppError busy; the reason of `signal` once that is aborted
     */
    async read(
      db: DbSession,
      accountId: number,
      url: string,
      signal?: AbortSignal,
      acceptLanguage?: string
    ): Promise<ReadRecipeResult> {
      // A URL that is rejected without a request does not count towards the limit.
      try {
        checkDestination(url, { allowed: outboundAllow })
      } catch (error) {
        return toFetchRejection(error)
      }
      const key = String(accountId)
      const { deadline } = db
      const getLimits = () => ({ timeoutMs: deadline - performance.now(), signal })

      async function countAndRead(): Promise<ReadRecipeResult> {
        signal?.throwIfAborted()
        if (getLimits().timeoutMs <= 0) throw serverBusyError()
        const use = await countRead(db, accountId)
        if (use.status === 'rateLimited') return { status: 'tooManyRecipes', retryAfterSeconds: use.retryAfterSeconds }
        const fetched = await fetchPage(client, url, { ...getLimits(), acceptLanguage })
        if (fetched.status !== 'done') return fetched
        return parserQueue(key, () => parseInWorker(fetched.page, getLimits()))
      }

      // The time spent in the queues is not limited by the deadline.
      let timer: NodeJS.Timeout | undefined
      const timeout = new Promise<FetchRejection>(resolve => {
        timer = setTimeout(resolve, getLimits().timeoutMs + PARSE_GRACE_MS, { status: 'siteTimeout' })
      })
      try {
        return await Promise.race([accountQueue(key, () => serverQueue(key, countAndRead)), timeout])
      } finally {
        clearTimeout(timer)
        db.resetDeadline()
      }
    }
  }
}
