import type { ListIdAndVersion } from './connectivity-check.ts'
import { withJitter } from './request.ts'

/**
 * The time without an event after which the stream counts as failed. The server sends one at least every 3 s
 * (src/features/live/stream.ts).
 */
const STREAM_TIMEOUT_MS = 8_000
const INITIAL_RETRY_MS = 1_000
const MAX_RETRY_MS = 30_000

interface StreamHandlers {
  onUpdate(update: ListIdAndVersion): void
  /** Called once the stream has sent the versions of all lists. */
  onReady?(listIds: number[]): void
  /** Called for each open invitation to a list, and when one ends. */
  onInvitation?(): void
  /** Awaited before a failed stream is retried. `isObsolete` turns true if it is reopened or the page is hidden. */
  onFailure?(isObsolete: () => boolean): Promise<void>
}

/**
 * Follows a stream of list versions, and retries with backoff if a proxy cuts or buffers it. The stream is open only
 * while the page is visible, as all tabs share six connections to a site.
 */
export function followEventStream(url: string, { onUpdate, onReady, onInvitation, onFailure }: StreamHandlers): void {
  let source: EventSource | undefined
  let timer: number | undefined
  let retryMs = INITIAL_RETRY_MS

  const schedule = (callback: () => void, ms: number) => {
    clearTimeout(timer)
    timer = window.setTimeout(callback, ms)
  }
  const close = () => {
    clearTimeout(timer)
    source?.close()
    source = undefined
  }
  const isObsolete = () => source !== undefined || document.hidden
  const retry = async () => {
    close()
    await onFailure?.(isObsolete)
    if (isObsolete()) return
    schedule(open, withJitter(retryMs))
    retryMs = Math.min(2 * retryMs, MAX_RETRY_MS)
  }
  const open = () => {
    close()
    if (document.hidden) return
    const stream = new EventSource(url)
    source = stream
    const resetTimeout = () => schedule(() => void retry(), STREAM_TIMEOUT_MS)
    const listIds = new Set<number>()
    const onEvent = ({ type, data }: MessageEvent<string>) => {
      retryMs = INITIAL_RETRY_MS
      resetTimeout()
      if (type === 'list') {
        const update: ListIdAndVersion = JSON.parse(data)
        listIds.add(update.list)
        onUpdate(update)
      } else if (type === 'ready') onReady?.([...listIds])
      else if (type === 'invitation') onInvitation?.()
    }
    for (const type of ['list', 'ready', 'invitation', 'alive'])
      stream.addEventListener(type, event => onEvent(event as MessageEvent<string>))
    stream.addEventListener('error', () => {
      // The next connection sends all lists again.
      listIds.clear()
      // After a response that is not an event stream, the browser does not reconnect by itself.
      if (stream === source && stream.readyState === EventSource.CLOSED) void retry()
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
