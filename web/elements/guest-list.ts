import { askOnce } from '../shared/ask.ts'
import { parsePage, setText } from '../shared/dom.ts'
import { boxIn, rowOf } from './item-rows.ts'
import { describeChange, seenOn } from './others.ts'
import { holdRows } from './steady-rows.ts'

const withinMs = 10_000
const everyMs = 5_000
/** The site is away, or was asked too often from this network. */
const laterMs = 30_000
/** Nothing moves sooner after a tap. */
const quietMs = 3_000

/**
 * The list of a guest, who has no session, and so no stream: while it is seen it asks for its page again, and shows what others did.
 * What the guest ticked and did not save yet stays as it is.
 */
class GuestList extends HTMLElement {
  private timer?: number
  private touchedAt = Number.NEGATIVE_INFINITY

  connectedCallback(): void {
    for (const type of ['pointerdown', 'keydown', 'change']) {
      this.addEventListener(type, () => {
        this.touchedAt = performance.now()
      })
    }
    document.addEventListener('visibilitychange', () => void this.look())
    this.lookIn(everyMs)
  }

  private lookIn(ms: number): void {
    clearTimeout(this.timer)
    this.timer = setTimeout(() => void this.look(), ms)
  }

  private async look(): Promise<void> {
    clearTimeout(this.timer)
    if (document.hidden) return
    const answer = await askOnce(this.getAttribute('src') ?? '', { headers: { accept: 'text/html' }, withinMs })
    // The link opens nothing any more, and the page says why.
    if (answer?.status === 410 || answer?.status === 404) return location.reload()
    const fresh = answer?.ok ? parsePage(answer.text).querySelector('guest-list') : null
    if (fresh && performance.now() - this.touchedAt > quietMs) this.show(fresh)
    this.lookIn(fresh ? everyMs : laterMs)
  }

  private show(fresh: Element): void {
    if (fresh.innerHTML === this.innerHTML) return
    const pressed = new Map(
      this.boxes.filter(box => box.checked !== box.defaultChecked).map(box => [box.value, box.checked])
    )
    const focused = this.contains(document.activeElement) ? rowOf(document.activeElement) : null
    const before = seenOn(this)
    const putBack = holdRows(this)
    this.replaceChildren(...Array.from(fresh.childNodes))
    for (const box of this.boxes) box.checked = pressed.get(box.value) ?? box.checked
    if (focused) boxIn(document.getElementById(focused.id))?.focus({ preventScroll: true })
    putBack()
    setText(document.getElementById('others'), describeChange(before, seenOn(this)))
  }

  private get boxes(): HTMLInputElement[] {
    return Array.from(this.querySelectorAll<HTMLInputElement>('input[name="done"]'))
  }
}

customElements.define('guest-list', GuestList)
