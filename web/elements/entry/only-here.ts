// Offers *Only here* for an addition that is still waiting (src/features/items/forms/only-here-button.ts).

import { createOutboxEntry, type OutboxEntry } from '../../outbox/entry.ts'
import { getOptimisticRowUpdates } from '../../outbox/optimistic-row-states.ts'
import { t } from '../../shared/texts.ts'
import type { FollowUpEffect } from '../list/list-actions.ts'
import type { ToastAction } from '../messages/toast-region.ts'

const changes = document.querySelector('item-list')?.changes

/** Returns the name and the effect of an entry with these fields, if they are those of *Only here*. */
export function describeOnlyHere({ aqui }: Record<string, string>, name: string): FollowUpEffect {
  const after = Array.from(aqui?.matchAll(/([^:\t]+):([^\t]*)/g) ?? [], ([, id = '', shop = '']) => ({ id, shop }))
  if (after.length === 0) return { name }
  return { name: `${t('offer.onlyHere')}: ${name}`, before: after.map(({ id }) => ({ id, shop: '' })), after }
}

function offerOnlyHere(entry: OutboxEntry): ToastAction[] {
  const { account, list, action, name } = entry
  const shop = action === '' && entry.fields.vista
  const rows = getOptimisticRowUpdates(entry).filter(row => !row.shop && !row.isTicked)
  if (!shop || rows.length === 0) return []
  const text = t('offer.onlyHere')
  const fields = { aqui: rows.map(({ id }) => `${id}:${shop}`).join('\t') }
  const content = {
    action: 'so-aqui',
    fields,
    ...describeOnlyHere(fields, name)
  }
  return [{ text, onClick: async () => void (await changes?.submit(createOutboxEntry({ account, list, ...content }))) }]
}

changes?.waitingActionSources?.push(offerOnlyHere)
