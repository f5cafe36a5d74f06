// Loaded on the page of a guest link, which also works without it.

// The list uses `<price-sum>` as soon as it is defined.
import '../elements/list/price-sum.ts'
import '../elements/list/items-left.ts'
import '../elements/list/guest-list.ts'
import '../elements/messages/notices.ts'
import '../elements/messages/outbox-state.ts'
import '../elements/messages/toast-region.ts'
import '../elements/list/unseen-changes.ts'
import { startSendingOutbox } from '../outbox/page-outbox.ts'

startSendingOutbox()
