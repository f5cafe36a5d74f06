// Offers *Only here* for an addition that is still waiting (src/features/items/forms/only-here-button.ts).

import { createOutboxEntry, type OutboxEntry } from '../../outbox/entry.ts'
import { getOptimisticRowUpdates } from '../../outbox/optimistic-row-states.ts'
import { t } from '../../shared/texts.ts'
import type { ToastAction } from '../messages/toast-region.ts'

const changes = document.querySelector('item-list')?.changes

function offerOnlyHere(entry: OutboxEntry): ToastAction[] {
  const { account, list, action, name } = entry
  const shop = action === '' && entry.fields.vista
  const rows = getOptimisticRowUpdates(entry).filter(row => !row.shop && !row.isTicked)
  if (!shop || rows.length === 0) return []
  const text = t('offer.onlyHere')
  const content = {
    action: 'so-aqui',
    fields: { aqui: rows.map(({ id }) => `${id}:${shop}`).join('\t') },
    name: `${text}: ${name}`,
    before: rows.map(({ id }) => ({ id, shop: '' })),
    after: rows.map(({ id }) => ({ id, shop }))
  }
  return [{ text, onClick: async () => void (await changes?.submit(createOutboxEntry({ account, list, ...content }))) }]
}

changes?.waitingActionSources?.push(offerOnlyHere)
