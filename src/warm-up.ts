// Work that a server otherwise does during its first requests, which then delays all others for most of a second.

import type { Config } from './config/config.ts'
import { getServerHeartbeatTimeoutMs } from './config/heartbeat-intervals.ts'
import { parsePastedText } from './formats/parsers/pasted-text.ts'
import { getTranslatorForLanguage } from './i18n/index.ts'
import { getDefaultMoneyLocale, PARSER_LANGUAGES } from './i18n/languages.ts'
import { estimateCommonness } from './lists/suggestions/common-products.ts'
import { completeProductName } from './model/aisles/completions.ts'
import { guessAisle } from './model/aisles/guess.ts'
import { formatMoney } from './model/prices/currency.ts'
import type { Store } from './open-store.ts'

const QUERY_TIMEOUT_MS = 1000
/** V8 compiles a regular expression separately for Latin-1 text and for other text, such as that with a euro sign. */
const SAMPLE_LINES = ['leite', '2 kg batatas @Mercado', 'pão 1,20 €', '3 iogurtes (naturais) 0,35 €']

/** Whether other servers take the requests while this one starts. Otherwise, warming up would only prolong an outage. */
export async function areOtherServersServing(store: Store, config: Config): Promise<boolean> {
  if (config.trustProxy.length === 0) return false
  const since = Date.now() - getServerHeartbeatTimeoutMs(store.dialect.engine)
  const db = store.createJobSession('warm-up', QUERY_TIMEOUT_MS)
  const servers = await store.servers.findSeenSince(db, since).catch(() => [])
  return servers.some(({ name }) => name !== config.serverName)
}

/** Builds the indexes and compiles the code that showing a list and adding an item need. */
export function warmUp(): void {
  for (const language of PARSER_LANGUAGES) {
    for (const line of SAMPLE_LINES) {
      parsePastedText(line)
      guessAisle(line, language)
      estimateCommonness(line, language)
    }
    completeProductName('pa', language, 1, [])
    formatMoney(100, { currency: 'EUR', moneyLocale: getDefaultMoneyLocale(language) })
    getTranslatorForLanguage(language)('list.left', { count: 1 })
  }
  // Node loads its HTTP client on the first use of this class, which @fastify/compress compares each response with.
  void Response
}
