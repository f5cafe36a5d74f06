// Loaded on the page of a guest link, which also works without it.

// The list uses `<price-sum>` as soon as it is defined.
import '../elements/price-sum.ts'
import '../elements/items-left.ts'
import '../elements/guest-list.ts'
import '../elements/notices.ts'
import '../elements/outbox-state.ts'
import '../elements/unseen-changes.ts'
import { startSendingOutbox } from '../outbox/page-outbox.ts'

startSendingOutbox()
