// The notices above a list (`#questions`). Each stays until its cause is gone or the user has dealt with it.

import { type Entry, isPending } from '../outbox/entry.ts'
import { goToLogin, onOutboxChange, outbox, store } from '../outbox/page-outbox.ts'
import { isHeld, isStuck } from '../outbox/schedule.ts'
import { isSharedComputer } from '../shared/account.ts'
import { get, make, makeButton } from '../shared/dom.ts'
import type { SiteState } from '../shared/probe.ts'
import { languageOfPage, say } from '../shared/texts.ts'
import type { Offer } from './list-actions.ts'

/** With so many notices, one button dismisses them all. */
const MANY_NOTICES = 3

type Control = HTMLElement | false | undefined

let siteState: SiteState = 'signedIn'
let shownHtml = ''

function createLine(
  className: string,
  text: string,
  entries: readonly Entry[] = [],
  ...controls: Control[]
): HTMLElement {
  const line = make('p', className)
  line.append(make('span', '', text))
  if (entries.length > 0) line.dataset.keys = entries.map(({ key }) => key).join(' ')
  for (const control of controls) if (control) line.append(' ', control)
  return line
}

const button = (text: string, onClick: () => unknown): HTMLElement => makeButton('second', text, onClick)
const link = (text: string, href: string): HTMLElement => Object.assign(make('a', 'button second', text), { href })

function describePage(): HTMLElement[] {
  const lines: HTMLElement[] = []
  const { saved } = document.body.dataset
  if (saved) {
    const time = new Date(Number(saved)).toLocaleString(languageOfPage(), { dateStyle: 'short', timeStyle: 'short' })
    lines.push(createLine('hint', say('list.js.savedAt', { time })))
  }
  if (siteState === 'signedOut') {
    const login = link(say('nav.login'), '/login')
    login.addEventListener('click', event => {
      event.preventDefault()
      goToLogin()
    })
    lines.push(createLine('wrong', say('list.js.signedOut'), [], login))
  }
  if (siteState === 'intercepted' || outbox.isIntercepted) {
    lines.push(
      createLine(
        'wrong',
        say('list.js.intercepted'),
        [],
        button(say('list.js.reload'), () => location.reload())
      )
    )
  }
  // On a shared computer every change is volatile, which matters only when one has to wait.
  const isAtRisk = (entry: Entry) => !isSharedComputer() || (isPending(entry) && entry.hasWaited)
  if (store.volatile.some(isAtRisk)) lines.push(createLine('wrong', say('list.js.notLasting')))
  if (outbox.isPaused) {
    const { pending } = outbox
    const resume = pending.length > 0 && button(say('list.js.sendAnyway'), () => outbox.resume())
    lines.push(createLine('hint', say('list.js.unreadable'), pending, resume))
  }
  return lines
}

function describePending(): HTMLElement[] {
  const held = outbox.pending.filter(isHeld)
  const stuck = outbox.pending.filter(entry => isStuck(entry) && !isHeld(entry))
  const decide = (text: string, entries: readonly Entry[], yes: string, no: string) =>
    createLine(
      '',
      text,
      entries,
      button(yes, () => outbox.retry(entries)),
      button(no, () => outbox.discard(entries))
    )
  const lines = stuck.map(entry => {
    const text = say('list.js.stuck', { type: entry.name, reason: entry.failures?.reason || say('list.js.blocked') })
    return decide(text, [entry], say('list.js.retry'), say('list.js.discard'))
  })
  if (held.length === 0) return lines
  return [
    decide(say('list.js.old', { count: held.length }), held, say('list.js.send'), say('list.js.forget')),
    ...lines
  ]
}

function describeRefused(entry: Entry): HTMLElement {
  const { name, action, fields, list, refusal, outcome } = entry
  const changes = document.querySelector('item-list')?.changes
  const field = document.querySelector<HTMLTextAreaElement>('#quick textarea')
  const {
    action: offer,
    removedBy,
    error,
    rows
  } = (outcome?.json ?? {}) as {
    action?: Offer
    removedBy?: number
    error?: string
    rows?: { name: string; outcome: string }[]
  }
  /** The new entry is stored before this one is dismissed. A second press does nothing. */
  const resolve = (text: string, act: () => unknown) => {
    const control = button(text, () => {
      control.remove()
      act()
      void outbox.discard([entry])
    })
    return control
  }
  const dismiss = (text: string) => button(text, () => outbox.discard([entry]))

  if (outcome?.isAccepted && (action === '' || action === 'mais')) {
    const itemName = rows?.find(row => row.outcome === 'present')?.name ?? name
    const accept = offer && changes && resolve(offer.text, () => changes.acceptOffer(entry, offer, itemName))
    return createLine('wrong', refusal ?? '', [entry], accept, dismiss(say('pending.leave')))
  }
  const rewrite = (input: HTMLTextAreaElement) => {
    input.value = [input.value, fields.entry].filter(Boolean).join('\n')
    input.focus()
  }
  const reason = refusal || say(outcome?.isAccepted ? 'list.js.partlyCleared' : 'list.js.noItem')
  // The item's page shows both values, and asks which is to be.
  const isEditable = /^artigo\/\d+$/.test(action) && (!outcome || error === 'conflict' || error === 'invalid')
  return createLine(
    'wrong',
    say('list.js.refused', { type: name, reason }),
    [entry],
    isEditable && link(say('list.edit'), `${list}/${action}?${new URLSearchParams(fields)}`),
    action === '' && field !== null && resolve(say('list.js.rewrite'), () => rewrite(field)),
    removedBy !== undefined && changes && resolve(say('undo.button'), () => changes.undo(entry, removedBy)),
    dismiss(say('list.js.forget'))
  )
}

function showNotices(): void {
  const refused = outbox.entries.filter(({ refusal }) => refusal !== undefined)
  const lines = [...describePage(), ...describePending(), ...refused.map(describeRefused)]
  if (refused.length >= MANY_NOTICES) {
    lines.push(
      createLine(
        '',
        '',
        refused,
        button(say('list.js.forgetAll'), () => outbox.discard(refused))
      )
    )
  }
  const html = lines.map(line => line.outerHTML).join('')
  if (html === shownHtml) return
  shownHtml = html
  const area = get(document, '#questions')
  const hadFocus = area.contains(document.activeElement)
  const replace = () => area.replaceChildren(...lines)
  const list = document.querySelector('item-list')
  if (list?.keepPlace) list.keepPlace(replace)
  else replace()
  if (hadFocus) document.querySelector<HTMLElement>('#questions button, #list li input')?.focus({ preventScroll: true })
}

export function reportSiteState(state: SiteState): void {
  siteState = state
  showNotices()
}

if (document.getElementById('questions')) {
  onOutboxChange(showNotices)
  document.addEventListener('items-changed', showNotices)
  showNotices()
}
