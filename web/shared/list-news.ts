import { isSignedOut, readJson, requestSite, withJitter } from './request.ts'

/** The server says something every 3 s (src/features/live/stream.ts). */
const silentMs = 8_000
const firstWaitMs = 1_000
const longestWaitMs = 30_000

/** The number of a list's latest change; null: it is no longer there for whoever is signed in. */
export interface ListVersion {
  list: number
  version: number | null
}

/**
 * Calls `tell` for each change of the account's lists, and when the list `own` is gone. The stream is open only while the
 * page is visible, as all tabs share six connections to a site. If a proxy cuts or buffers the stream, this polls once and
 * then retries the stream, with backoff. `onSession` learns when the session has ended, and when there is one again.
 */
export function watchLists(
  own: () => number,
  tell: (news: ListVersion) => void,
  onSession: (hasEnded: boolean) => void
): void {
  let source: EventSource | undefined
  let timer: number | undefined
  let waitMs = firstWaitMs

  /** `lists` is complete, so this page's list is gone if it is missing there. */
  const compare = (lists: readonly ListVersion[]) => {
    onSession(false)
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
    const response = await requestSite('/eventos', { headers: { accept: 'application/json' }, timeoutMs: silentMs })
    // It was opened again meanwhile.
    if (source || document.hidden) return
    if (response && isSignedOut(response)) onSession(true)
    const lists = response && (readJson(response).lists as ListVersion[] | undefined)
    if (Array.isArray(lists)) {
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
