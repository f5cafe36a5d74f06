import { createElement, createNonSubmitButton, querySelectorOrThrow } from '../../shared/dom.ts'
import { isImeComposing } from '../../shared/ime-composition.ts'
import { t } from '../../shared/texts.ts'

const VISIBLE_MS = 8_000

export type ToastKind = 'success' | 'error' | 'info'
type Undo = () => Promise<void>

/** An extra button beside a toast's message. */
export interface ToastAction {
  text: string
  onClick: () => Promise<void>
}

/**
 * The live region for a list page's messages. It is at the window's bottom edge, so that no control is covered and
 * nothing moves under the user's thumb. A toast with Undo shrinks to that button, and stays until the next action.
 */
class ToastRegion extends HTMLElement {
  private timer?: number
  /** The element that had the focus when the toast appeared. */
  private previousFocus: Element | null = null

  connectedCallback(): void {
    if (this.isFloating && !this.querySelector('button')) this.hideLater()
    document.addEventListener('keydown', this.onKey)
    for (const eventType of ['click', 'input']) document.addEventListener(eventType, this.onUserAction, true)
    for (const eventType of ['resize', 'scroll'])
      window.visualViewport?.addEventListener(eventType, this.stayAboveKeyboard)
  }

  disconnectedCallback(): void {
    document.removeEventListener('keydown', this.onKey)
    for (const eventType of ['click', 'input']) document.removeEventListener(eventType, this.onUserAction, true)
    for (const eventType of ['resize', 'scroll'])
      window.visualViewport?.removeEventListener(eventType, this.stayAboveKeyboard)
  }

  show(text: string, kind: ToastKind, undo?: Undo, actions: ToastAction[] = [], title = ''): void {
    this.previousFocus = this.contains(document.activeElement) ? null : document.activeElement
    const note = createElement('div', `note ${kind}`)
    const message = createElement('p', '', text)
    if (title) message.prepend(createElement('strong', '', title), ' ')
    note.append(message)
    for (const action of actions) note.append(this.createButton('plain act', action.text, action.onClick))
    if (undo) {
      const button = this.createButton('plain act undo', t('undo.button'), undo)
      button.setAttribute('aria-keyshortcuts', 'Control+Z')
      note.append(button)
    }
    this.replaceChildren(note)
    clearTimeout(this.timer)
    if (actions.length > 0) return
    if (!undo) this.hideLater()
    else this.timer = setTimeout(() => note.classList.add('compact'), VISIBLE_MS)
  }

  /** Hides the toast if it has a title, as only the one after the last tick does. */
  hideTitled(): void {
    if (this.querySelector('strong')) this.hide()
  }

  private hideLater(): void {
    this.timer = setTimeout(() => this.hide(), VISIBLE_MS)
  }

  private createButton(className: string, text: string, onClick: () => Promise<void>): HTMLButtonElement {
    const button = createNonSubmitButton(className, text, () => {
      if (button.hasAttribute('aria-disabled')) return
      button.setAttribute('aria-disabled', 'true')
      void onClick().finally(() => button.removeAttribute('aria-disabled'))
    })
    return button
  }

  /** True on a list's page, where the toast floats. Elsewhere it stays, as hiding it would shift the page. */
  private get isFloating(): boolean {
    return this.matches('.bar + toast-region')
  }

  private hide(): void {
    clearTimeout(this.timer)
    const hadFocus = this.contains(document.activeElement)
    this.replaceChildren()
    if (hadFocus) (this.previousFocus as HTMLElement | null)?.focus()
  }

  /** Any other action hides the toast. An error stays until it is tapped. */
  private readonly onUserAction = ({ target }: Event): void => {
    const element = target as Element
    const isInside = this.contains(element)
    if (this.isFloating && (isInside ? !element.closest('button') : !this.querySelector('.error'))) this.hide()
  }

  /** A phone's keyboard covers the page, and would hide anything fixed to the bottom edge. */
  private readonly stayAboveKeyboard = (): void => {
    if (!window.visualViewport) return
    const { height, offsetTop } = window.visualViewport
    const coveredPx = document.documentElement.clientHeight - height - offsetTop
    this.style.setProperty('--keyboard', `${Math.max(0, Math.round(coveredPx))}px`)
  }

  private readonly onKey = (event: KeyboardEvent): void => {
    const { key, ctrlKey, metaKey, shiftKey, altKey, target } = event
    if (isImeComposing(event) || altKey) return
    const isCommand = ctrlKey !== metaKey
    if (key === 'Escape' && this.isFloating) this.hide()
    else if (key === 'Tab' && !isCommand) this.onTab(event)
    else if (key.toLowerCase() === 'z' && isCommand && !shiftKey && !isTextField(target)) this.undoLast(event)
  }

  private undoLast(event: KeyboardEvent): void {
    const undo = document.querySelector('item-list')?.changes.findUndo()
    // A message that the server rendered has its Undo button in a form.
    const button = this.querySelector<HTMLButtonElement>('form .undo')
    if (!undo && !button) return
    event.preventDefault()
    if (undo) void undo()
    else button?.click()
  }

  /**
   * Puts the toast's buttons next in the tab order after the control that was just used, wherever that is on the page.
   */
  private onTab(event: KeyboardEvent): void {
    const buttons = Array.from(this.querySelectorAll('button'))
    const { activeElement } = document
    if (!event.shiftKey && activeElement === this.previousFocus && buttons[0]) {
      event.preventDefault()
      buttons[0].focus()
    } else if (activeElement === buttons[event.shiftKey ? 0 : buttons.length - 1] && this.previousFocus?.isConnected) {
      // Tab then moves on from the previously focused element, and Shift+Tab stops on it.
      ;(this.previousFocus as HTMLElement).focus()
      if (event.shiftKey) event.preventDefault()
    }
  }
}

/** Whether the target is a form control in which Ctrl+Z undoes typing. */
const isTextField = (target: EventTarget | null): boolean =>
  (target as Element | null)?.matches?.('textarea, input:not([type="checkbox"]), select') ?? false

declare global {
  interface HTMLElementTagNameMap {
    'toast-region': ToastRegion
  }
}
customElements.define('toast-region', ToastRegion)

/**
 * Shows a message at the bottom of the page. With `undo` or `actions` it has buttons, and stays until the user's next
 * action.
 */
export const showToast = (text: string, kind: ToastKind, undo?: Undo, actions?: ToastAction[], title?: string): void =>
  querySelectorOrThrow<ToastRegion>(document, 'toast-region').show(text, kind, undo, actions, title)
