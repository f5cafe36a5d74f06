import {
  type ConnectivityAndLoginState,
  checkConnectivityAndLogin,
  type ListIdAndVersion
} from './connectivity-check.ts'
import { withJitter } from './request.ts'

/**
 * The time without an event after which the stream counts as failed. The server sends one at least every 3 s
 * (src/features/live/stream.ts).
 */
const STREAM_TIMEOUT_MS = 8_000
const INITIAL_RETRY_MS = 1_000
const MAX_RETRY_MS = 30_000

/**
 * Calls `onUpdate` for each change to the account's lists, and when this page's list is no longer available. The event
 * stream is open only while the page is visible, as all tabs share six connections to a site. If a proxy cuts or
 * buffers the stream, this polls once and then retries the stream, with backoff. `onState` reports when a login is
 * needed, and when it no longer is.
 */
export function subscribeToListUpdates(
  getOwnListId: () => number,
  onUpdate: (update: ListIdAndVersion) => void,
  onState: (state: ConnectivityAndLoginState) => void
): void {
  let source: EventSource | undefined
  let timer: number | undefined
  let retryMs = INITIAL_RETRY_MS

  /** `lists` is complete, so this page's list is gone if it is missing there. */
  const checkOwnListExists = (lists: readonly ListIdAndVersion[]) => {
    onState('signedIn')
    if (!lists.some(({ list }) => list === getOwnListId())) onUpdate({ list: getOwnListId(), version: null })
  }
  const schedule = (callback: () => void, ms: number) => {
    clearTimeout(timer)
    timer = window.setTimeout(callback, ms)
  }
  const close = () => {
    clearTimeout(timer)
    source?.close()
    source = undefined
  }
  const onFailure = async () => {
    close()
    const { state, lists } = await checkConnectivityAndLogin()
    // The stream was reopened meanwhile.
    if (source || document.hidden) return
    if (state !== 'unavailable') onState(state)
    if (lists) {
      for (const update of lists) onUpdate(update)
      checkOwnListExists(lists)
    }
    schedule(open, withJitter(retryMs))
    retryMs = Math.min(2 * retryMs, MAX_RETRY_MS)
  }
  const open = () => {
    close()
    if (document.hidden) return
    const stream = new EventSource('/eventos')
    source = stream
    const resetTimeout = () => schedule(() => void onFailure(), STREAM_TIMEOUT_MS)
    const received: ListIdAndVersion[] = []
    const onEvent = ({ type, data }: MessageEvent<string>) => {
      retryMs = INITIAL_RETRY_MS
      resetTimeout()
      if (type === 'list') {
        received.push(JSON.parse(data))
        onUpdate(JSON.parse(data))
      } else if (type === 'ready') checkOwnListExists(received)
    }
    for (const type of ['list', 'ready', 'alive'])
      stream.addEventListener(type, event => onEvent(event as MessageEvent<string>))
    // After a response that is not an event stream, the browser does not reconnect by itself.
    stream.addEventListener('error', () => {
      if (stream === source && stream.readyState === EventSource.CLOSED) void onFailure()
    })
    resetTimeout()
  }
  const restart = () => {
    retryMs = INITIAL_RETRY_MS
    open()
  }

  document.addEventListener('visibilitychange', restart)
  addEventListener('online', restart)
  restart()
}
