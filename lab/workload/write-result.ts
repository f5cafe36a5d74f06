import type { SimulatedBrowserResponse } from './browser.ts'

/** The result of a write, as reported by its JSON response or flash message. */
export interface WriteResult {
  /** The status or message key if the write was rejected. */
  refused?: string
  /** True if nothing changed: the item was missing or, for an addition, already present. */
  missing?: boolean
  /** The version of the resulting change, which an undo needs. */
  version?: number
  /** The item's resulting quantity, in thousandths. */
  left?: number
  /** The ids of the items that a clear removed. */
  removed?: number[]
  /** The number of items that a clear removed, if the response does not list them. */
  removedCount?: number
}

/** Extracts a write's result from a JSON response, or from the flash cookie that a plain form submission sets. */
export function parseWriteResultFromResponse(response: SimulatedBrowserResponse): WriteResult {
  const { status, headers, body } = response
  if (status === 404 || status === 409) return { refused: String(status) }
  if (String(headers['content-type'] ?? '').startsWith('application/json')) return parseJsonResult(JSON.parse(body))
  const cookie = [headers['set-cookie'] ?? []].flat().find(line => /^(__Host-)?carrinho_flash=[^;]/.test(line))
  return cookie ? parseFlashCookie(cookie.slice(cookie.indexOf('=') + 1)) : {}
}

interface WriteResponseJson {
  status?: string
  version?: number
  missing?: unknown[]
  found?: boolean
  deleted?: boolean
  thousandths?: number
  removed?: number[]
}

const parseJsonResult = ({
  status,
  version,
  missing = [],
  found,
  deleted,
  thousandths,
  removed
}: WriteResponseJson): WriteResult => ({
  ...(version !== undefined && { version }),
  ...((status === 'again' || missing.length > 0 || found === false || deleted === false) && { missing: true }),
  ...(thousandths !== undefined && { left: thousandths }),
  ...(removed && { removed })
})

interface FlashMessage {
  kind: 'success' | 'info' | 'error'
  key: string
  params?: { count?: number }
  undo?: { version: number }
}

/** Matches the messages that an item has left the list or, for an addition, is already on it. */
const MISSING_ITEM_KEY = /^flash\.(gone|notThere|alreadyBought|again)/

function parseFlashCookie(value: string): WriteResult {
  const [text = ''] = value.split('.')
  const { kind, key, params, undo } = JSON.parse(Buffer.from(text, 'base64url').toString()) as FlashMessage
  if (kind === 'error') return { refused: key }
  if (key === 'flash.nothingCleared') return { removed: [] }
  if (MISSING_ITEM_KEY.test(key)) return { missing: true }
  return {
    ...(undo && { version: undo.version }),
    ...(key === 'flash.cleared' && params?.count !== undefined && { removedCount: params.count })
  }
}
