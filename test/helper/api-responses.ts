import assert from 'node:assert/strict'
import type { TestResponse } from './requests.ts'

export interface PictureResponseBody {
  id: string
  type: string
  url: string
  thumbnailUrl: string
}
export interface ItemResponseBody {
  id: string
  name: string
  quantity: number
  unit: string
  shop: string
  note: string
  aisleId: string
  aisle: string
  price: number | null
  pricePer: number
  shelfPrice?: number | null
  needs: { recipe: { id: string | null; title: string } | null; amounts: { quantity: number; unit: string }[] }[]
  urgent: boolean
  snoozedUntil: string | null
  total: number | null
  done: boolean
  doneAt: string | null
  pictures: PictureResponseBody[]
  version: number
  merged?: boolean
}
export interface ListResponseBody {
  id: string
  name: string
  version: number
  isFirst: boolean
  isTemplate: boolean
  hasAisles: boolean
  currency: string
  putAwayAt: string | null
  open: number
  done: number
  role: 'owner' | 'writer' | 'reader'
}
export interface ListChangesResponseBody {
  version: number
  full: boolean
  items: (ItemResponseBody & { removed?: true })[]
}

export function parseSuccessJson<T>(response: TestResponse): T {
  assert.ok([200, 201].includes(response.status), response.text)
  return response.json() as T
}
export const parseItemResponse = parseSuccessJson<ItemResponseBody>
export const parseListResponse = parseSuccessJson<ListResponseBody>
export const IF_MATCH_ANY_OPTIONS = { headers: { 'if-match': '*' } }
export const pluckNames = (items: { name: string }[]) => items.map(({ name }) => name)
