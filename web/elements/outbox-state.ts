import type { Entry } from '../outbox/entry.ts'
import { onOutboxChange, outbox } from '../outbox/page.ts'
import { get, make, makeButton, setText } from '../shared/dom.ts'
import { languageOfPage, say } from '../shared/texts.ts'
import type { ItemList } from './item-list.ts'

/** How long the count of sent changes stays visible. */
const shownMs = 10_000

type Button = readonly ['list.js.send' | 'list.js.rewrite' | 'list.js.forget', () => Promise<void>]

/** Shows how many changes wait or were sent. Lists old and refused ones in `#questions`, with buttons to decide. */
class OutboxState extends HTMLElement {
  private timer?: number
  private questions = ''

  connectedCallback(): void {
    onOutboxChange(() => {
      this.tellCount()
      this.ask()
    })
    document.addEventListener('items-changed', () => this.ask())
    if (document.body.dataset.saved) this.ask()
  }

  private tellCount(): void {
    const { old, sent, saved } = outbox
    const waiting = outbox.waiting.filter(entry => entry.refusal === undefined && !old.includes(entry))
    clearTimeout(this.timer)
    if (waiting.some(({ hasWaited }) => hasWaited)) setText(this, say('list.js.unsentCount', { count: waiting.length }))
    else {
      setText(this, sent > 0 ? say('list.js.sent', { sent, saved }) : '')
      this.timer = setTimeout(() => setText(this, ''), shownMs)
    }
  }

  private ask(): void {
    const { old, isLasting } = outbox
    const lines: HTMLElement[] = []
    const { saved } = document.body.dataset
    if (saved) {
      const time = new Date(Number(saved)).toLocaleString(languageOfPage(), { dateStyle: 'short', timeStyle: 'short' })
      lines.push(make('p', 'hint', say('list.js.savedAt', { time })))
    }
    if (!isLasting && outbox.isAway) lines.push(make('p', 'wrong', say('list.js.notLasting')))
    const forget = (entries: readonly Entry[]): Button => ['list.js.forget', () => outbox.forget(entries)]
    if (old.length > 0) {
      const text = say('list.js.old', { count: old.length })
      const line = make('p', '', text)
      line.dataset.keys = old.map(({ key }) => key).join(' ')
      lines.push(withButtons(line, ['list.js.send', () => outbox.renew(old)], forget(old)))
    }
    for (const entry of outbox.waiting) {
      if (entry.refusal === undefined) continue
      const text = say('list.js.refused', { type: entry.name, reason: entry.refusal })
      const buttons: Button[] = entry.action === '' ? [['list.js.rewrite', () => rewrite(entry)]] : []
      const line = make('p', 'wrong', text)
      line.dataset.keys = entry.key
      // The item's page shows both values, and asks which is to be.
      if (/^artigo\/\d+$/.test(entry.action)) {
        const href = `${entry.list}/${entry.action}?${new URLSearchParams(entry.fields)}`
        line.append(' ', Object.assign(make('a', 'button second', say('list.edit')), { href }))
      }
      lines.push(withButtons(line, ...buttons, forget([entry])))
    }
    const questions = lines.map(line => line.textContent).join('\n')
    if (questions === this.questions) return
    this.questions = questions
    get<ItemList>(document, 'item-list').keepPlace(() => get(document, '#questions').replaceChildren(...lines))
  }
}

function withButtons(line: HTMLElement, ...buttons: Button[]): HTMLElement {
  for (const [text, act] of buttons) line.append(' ', makeButton('second', say(text), act))
  return line
}

/** Puts the text of a refused addition back into the field. */
async function rewrite(entry: Entry): Promise<void> {
  const field = get<HTMLTextAreaElement>(document, '#quick textarea')
  field.value = [field.value, entry.fields.entry].filter(Boolean).join('\n')
  field.focus()
  await outbox.forget([entry])
}

customElements.define('outbox-state', OutboxState)
