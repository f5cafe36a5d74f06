import { type Answer, askOnce, readJson } from '../shared/ask.ts'
import { type Entry, isAbout, withNumbers } from './entry.ts'
import { addEntry, changeEntry, isLasting, removeEntry, type Stored, storedEntries } from './storage.ts'

type Json = Record<string, unknown>

const withinMs = 10_000
/** After this long without an answer, the page says that the change is waiting. */
const slowMs = 3_000
const firstWaitMs = 500
const longestWaitMs = 5_000
/** The most entries that an account may have waiting on a device. */
const MOST_WAITING = 1_000
/** The most bytes of all waiting pictures together. */
const MOST_BYTES = 20_000_000
/** A picture takes longer. */
const fileWithinMs = 60_000
/** Older entries are sent only after confirmation: somebody else may have bought the same meanwhile. */
const OLD_MS = 12 * 60 * 60_000

/** A server's answer to an entry. */
export interface Outcome {
  ok: boolean
  json: Json
  /** The entry had to wait, so `<outbox-state>` reports a refusal. */
  isLate: boolean
}

/** Where the outbox runs: a page or the service worker. */
interface Host {
  token(): string
  /** An answer may bring a newer form token. */
  takeToken(token: unknown): void
  /** Nobody is signed in, or somebody else. */
  signedOut(): void
  changed(): void
}

interface Listener {
  hear(outcome: Outcome | undefined): void
  wait(): void
}

/** A phone may freeze a background tab that holds the lock. */
const lockWithinMs = 15_000

/** One tab after the other, where the browser has locks. Without one two may send the same, which its key makes harmless. */
async function alone(act: () => Promise<void>): Promise<void> {
  if (!('locks' in navigator)) return act()
  const waiting = new AbortController()
  const timer = setTimeout(() => waiting.abort(), lockWithinMs)
  const begin = () => {
    clearTimeout(timer)
    return act()
  }
  await navigator.locks.request('carrinho-outbox', { signal: waiting.signal }, begin).catch(act)
}

/**
 * An account's unconfirmed changes on this device. They are stored in IndexedDB, sent in order, and retried under the same
 * key until a server answers.
 */
export class Outbox {
  /** This account's entries, the oldest first. */
  waiting: readonly Entry[] = []
  /** The latest try had no answer. */
  isAway = false
  /** How many entries that had to wait were answered, and how many of those succeeded. */
  sent = 0
  saved = 0

  private readonly account: string
  private readonly host: Host
  private readonly listeners = new Map<string, Listener>()
  /** The servers' answers by key, to fill the placeholders of later entries. */
  private readonly answers = new Map<string, Json>()
  /** Confirmed changes that no fetched page includes yet. */
  private made: (Entry & { version: number })[] = []
  private sending?: Promise<void>
  private isAsked = false
  private waitMs = firstWaitMs
  private timer?: ReturnType<typeof setTimeout>

  constructor(account: string, host: Host) {
    this.account = account
    this.host = host
  }

  get isLasting(): boolean {
    return isLasting()
  }

  /** Whether there is room for one more, and its picture. */
  hasRoom(file?: Blob): boolean {
    const sizes = this.waiting.map(entry => entry.file?.content.size ?? 0)
    return this.waiting.length < MOST_WAITING && sizes.reduce((sum, size) => sum + size, file?.size ?? 0) <= MOST_BYTES
  }

  /** The entries to apply on top of this version of a list's page. */
  shownOn(list: string, version: number): Entry[] {
    this.made = this.made.filter(entry => entry.list !== list || entry.version > version)
    const waiting = this.waiting.filter(entry => entry.list === list && entry.refusal === undefined)
    const undone = new Set(waiting.filter(({ action }) => action === 'anular').map(({ fields }) => fields.version))
    return [...this.made.filter(entry => entry.list === list), ...waiting].filter(({ key }) => !undone.has(key))
  }

  /**
   * Stores and sends an entry. Resolves with the answer, or with undefined if another tab sent it. Calls `wait` if the first
   * try fails or is slow.
   */
  async note(entry: Entry, wait: () => void): Promise<Outcome | undefined> {
    const known = this.numbered(entry)
    if (this.waiting.length === 0) this.sent = this.saved = 0
    this.waiting = [...this.waiting, known]
    const heard = new Promise<Outcome | undefined>(hear => this.listeners.set(entry.key, { hear, wait }))
    setTimeout(() => void this.wait(entry.key), slowMs)
    await addEntry(known)
    void this.send()
    return heard
  }

  /** Reloads the entries from the storage, which other tabs and the worker change, too. */
  async read(): Promise<void> {
    const stored = await storedEntries()
    const own = stored.filter(({ account }) => account === this.account)
    // Counts the entries that another tab or the worker sent: saved ones are gone, refused ones have a `refusal`.
    for (const { key, hasWaited, refusal } of this.waiting.filter(({ id }) => id !== undefined)) {
      const now = own.find(entry => entry.key === key)
      if (!hasWaited || refusal !== undefined || (now && now.refusal === undefined)) continue
      this.sent += 1
      if (!now) this.saved += 1
    }
    // Entries without an id are still being stored.
    this.waiting = [...own, ...this.waiting.filter(({ id }) => id === undefined)]
    for (const [key, { hear }] of this.listeners) {
      if (this.waiting.some(entry => entry.key === key)) continue
      this.listeners.delete(key)
      hear(undefined)
    }
    this.host.changed()
  }

