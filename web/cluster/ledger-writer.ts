// Writes to a demonstration account's list through the site's forms, and compares the acknowledged writes with the
// list. It sends one request at a time, as a single user would.

import { sleep } from '../shared/request.ts'
import { t } from '../shared/texts.ts'
import type { ClusterPageFault } from './fault-list.ts'
import type { ClusterPageLoginSession } from './session-panel.ts'
import {
  type ClusterPageJsonResponse,
  fetchFormFieldsFromPage,
  fetchJsonForClusterPage,
  postFormExpectingJson
} from './site-requests.ts'
import {
  createTestWriteLedger,
  findItemsWithLedgerPrefix,
  findRemovableTestItems,
  type LedgerVsListComparison,
  type LegacyJsonListItem,
  markTestWriteAcknowledged,
  type PendingTestWrite,
  reconcileLedgerWithList,
  shouldNextTestWriteRemove,
  type TestWriteLedger
} from './test-write-ledger.ts'

const WRITE_INTERVAL_MS = 500
const CLEAN_INTERVAL_MS = 100
const CHECK_INTERVAL_MS = 5_000
const SESSION_POLL_INTERVAL_MS = 2_000

/** The reserved domain of the accounts that this page creates. */
const DEMO_DOMAIN = '@cluster.invalid'
const isDemoSession = (session: ClusterPageLoginSession): boolean => session.email.endsWith(DEMO_DOMAIN)

const STORAGE_KEY = 'carrinho-ledger'
const randomHex = (bytes: number): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(bytes)), byte => byte.toString(16).padStart(2, '0')).join('')

type WriterPhase = 'nothing' | 'starting' | 'writing' | 'stopping' | 'cleaning' | 'cleaned' | 'signedOut'

interface Credentials {
  email: string
  password: string
}

/**
 * The state that is stored in sessionStorage to survive a reload. `doing` is the writer's phase, and `book` its ledger.
 */
interface PersistedState {
  doing: WriterPhase
  book: TestWriteLedger
  /** The account whose list the ledger describes. */
  email: string | null
  /** The credentials of that account, if this page created it. */
  account: Credentials | null
  repeatedLogins: number
}

/** The reason why the writer has stopped. */
type Problem = { kind: 'ownList' } | { kind: 'closed' } | { kind: 'refused'; message: string }

export interface TestWriterViewState extends PersistedState {
  problem: Problem | undefined
  /** Null if no user is signed in; undefined if that is not known yet. */
  session: ClusterPageLoginSession | null | undefined
  servedBy: string | undefined
  isListUnavailable: boolean
  hasNoResponse: boolean
  lastResult: TimestampedLedgerComparison | undefined
}

export type TimestampedLedgerComparison = LedgerVsListComparison & { at: number }

export interface ClusterPageTestWriter {
  run(): Promise<void>
  toggle(): void
  clean(): void
  /** Schedules an immediate comparison with the list. `fault` is passed to `onCompared` with the result. */
  compareSoon(fault?: ClusterPageFault): void
}

function loadState(): PersistedState | undefined {
  try {
    return JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? '') as PersistedState
  } catch {
    return undefined
  }
}

function saveState(state: PersistedState): void {
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(state))
  } catch {
    // Without storage the state is lost only at a reload.
  }
}

interface LedgerWriterOptions {
  canSignUp: boolean
  /** Called with the current state, for display. */
  onChange(view: TestWriterViewState): void
  /** Called after each comparison, with the faults since the previous one. */
  onCompared(result: TimestampedLedgerComparison, faults: ClusterPageFault[]): void
}

