// Loaded only if a page of release 0.3 left unsent changes in this tab's sessionStorage.

import { createOutboxEntry } from '../outbox/entry.ts'
import { OutboxStore } from '../outbox/storage.ts'

const LEGACY_KEY_PREFIX = 'carrinho-kept-'

/** Moves the unsent changes of release 0.3, each a URL and a JSON body, from sessionStorage into the outbox. */
export async function takeOverEarlier(): Promise<void> {
  const store = new OutboxStore()
  for (const name of Object.keys(sessionStorage).filter(key => key.startsWith(LEGACY_KEY_PREFIX))) {
    const stored = sessionStorage.getItem(name)
    for (const { url, text, at } of parseLegacyChanges(stored)) {
      const { operation, ...body } = JSON.parse(text)
      const [, list = '', action = ''] = /^(.*)\/(\w+)$/.exec(url) ?? []
      // A body may hold an empty array of ids, which produces no form field.
      const fields = Object.entries(body).flatMap(([key, value]) =>
        String(value) === '' ? [] : [[key, String(value)]]
      )
      const entry = createOutboxEntry({
        account: name.slice(LEGACY_KEY_PREFIX.length),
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

function parseLegacyChanges(text: string | null): { url: string; text: string; at: number }[] {
  try {
    const changes = JSON.parse(text ?? '[]') as Partial<{ url: string; text: string; at: number }>[]
    return changes.flatMap(change => {
      const { url, text: body, at } = change ?? {}
      return typeof url === 'string' && typeof body === 'string' && typeof at === 'number'
        ? [{ url, text: body, at }]
        : []
    })
  } catch {
    return []
  }
}