  /** Sends what waits until there is no more, or no answer. */
  send(): Promise<void> {
    this.isAsked = true
    this.sending ??= this.sendWhileAsked()
    return this.sending
  }

  private async sendWhileAsked(): Promise<void> {
    clearTimeout(this.timer)
    while (this.isAsked) {
      this.isAsked = false
      await alone(() => this.sendAll())
    }
    this.sending = undefined
  }

  /** Entries that are too old to be sent without confirmation. */
  get old(): readonly Entry[] {
    return this.waiting.filter(({ at, refusal }) => refusal === undefined && Math.abs(Date.now() - at) > OLD_MS)
  }

  /** Confirms old entries, and sends them. */
  async renew(entries: readonly Entry[]): Promise<void> {
    for (const entry of entries as Stored[]) await changeEntry({ ...entry, at: Date.now() })
    await this.send()
  }

  async forget(entries: readonly Entry[]): Promise<void> {
    for (const entry of entries as Stored[]) await this.remove(entry)
    await this.read()
  }

  private async sendAll(): Promise<void> {
    while (true) {
      await this.read()
      const { old } = this
      const next = this.waiting.find(
        entry => entry.id !== undefined && entry.refusal === undefined && !old.includes(entry)
      )
      if (!next) return
      const answer = await this.ask(next)
      if (!answer) {
        for (const { key } of this.waiting) await this.wait(key)
        return this.later()
      }
      this.waitMs = firstWaitMs
      this.isAway = false
      if (answer.isSignedOut) {
        for (const { key } of this.waiting) await this.wait(key)
        return this.host.signedOut()
      }
      await this.settle(next as Stored, answer)
    }
  }

  private later(): void {
    this.isAway = true
    this.host.changed()
    this.timer = setTimeout(() => void this.send(), this.waitMs * (0.75 + Math.random() / 2))
    this.waitMs = Math.min(this.waitMs * 2, longestWaitMs)
  }

  /** Marks an entry as waiting and tells its listener, once. */
  private async wait(key: string): Promise<void> {
    const entry = this.waiting.find(one => one.key === key)
    if (!entry || entry.hasWaited) return
    entry.hasWaited = true
    if (entry.id !== undefined) await changeEntry(entry as Stored)
    this.listeners.get(key)?.wait()
    this.host.changed()
  }

  private numbered(entry: Entry): Entry {
    return Array.from(this.answers).reduce((known, [key, json]) => withNumbers(known, key, json), entry)
  }

  private async ask(entry: Entry): Promise<Answer | undefined> {
    const { list, action, fields, key, account, file } = this.numbered(entry)
    const body = file ? new FormData() : new URLSearchParams()
    for (const [name, value] of Object.entries({ ...fields, operation: key })) body.append(name, value)
    if (file) (body as FormData).append(file.name, file.content, file.name)
    const once = () =>
      askOnce(`${list}/${action}`, {
        method: 'POST',
        headers: { accept: 'application/json', 'x-csrf-token': this.host.token(), 'x-account': account },
        body,
        withinMs: file ? fileWithinMs : withinMs
      })
    const answer = await once()
    if (answer?.status === 429) return undefined
    if (answer?.status !== 403) return answer
    const { csrfToken } = readJson(answer)
    this.host.takeToken(csrfToken)
    return csrfToken === undefined ? answer : once()
  }

  private async remove(entry: Stored): Promise<void> {
    this.waiting = this.waiting.filter(({ key }) => key !== entry.key)
    await removeEntry(entry)
  }

  private async settle(entry: Stored, answer: Answer): Promise<void> {
    const json = readJson(answer)
    this.host.takeToken(json.csrfToken)
    const isDone = answer.ok && json.found !== false && !(json.missing as unknown[] | undefined)?.length
    const listener = this.listeners.get(entry.key)
    const isLate =
      (this.waiting.find(({ key }) => key === entry.key)?.hasWaited ?? entry.hasWaited) === true || !listener
    const version = json.version ?? json.change
    if (answer.ok) this.answers.set(entry.key, json)
    if (typeof version === 'number') this.made.push({ ...entry, version })
    // Entries that depend on this one get its numbers, or are dropped if it failed or left nothing to undo.
    for (const later of this.waiting.filter(one => isAbout(one, entry.key)) as Stored[]) {
      if (answer.ok && (version !== undefined || later.action !== 'anular'))
        await changeEntry(withNumbers(later, entry.key, json) as Stored)
      else await this.remove(later)
    }
    if (isLate) {
      this.sent += 1
      if (isDone) this.saved += 1
    }
    if (isLate && !isDone) {
      const refused = { ...entry, refusal: String(json.message ?? '') }
      this.waiting = this.waiting.map(one => (one.key === entry.key ? refused : one))
      await changeEntry(refused)
    } else await this.remove(entry)
    this.listeners.delete(entry.key)
    listener?.hear({ ok: answer.ok, json, isLate })
    this.host.changed()
  }
}
