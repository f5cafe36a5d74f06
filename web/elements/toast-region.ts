import { isComposing } from '../shared/composing.ts'
import { get, make, makeButton } from '../shared/dom.ts'
import { say } from '../shared/texts.ts'

const shownMs = 8_000

type Kind = 'success' | 'error' | 'info'
type Undo = () => Promise<void>

/** Another button beside a message. */
interface Action {
  text: string
  act: () => Promise<void>
}

/**
 * Where a list's page says what happened, the one place that screen readers listen to: at the window's bottom edge, so that no
 * control is covered and nothing moves under the thumb. What can be undone stays until something else is done.
 */
class ToastRegion extends HTMLElement {
  private timer?: number
  /** What was done on this page and can be undone, the latest last. */
  private readonly undos: Undo[] = []
  /** The element that had the focus when the toast appeared. */
  private origin: Element | null = null

  connectedCallback(): void {
    if (this.isOver && !this.querySelector('button')) this.hideLater()
    document.addEventListener('keydown', this.onKey)
    for (const act of ['click', 'input']) document.addEventListener(act, this.onAct, true)
    for (const change of ['resize', 'scroll']) window.visualViewport?.addEventListener(change, this.stayAboveKeyboard)
  }

  disconnectedCallback(): void {
    document.removeEventListener('keydown', this.onKey)
    for (const act of ['click', 'input']) document.removeEventListener(act, this.onAct, true)
    for (const change of ['resize', 'scroll'])
      window.visualViewport?.removeEventListener(change, this.stayAboveKeyboard)
  }

  show(text: string, kind: Kind, undo?: Undo, action?: Action): void {
    this.origin = this.contains(document.activeElement) ? null : document.activeElement
    const note = make('div', `note ${kind}`)
    note.append(make('p', '', text))
    if (action) note.append(this.button('plain act', action.text, action.act))
    if (undo) {
      this.undos.push(undo)
      const button = this.button('plain act undo', say('undo.button'), () => this.undo(undo))
      button.setAttribute('aria-keyshortcuts', 'Control+Z')
      note.append(button)
    }
    this.replaceChildren(note)
    clearTimeout(this.timer)
    if (!undo && !action) this.hideLater()
  }

  private hideLater(): void {
    this.timer = setTimeout(() => this.hide(), shownMs)
  }

  private button(className: string, text: string, act: () => Promise<void>): HTMLButtonElement {
    const button = makeButton(className, text, () => {
      button.setAttribute('aria-disabled', 'true')
      void act().finally(() => button.removeAttribute('aria-disabled'))
    })
    return button
  }

  /** True on a list's page, where the toast floats. Elsewhere it stays, as hiding it would shift the page. */
  private get isOver(): boolean {
    return this.matches('.bar + toast-region')
  }

  private hide(): void {
    clearTimeout(this.timer)
    const hadFocus = this.contains(document.activeElement)
    this.replaceChildren()
    if (hadFocus) (this.origin as HTMLElement | null)?.focus()
  }

  private undo(undo: Undo): Promise<void> {
    const at = this.undos.indexOf(undo)
    if (at >= 0) this.undos.splice(at, 1)
    return undo()
  }

  /** Any other action hides the toast. An error stays until it is tapped. */
  private readonly onAct = ({ target }: Event): void => {
    const on = target as Element
    const isHere = this.contains(on)
    if (this.isOver && (isHere ? !on.closest('button') : !this.querySelector('.error'))) this.hide()
  }

  /** A phone's keyboard lies over the page, and would hide what is fixed to the bottom edge. */
  private readonly stayAboveKeyboard = (): void => {
    if (!window.visualViewport) return
    const { height, offsetTop } = window.visualViewport
    const hidden = document.documentElement.clientHeight - height - offsetTop
    this.style.setProperty('--keyboard', `${Math.max(0, Math.round(hidden))}px`)
  }

  private readonly onKey = (event: KeyboardEvent): void => {
    const { key, ctrlKey, metaKey, shiftKey, altKey, target } = event
    if (isComposing(event) || altKey) return
    const isCommand = ctrlKey !== metaKey
    if (key === 'Escape' && this.isOver) this.hide()
    else if (key === 'Tab' && !isCommand) this.onTab(event)
    else if (key.toLowerCase() === 'z' && isCommand && !shiftKey && !isText(target)) this.undoLast(event)
  }

  private undoLast(event: KeyboardEvent): void {
    const undo = this.undos[this.undos.length - 1]
    // A message that the server rendered has its Undo button in a form.
    const button = this.querySelector<HTMLButtonElement>('form .undo')
    if (!undo && !button) return
    event.preventDefault()
    if (undo) void this.undo(undo)
    else button?.click()
  }

  /** The buttons come next after what was just used, wherever on the page that is. */
  private onTab(event: KeyboardEvent): void {
    const buttons = Array.from(this.querySelectorAll('button'))
    const { activeElement } = document
    if (!event.shiftKey && activeElement === this.origin && buttons[0]) {
      event.preventDefault()
      buttons[0].focus()
    } else if (activeElement === buttons[event.shiftKey ? 0 : buttons.length - 1] && this.origin?.isConnected) {
      // Tab then moves on from the origin, and Shift+Tab stops on it.
      ;(this.origin as HTMLElement).focus()
      if (event.shiftKey) event.preventDefault()
    }
  }
}

/** Where Ctrl+Z undoes what was typed. */
const isText = (target: EventTarget | null): boolean =>
  (target as Element | null)?.matches?.('textarea, input:not([type="checkbox"]), select') ?? false

declare global {
  interface HTMLElementTagNameMap {
    'toast-region': ToastRegion
  }
}
customElements.define('toast-region', ToastRegion)

/** @param undo undoes what is said; with it, or another button, the message stays until something else is done */
export const toast = (text: string, kind: Kind, undo?: Undo, action?: Action): void =>
  get<ToastRegion>(document, 'toast-region').show(text, kind, undo, action)
