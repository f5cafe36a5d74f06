// Fetched where a page of an earlier release left something in this tab.

import { newEntry } from './outbox/entry.ts'
import { addEntry } from './outbox/storage.ts'

const PREFIX = 'carrinho-kept-'

/** Takes over what pages of release 0.3 left in this tab: an address and a JSON body for each. */
export async function takeOverEarlier(): Promise<void> {
  for (const name of Object.keys(sessionStorage).filter(one => one.startsWith(PREFIX))) {
    const left = sessionStorage.getItem(name)
    sessionStorage.removeItem(name)
    for (const { url, text, at } of parse(left)) {
      const { operation, ...body } = JSON.parse(text)
      const [, list = '', action = ''] = /^(.*)\/(\w+)$/.exec(url) ?? []
      // An empty list of ids was sent, too.
      const fields = Object.entries(body).flatMap(([key, value]) =>
        String(value) === '' ? [] : [[key, String(value)]]
      )
      const entry = newEntry({
        account: name.slice(PREFIX.length),
        list,
        action,
        fields: Object.fromEntries(fields),
        name: ''
      })
      await addEntry({ ...entry, key: operation, at })
    }
  }
}

function parse(text: string | null): { url: string; text: string; at: number }[] {
  try {
    const left = JSON.parse(text ?? '[]') as Partial<{ url: string; text: string; at: number }>[]
    return left.flatMap(one => {
      const { url, text: body, at } = one ?? {}
      return typeof url === 'string' && typeof body === 'string' && typeof at === 'number'
        ? [{ url, text: body, at }]
        : []
    })
  } catch {
    return []
  }
}
