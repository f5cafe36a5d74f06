// The notices above a list (`#questions`). Each stays until its cause is gone or the user has dealt with it.

import { isPendingEntry, type OutboxEntry } from '../outbox/entry.ts'
import { entryStore, goToLogin, onOutboxChange, outbox } from '../outbox/page-outbox.ts'
import { isHeldForConfirmation, isStuckEntry } from '../outbox/schedule.ts'
import { isSharedComputer } from '../shared/account.ts'
import { createElement, createPlainButton, queryRequired } from '../shared/dom.ts'
import type { SiteState } from '../shared/probe.ts'
import { getPageLocale, t } from '../shared/texts.ts'
import type { FollowUpAction } from './list-actions.ts'

/** From this many notices on, one button dismisses them all. */
const DISMISS_ALL_THRESHOLD = 3

type Control = HTMLElement | false | undefined

let siteState: SiteState = 'signedIn'
let shownHtml = ''

function createLine(
  className: string,
  text: string,
  entries: readonly OutboxEntry[] = [],
  ...controls: Control[]
): HTMLElement {
  const line = createElement('p', className)
  line.append(createElement('span', '', text))
  if (entries.length > 0) line.dataset.keys = entries.map(({ key }) => key).join(' ')
  for (const control of controls) if (control) line.append(' ', control)
  return line
}

const createButton = (text: string, onClick: () => unknown): HTMLElement => createPlainButton('second', text, onClick)
const createLink = (text: string, href: string): HTMLElement =>
  Object.assign(createElement('a', 'button second', text), { href })

function createPageNotices(): HTMLElement[] {
  const lines: HTMLElement[] = []
  const { saved } = document.body.dataset
  if (saved) {
    const time = new Date(Number(saved)).toLocaleString(getPageLocale(), { dateStyle: 'short', timeStyle: 'short' })
    lines.push(createLine('hint', t('list.js.savedAt', { time })))
  }
  if (siteState === 'signedOut') {
    const login = createLink(t('nav.login'), '/login')
    login.addEventListener('click', event => {
      event.preventDefault()
      goToLogin()
    })
    lines.push(createLine('wrong', t('list.js.signedOut'), [], login))
  }
  if (siteState === 'intercepted' || outbox.isIntercepted) {
    lines.push(
      createLine(
        'wrong',
        t('list.js.intercepted'),
        [],
        createButton(t('list.js.reload'), () => location.reload())
      )
    )
  }
  // On a shared computer every change is volatile, which matters only when one has to wait.
  const isAtRisk = (entry: OutboxEntry) => !isSharedComputer() || (isPendingEntry(entry) && entry.hasWaited)
  if (entryStore.volatile.some(isAtRisk)) lines.push(createLine('wrong', t('list.js.notLasting')))
  if (outbox.isPaused) {
    const { pending } = outbox
    const resume = pending.length > 0 && createButton(t('list.js.sendAnyway'), () => outbox.resume())
    lines.push(createLine('hint', t('list.js.unreadable'), pending, resume))
  }
  return lines
}

function createPendingNotices(): HTMLElement[] {
  const held = outbox.pending.filter(isHeldForConfirmation)
  const stuck = outbox.pending.filter(entry => isStuckEntry(entry) && !isHeldForConfirmation(entry))
  const createChoice = (text: string, entries: readonly OutboxEntry[], retryLabel: string, discardLabel: string) =>
    createLine(
      '',
      text,
      entries,
      createButton(retryLabel, () => outbox.retry(entries)),
      createButton(discardLabel, () => outbox.discard(entries))
    )
  const lines = stuck.map(entry => {
    const text = t('list.js.stuck', { type: entry.name, reason: entry.failures?.reason || t('list.js.blocked') })
    return createChoice(text, [entry], t('list.js.retry'), t('list.js.discard'))
  })
  if (held.length === 0) return lines
  return [
    createChoice(t('list.js.old', { count: held.length }), held, t('list.js.send'), t('list.js.forget')),
    ...lines
  ]
}

function createRejectionNotice(entry: OutboxEntry): HTMLElement {
  const { name, action, fields, list, refusal, outcome } = entry
  const changes = document.querySelector('item-list')?.changes
  const field = document.querySelector<HTMLTextAreaElement>('#quick textarea')
  const {
    action: offer,
    removedBy,
    error,
    rows
  } = (outcome?.json ?? {}) as {
    action?: FollowUpAction
    removedBy?: number
    error?: string
    rows?: { name: string; outcome: string }[]
  }
  /** The new entry is stored before this one is dismissed. A second press does nothing. */
  const createResolveButton = (text: string, onResolve: () => unknown) => {
    const control = createButton(text, () => {
      control.remove()
      onResolve()
      void outbox.discard([entry])
    })
    return control
  }
  const createDismissButton = (text: string) => createButton(text, () => outbox.discard([entry]))

  if (outcome?.isAccepted && (action === '' || action === 'mais')) {
    const itemName = rows?.find(row => row.outcome === 'present')?.name ?? name
    const accept =
      offer && changes && createResolveButton(offer.text, () => changes.runFollowUp(entry, offer, itemName))
    return createLine('wrong', refusal ?? '', [entry], accept, createDismissButton(t('pending.leave')))
  }
  const rewrite = (input: HTMLTextAreaElement) => {
    input.value = [input.value, fields.entry].filter(Boolean).join('\n')
    input.focus()
  }
  const reason = refusal || t(outcome?.isAccepted ? 'list.js.partlyCleared' : 'list.js.noItem')
  // The item's page shows both values, and lets the user choose.
  const isEditable = /^artigo\/\d+$/.test(action) && (!outcome || error === 'conflict' || error === 'invalid')
  return createLine(
    'wrong',
    t('list.js.refused', { type: name, reason }),
    [entry],
    isEditable && createLink(t('list.edit'), `${list}/${action}?${new URLSearchParams(fields)}`),
    action === '' && field !== null && createResolveButton(t('list.js.rewrite'), () => rewrite(field)),
    removedBy !== undefined && changes && createResolveButton(t('undo.button'), () => changes.undo(entry, removedBy)),
    createDismissButton(t('list.js.forget'))
  )
}

function showNotices(): void {
  const rejected = outbox.entries.filter(({ refusal }) => refusal !== undefined)
  const lines = [...createPageNotices(), ...createPendingNotices(), ...rejected.map(createRejectionNotice)]
  if (rejected.length >= DISMISS_ALL_THRESHOLD) {
    lines.push(
      createLine(
        '',
        '',
        rejected,
        createButton(t('list.js.forgetAll'), () => outbox.discard(rejected))
      )
    )
  }
  const html = lines.map(line => line.outerHTML).join('')
  if (html === shownHtml) return
  shownHtml = html
  const area = queryRequired(document, '#questions')
  const hadFocus = area.contains(document.activeElement)
  const replace = () => area.replaceChildren(...lines)
  const list = document.querySelector('item-list')
  if (list?.withStableScroll) list.withStableScroll(replace)
  else replace()
  if (hadFocus) document.querySelector<HTMLElement>('#questions button, #list li input')?.focus({ preventScroll: true })
}

export function showSiteStateNotice(state: SiteState): void {
  siteState = state
  showNotices()
}

if (document.getElementById('questions')) {
  onOutboxChange(showNotices)
  document.addEventListener('items-changed', showNotices)
  showNotices()
}
