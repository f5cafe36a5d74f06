import { makeResetToken } from '../accounts/passwords/reset-links.ts'
import type { Lifecycle } from '../cluster/server-state.ts'
import type { Mail } from '../config/mail.ts'
import type { Store } from '../open-store.ts'
import { AppError } from '../shared/errors.ts'
import type { DbSession } from '../store/db-session.ts'
import type { MailRow } from './queries.ts'
import { mergeRepeats, reserveSlot } from './rate-limit.ts'
import { explain, mailServer } from './smtp.ts'
import { nameInMail, writeLetter } from './templates.ts'

const EVERY_MS = 1000
const SOON_MS = 100
/** Sent at a time, by one web server. */
const BATCH = 5
/** Longest that sending one may take. */
const SEND_MS = 60_000
/** For so long a mail is one server's: long enough to send it, and to say so to a database that is away for a moment. */
const CLAIM_MS = 2 * SEND_MS
/** How long a server that ends lets mails that are on their way arrive. */
const FINISH_MS = 5000

const FIRST_WAIT_MS = 10_000
const LONGEST_WAIT_MS = 60 * 60_000
const GIVE_UP_MS = 24 * 60 * 60_000

/** Until the next try: longer after each, and differently long for mails that failed together. PostgreSQL takes no fraction. */
const retryMs = (tries: number): number =>
  Math.round(Math.min(LONGEST_WAIT_MS, FIRST_WAIT_MS * 2 ** (tries - 1)) * (0.75 + Math.random() / 4))

/** A mail that this server is about to send, with its recipient. */
interface Claimed {
  mine: MailRow
  name: string
  address: string
}

interface Parts {
  store: Store
  lifecycle: Pick<Lifecycle, 'isSchemaFit'>
  mail: Mail
  log: (level: 'debug' | 'info' | 'warn', about: object, message: string) => void
}

/**
 * Sends what is in the table `mails`, as each web server does. One at a time has a mail: it puts it off in one statement, and one that
 * dies leaves it to whoever comes by after that. Returns a function that finishes, or gives back, what this server has.
 */
export function startMailing({ store, lifecycle, mail: config, log }: Parts): () => Promise<void> {
  const send = mailServer(config)
  const ending = new AbortController()
  let stopped = false
  let timer: NodeJS.Timeout | undefined
  let underWay: Promise<void> = Promise.resolve()

  const linkOf = async (db: DbSession, { kind, accountId }: MailRow): Promise<string | undefined> => {
    switch (kind) {
      case 'reset':
        return `${config.site}/recuperar/${await makeResetToken(store, db, accountId)}`
      case 'password':
        return `${config.site}/recuperar`
      case 'email':
        return `${config.site}/`
      case 'formerEmail':
        return undefined
    }
  }

  /** Claims a mail and counts it against the rate limit. Undefined if this server is not to send it now. */
  const claim = async (found: MailRow): Promise<Claimed | undefined> => {
    const mine = { ...found, dueAt: Date.now() + CLAIM_MS, tries: found.tries + 1 }
    const db = store.beginJob('mail')
    // Where an answer was lost it may be this server's all the same: then it waits until that is over, and is not sent twice.
    if (!(await db.repeatable(() => store.mails.putOff(db, found, mine)))) return undefined
    const account = await store.accounts.findIdentity(db, mine.accountId)
    if (!account) return void (await db.repeatable(() => store.mails.remove(db, mine.id)))
    const address = mine.address ?? account.email
    const slot = await reserveSlot(store, db, mine, address)
    if (slot === 'reserved') return { mine, name: account.name, address }
    await postpone(db, mine, slot.freeAt)
    return undefined
  }

  /** Keeps a mail that is over the rate limit until `dueAt`. That does not count as a try. */
  const postpone = async (db: DbSession, mine: MailRow, dueAt: number): Promise<void> => {
    const about = { mail: mine.id, kind: mine.kind, account: mine.accountId }
    if (Date.now() - mine.queuedAt >= GIVE_UP_MS) {
      await db.repeatable(() => store.mails.remove(db, mine.id))
      return log('warn', { ...about, reason: 'rate limit' }, 'a mail was given up')
    }
    await mergeRepeats(store, db, mine)
    await db.repeatable(() => store.mails.putOff(db, mine, { dueAt, tries: mine.tries - 1 }))
    log('info', { ...about, waitSeconds: Math.round((dueAt - Date.now()) / 1000) }, 'mail postponed by the rate limit')
  }

  const sendOne = (claimed: Claimed): Promise<void> =>
    sendClaimed(claimed).catch(error =>
      log('warn', { mail: claimed.mine.id, err: error }, 'what became of a mail was not saved: it will be sent again')
    )

  const sendClaimed = async ({ mine, name, address }: Claimed): Promise<void> => {
    const about = { mail: mine.id, kind: mine.kind, account: mine.accountId, tries: mine.tries }
    const tryAgain = (afterMs: number, tries: number) => {
      const db = store.beginJob('mail')
      return db.repeatable(() => store.mails.putOff(db, mine, { dueAt: Date.now() + afterMs, tries }))
    }
    try {
      const letter = writeLetter(mine, { name, site: config.site, link: await linkOf(store.beginJob('mail'), mine) })
      const signal = AbortSignal.any([ending.signal, AbortSignal.timeout(SEND_MS)])
      await send(letter, { id: mine.id, to: { name: nameInMail(name), address } }, signal)
      log('info', about, 'a mail was sent')
    } catch (error) {
      if (ending.signal.aborted) return void (await tryAgain(0, mine.tries - 1))
      const { refused, why } = explain(error)
      if (!refused && Date.now() - mine.queuedAt < GIVE_UP_MS) {
        const waitMs = retryMs(mine.tries)
        log('warn', { ...about, ...why, waitSeconds: Math.round(waitMs / 1000) }, 'a mail was not sent yet')
        return void (await tryAgain(waitMs, mine.tries))
      }
      log('warn', { ...about, ...why }, refused ? 'a mail was refused' : 'a mail was given up')
    }
    // Retried until the claim ends, as another server would then send the mail again.
    const db = store.beginJob('mail', mine.dueAt - Date.now())
    await db.repeatable(() => store.mails.remove(db, mine.id))
  }

  // An outage (an AppError) has its own lines in the log.
  const failed = (error: unknown) =>
    log(
      error instanceof AppError ? 'debug' : 'warn',
      { err: error },
      'the mails to be sent could not be read or written'
    )

  /** Whether there may be more. */
  const sendDue = async (): Promise<boolean> => {
    if (!lifecycle.isSchemaFit) return false
    const due = await store.mails.due(store.beginJob('mail'), Date.now(), BATCH)
    const sending: Promise<void>[] = []
    // One claim at a time, so that free slots are taken in the order of the queue.
    for (const mail of due) {
      if (stopped) break
      const claimed = await claim(mail).catch(failed)
      if (claimed) sending.push(sendOne(claimed))
    }
    await Promise.all(sending)
    return due.length === BATCH
  }

  const plan = (afterMs: number) => {
    timer = setTimeout(() => {
      underWay = sendDue()
        .catch(failed)
        .then(hasMore => {
          if (!stopped) plan(hasMore ? SOON_MS : EVERY_MS * (0.75 + Math.random() / 2))
        })
    }, afterMs).unref()
  }
  plan(EVERY_MS * Math.random())

  return async () => {
    stopped = true
    clearTimeout(timer)
    const late = setTimeout(() => ending.abort(), FINISH_MS)
    await underWay
    clearTimeout(late)
  }
}
