import {
  type ConnectivityAndLoginState,
  checkConnectivityAndLogin,
  type ListIdAndVersion
} from './connectivity-check.ts'
import { followEventStream } from './event-stream.ts'

/**
 * Calls `onUpdate` for each change to the account's lists, and when this page's list is no longer available. Polls once
 * whenever the event stream fails. `onState` reports when a login is needed, and when it no longer is.
 */
export function subscribeToListUpdates(
  getOwnListId: () => number,
  onUpdate: (update: ListIdAndVersion) => void,
  onState: (state: ConnectivityAndLoginState) => void
): void {
  const onReady = (listIds: number[]) => {
    onState('signedIn')
    if (!listIds.includes(getOwnListId())) onUpdate({ list: getOwnListId(), version: null })
  }
  followEventStream('/eventos', {
    onUpdate,
    onReady,
    onInvitation: () => document.querySelector('item-list')?.refreshWhenQuiet(),
    async onFailure(isObsolete) {
      const { state, lists } = await checkConnectivityAndLogin()
      if (isObsolete()) return
      if (state !== 'unavailable') onState(state)
      if (!lists) return
      for (const update of lists) onUpdate(update)
      onReady(lists.map(({ list }) => list))
    }
  })
}
