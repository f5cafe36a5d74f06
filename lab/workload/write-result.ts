import type { Answer } from './browser.ts'

/** What an answer says of a write. */
export interface Told {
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
export function readTold(answer: Answer): Told {
  const { status, headers, body } = answer
  if (status === 404 || status === 409) return { refused: String(status) }
  if (String(headers['content-type'] ?? '').startsWith('application/json')) return readJson(JSON.parse(body))
  const cookie = [headers['set-cookie'] ?? []].flat().find(line => /^(__Host-)?carrinho_flash=[^;]/.test(line))
  return cookie ? readMessage(cookie.slice(cookie.indexOf('=') + 1)) : {}
}

interface Json {
  status?: string
  version?: number
  missing?: unknown[]
  found?: boolean
  deleted?: boolean
  thousandths?: number
  removed?: number[]
}

const readJson = ({ status, version, missing = [], found, deleted, thousandths, removed }: Json): Told => ({
  ...(version !== undefined && { version }),
  ...((status === 'again' || missing.length > 0 || found === false || deleted === false) && { missing: true }),
  ...(thousandths !== undefined && { left: thousandths }),
  ...(removed && { removed })
})

interface Message {
  kind: 'success' | 'info' | 'error'
  key: string
  params?: { count?: number }
  undo?: { version: number }
}

function readMessage(value: string): Told {
  const [text = ''] = value.split('.')
  const { kind, key, params, undo } = JSON.parse(Buffer.from(text, 'base64url').toString()) as Message
  if (kind === 'error') return { refused: key }
  if (key === 'flash.nothingCleared') return { removed: [] }
  if (kind === 'info') return { missing: true }
  return {
    ...(undo && { version: undo.version }),
    ...(key === 'flash.cleared' && params?.count !== undefined && { removedCount: params.count })
  }
}
