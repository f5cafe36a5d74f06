import { type ListVersion, probeSite, type SiteState } from './probe.ts'
import { withJitter } from './request.ts'

/** The server says something every 3 s (src/features/live/stream.ts). */
const silentMs = 8_000
const firstWaitMs = 1_000
const longestWaitMs = 30_000

/**
 * Calls `tell` for each change of the account's lists, and when the list `own` is gone. The stream is open only while the
 * page is visible, as all tabs share six connections to a site. If a proxy cuts or buffers the stream, this polls once and
 * then retries the stream, with backoff. `onState` learns when a login is needed, and when it no longer is.
 */
export function watchLists(
  own: () => number,
  tell: (news: ListVersion) => void,
  onState: (state: SiteState) => void
): void {
  let source: EventSource | undefined
  let timer: number | undefined
  let waitMs = firstWaitMs

  /** `lists` is complete, so this page's list is gone if it is missing there. */
  const compare = (lists: readonly ListVersion[]) => {
    onState('signedIn')
    if (!lists.some(({ list }) => list === own())) tell({ list: own(), version: null })
  }
  const later = (act: () => void, ms: number) => {
    clearTimeout(timer)
    timer = window.setTimeout(act, ms)
  }
  const close = () => {
    clearTimeout(timer)
    source?.close()
    source = undefined
  }
  const fail = async () => {
    close()
    const { state, lists } = await probeSite()
    // It was opened again meanwhile.
    if (source || document.hidden) return
    if (state !== 'unavailable') onState(state)
    if (lists) {
      for (const news of lists) tell(news)
      compare(lists)
    }
    later(open, withJitter(waitMs))
    waitMs = Math.min(2 * waitMs, longestWaitMs)
  }
  const open = () => {
    close()
    if (document.hidden) return
    const opened = new EventSource('/eventos')
    source = opened
    const listen = () => later(() => void fail(), silentMs)
    const heard: ListVersion[] = []
    const hear = ({ type, data }: MessageEvent<string>) => {
      waitMs = firstWaitMs
      listen()
      if (type === 'list') {
        heard.push(JSON.parse(data))
        tell(JSON.parse(data))
      } else if (type === 'ready') compare(heard)
    }
    for (const type of ['list', 'ready', 'alive'])
      opened.addEventListener(type, event => hear(event as MessageEvent<string>))
    // After an answer that is no stream the browser does not come again by itself.
    opened.addEventListener('error', () => {
      if (opened === source && opened.readyState === EventSource.CLOSED) void fail()
    })
    listen()
  }
  const begin = () => {
    waitMs = firstWaitMs
    open()
  }

  document.addEventListener('visibilitychange', begin)
  addEventListener('online', begin)
  begin()
}
