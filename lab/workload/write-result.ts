import type { HttpResponse } from './browser.ts'

/** What an answer says of a write. */
export interface WriteResult {
  /** Why nothing was done, where that is an error. */
  refused?: string
  /** Nothing was changed: it was not there; or, where it was to be added, it was. */
  missing?: boolean
  /** The change that was made, to take it back. */
  version?: number
  /** The quantity that an item has then, in thousandths. */
  left?: number
  /** The ids of what a clearing took. */
  removed?: number[]
  /** How many that were, where no more is said. */
  removedCount?: number
}

/** A script is told in JSON; who has none, by the message of the next page, which the browser carries there in a cookie. */
export function parseWriteResult(response: HttpResponse): WriteResult {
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

function parseFlashCookie(value: string): WriteResult {
  const [text = ''] = value.split('.')
  const { kind, key, params, undo } = JSON.parse(Buffer.from(text, 'base64url').toString()) as FlashMessage
  if (kind === 'error') return { refused: key }
  if (key === 'flash.nothingCleared') return { removed: [] }
  if (kind === 'info') return { missing: true }
  return {
    ...(undo && { version: undo.version }),
    ...(key === 'flash.cleared' && params?.count !== undefined && { removedCount: params.count })
  }
}