export function createClusterPageTestWriter({
  canSignUp,
  onChange,
  onCompared
}: LedgerWriterOptions): ClusterPageTestWriter {
  const createEmptyLedger = () => createTestWriteLedger(`${t('cluster.js.item')} ${randomHex(2)}`)
  const state: PersistedState = loadState() ?? {
    doing: 'nothing',
    book: createEmptyLedger(),
    email: null,
    account: null,
    repeatedLogins: 0
  }
  let problem: Problem | undefined
  let session: ClusterPageLoginSession | null | undefined
  let servedBy: string | undefined
  let wasSignedIn = false
  let isListUnavailable = false
  let hasNoResponse = false
  let lastResult: TimestampedLedgerComparison | undefined
  let checkAt = state.book.added.length > 0 ? 0 : Number.POSITIVE_INFINITY
  let sessionPollAt = 0
  let phaseAfterLogin: WriterPhase = 'writing'
  const faults: ClusterPageFault[] = []

  const isLedgerAccount = () => session?.email !== undefined && session.email === state.email
  /** The remaining removals while cleaning up, from the last read of the list. */
  let cleanupQueue: PendingTestWrite[] = []

  const isActive = () => ['writing', 'cleaning', 'stopping'].includes(state.doing)

  const publishState = () => {
    saveState(state)
    onChange({ ...state, problem, session, servedBy, isListUnavailable, hasNoResponse, lastResult })
  }

  const setPhase = (phase: WriterPhase): void => {
    state.doing = phase
    if (phase !== 'cleaning') cleanupQueue = []
    publishState()
  }

  /** Counts a repeated login only if the lost session was the demonstration account's. */
  const handleSignedOut = () => {
    if (wasSignedIn && isLedgerAccount()) state.repeatedLogins += 1
    wasSignedIn = false
    session = null
    if (isActive()) setPhase('signedOut')
  }

  /** Finds out who is signed in. Returns false if the request failed. */
  async function fetchSession(): Promise<boolean> {
    sessionPollAt = Date.now() + SESSION_POLL_INTERVAL_MS
    const response = await fetchJsonForClusterPage('/cluster')
    if (!response?.ok) return false
    const status = response.json as { server?: string; session?: ClusterPageLoginSession | null }
    servedBy = status.server
    if (status.session) {
      session = status.session
      wasSignedIn = true
    } else handleSignedOut()
    // Another user has signed in on this browser, and their list must not be written to.
    if (session && isActive() && !isLedgerAccount()) setPhase('signedOut')
    return true
  }

  /** Fetches the list and compares it with the ledger. Returns its rows, or undefined if it could not be read. */
  async function checkList(): Promise<LegacyJsonListItem[] | undefined> {
    const response = await fetchJsonForClusterPage('/carrinho/')
    if (response?.isSignedOut) handleSignedOut()
    const rows = response?.ok ? (response.json.items as LegacyJsonListItem[] | undefined) : undefined
    isListUnavailable = !rows
    checkAt = Date.now() + (rows ? CHECK_INTERVAL_MS : WRITE_INTERVAL_MS)
    if (!rows) return undefined
    lastResult = { ...reconcileLedgerWithList(state.book, rows), at: Date.now() }
    onCompared(lastResult, faults.splice(0))
    return rows
  }

  // Signing in

  async function submitCredentials(
    path: string,
    account: Record<string, string>
  ): Promise<ClusterPageJsonResponse | undefined> {
    const { fields } = await fetchFormFieldsFromPage(path)
    // The form redirects to this page, whose JSON response says who is signed in.
    const response = fields ? await postFormExpectingJson(path, { ...fields, ...account, next: '/cluster' }) : undefined
    if (response) await fetchSession()
    return response
  }

  async function signUp(): Promise<void> {
    if (!canSignUp) {
      problem = { kind: 'closed' }
      return
    }
    const account = { email: `demo-${randomHex(6)}${DEMO_DOMAIN}`, password: randomHex(16) }
    const response = await submitCredentials('/signup', { ...account, name: t('cluster.js.demonstration') })
    if (session?.email === account.email) state.account = account
    else if (response && !response.ok) problem = toProblem(response)
  }

  async function start(): Promise<void> {
    problem = undefined
    if (!(await fetchSession())) return
    if (session && !isDemoSession(session)) problem = { kind: 'ownList' }
    else if (!session && state.account) {
      // Without a response the login is retried. If the account no longer exists, a new one is created.
      const response = await submitCredentials('/login', { ...state.account })
      if (response && !session) state.account = null
    } else if (!session) await signUp()
    // Stopped meanwhile.
    if (state.doing !== 'starting') return
    if (problem) return setPhase('nothing')
    if (!session) return
    if (!isLedgerAccount()) {
      state.email = session.email
      state.book = createEmptyLedger()
      lastResult = undefined
    }
    checkAt = Date.now() + CHECK_INTERVAL_MS
    setPhase(phaseAfterLogin)
  }

  // Writing

  /** Prepares the next removal. Returns false only if there is nothing to remove. */
  async function beginRemoval(): Promise<boolean> {
    const { book, doing } = state
    if (doing === 'cleaning' && cleanupQueue.length > 0) {
      book.pending = cleanupQueue.shift() ?? null
      return true
    }
    const rows = await checkList()
    const [row, ...others] = rows
      ? (doing === 'cleaning' ? findItemsWithLedgerPrefix : findRemovableTestItems)(book, rows)
      : []
    if (!row) {
      if (rows && doing === 'cleaning') setPhase('cleaned')
      return rows === undefined
    }
    const { fields } = await fetchFormFieldsFromPage('/carrinho/', '/carrinho/marcar')
    if (!fields) return true
    const toRemoval = ({ id, tipo }: LegacyJsonListItem): PendingTestWrite => ({
      kind: 'remove',
      item: tipo,
      tries: 0,
      fields: { ...fields, id: String(id) }
    })
    book.pending = toRemoval(row)
    // One read of the list is enough to empty it; the next read finds any rows that it missed.
    if (state.doing === 'cleaning') cleanupQueue = others.map(toRemoval)
    return true
  }

  async function beginAdding(): Promise<void> {
    const { book } = state
    const { fields, isSignedOut } = await fetchFormFieldsFromPage('/carrinho/')
    hasNoResponse = !fields && !isSignedOut
    if (isSignedOut) handleSignedOut()
    if (!fields) return
    const item = `${book.mark} ${book.next}`
    book.next += 1
    const values = { product_type: item, quantity: '1', local: t('cluster.js.demonstration') }
    book.pending = { kind: 'add', item, tries: 0, fields: { ...fields, ...values } }
  }

  /** Sends the pending write once. Without a response it is retried later with the same idempotency key. */
  async function send(book: TestWriteLedger, pending: PendingTestWrite): Promise<void> {
    const { kind, fields } = pending
    pending.tries += 1
    publishState()
    const response = await postFormExpectingJson(kind === 'add' ? '/carrinho/' : '/apagar_artigo', fields)
    // A 429 does not say whether an earlier attempt succeeded, so the write is retried.
    hasNoResponse = !response || response.status === 429
    if (!response || hasNoResponse) return
    if (response.isSignedOut) return handleSignedOut()
    if (response.ok) return markTestWriteAcknowledged(book)
    if (typeof response.json.csrfToken === 'string') {
      // The token may have changed because another user signed in, so the session is checked first.
      fields.csrf_token = response.json.csrfToken
      sessionPollAt = 0
      return
    }
    book.pending = null
    problem = toProblem(response)
    setPhase('nothing')
  }

  async function write(): Promise<void> {
    const { book } = state
    if (!book.pending && state.doing !== 'stopping') {
      const mustRemove = state.doing === 'cleaning' || shouldNextTestWriteRemove(book)
      const hasBegunRemoval = mustRemove && (await beginRemoval())
      if (!hasBegunRemoval && state.doing === 'writing') await beginAdding()
    }
    if (book.pending && isActive()) await send(book, book.pending)
    if (state.doing === 'stopping' && !book.pending) setPhase('nothing')
  }

  async function tick(): Promise<void> {
    if (Date.now() >= sessionPollAt) await fetchSession()
    if (state.doing === 'starting') await start()
    if (Date.now() >= checkAt && isLedgerAccount()) await checkList()
    if (isActive() && isLedgerAccount()) await write()
    publishState()
  }

  async function run(): Promise<void> {
    for (;;) {
      const startedAt = performance.now()
      // No writes while the page is hidden.
      if (!document.hidden) await tick()
      const intervalMs = state.doing === 'cleaning' ? CLEAN_INTERVAL_MS : WRITE_INTERVAL_MS
      await sleep(Math.max(20, intervalMs - (performance.now() - startedAt)))
    }
  }

  return {
    run,
    toggle() {
      if (state.doing === 'starting') return setPhase('nothing')
      // A pending write is retried until its outcome is known.
      if (state.doing === 'writing') return setPhase('stopping')
      if (state.doing === 'cleaned') {
        state.book = createEmptyLedger()
        lastResult = undefined
      }
      phaseAfterLogin = 'writing'
      setPhase('starting')
    },
    clean() {
      if (isLedgerAccount()) return setPhase('cleaning')
      // Signing in comes first. If the writer has never written, there is nothing to clean.
      if (state.email === null) return
      phaseAfterLogin = 'cleaning'
      setPhase('starting')
    },
    compareSoon(fault) {
      if (fault) faults.push(fault)
      faults.splice(0, faults.length - 10)
      checkAt = 0
    }
  }
}

const toProblem = ({ json }: ClusterPageJsonResponse): Problem => ({
  kind: 'refused',
  message: String(json.message ?? '')
})
