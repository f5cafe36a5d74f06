// Loaded only if a page of release 0.3 left unsent changes in this tab's sessionStorage.

import { newEntry } from '../outbox/entry.ts'
import { EntryStore } from '../outbox/storage.ts'

const PREFIX = 'carrinho-kept-'

/** Moves those changes, each a URL and a JSON body, into the outbox. */
export async function takeOverEarlier(): Promise<void> {
  const store = new EntryStore()
  for (const name of Object.keys(sessionStorage).filter(one => one.startsWith(PREFIX))) {
    const left = sessionStorage.getItem(name)
    for (const { url, text, at } of parse(left)) {
      const { operation, ...body } = JSON.parse(text)
      const [, list = '', action = ''] = /^(.*)\/(\w+)$/.exec(url) ?? []
      // A body may hold an empty array of ids, which makes no form field.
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
      await store.add({ ...entry, key: operation, at })
    }
    if (store.volatile.length === 0) sessionStorage.removeItem(name)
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
