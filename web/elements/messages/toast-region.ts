import { createElement, createNonSubmitButton, querySelectorOrThrow } from '../../shared/dom.ts'
import { isImeComposing } from '../../shared/ime-composition.ts'
import { t } from '../../shared/texts.ts'

/** A toast is visible for the base time, and for the time that its characters take to read. */
const BASE_VISIBLE_MS = 6_000
const CHARACTER_MS = 60
const USER_EVENTS = ['click', 'input', 'visibilitychange']

export type ToastKind = 'success' | 'error' | 'info'
type Undo = () => Promise<void>

/** An extra button beside a toast's message. */
export interface ToastAction {
  text: string
  onClick: () => Promise<void>
}

/**
 * The live region for a page's messages. It is at the window's bottom edge, so that nothing moves under the user's thumb.
 * A message disappears with the next action or after a while, but an error stays until it is tapped.
 */
class ToastRegion extends HTMLElement {
  private timer?: number
  /** The element that had the focus when the toast appeared. */
  private previousFocus: Element | null = null
  /** A touch screen leaves `:hover` on the last place that was tapped. */
  private isTouch = false

  connectedCallback(): void {
    this.hideLater()
    // Some pages replace the content with a message that the server rendered.
    new MutationObserver(() => this.hideLater()).observe(this, { childList: true })
    this.addEventListener('pointerover', ({ pointerType }) => {
      this.isTouch = pointerType === 'touch'
    })
    document.addEventListener('keydown', this.onKey)
    for (const eventType of USER_EVENTS) document.addEventListener(eventType, this.onUserAction, true)
    for (const eventType of ['resize', 'scroll'])
      window.visualViewport?.addEventListener(eventType, this.stayAboveKeyboard)
  }

  show(text: string, kind: ToastKind, undo?: Undo, actions: ToastAction[] = []): void {
    this.previousFocus = this.contains(document.activeElement) ? null : document.activeElement
    const note = createElement('div', `note ${kind}`)
    note.append(createElement('p', '', text))
    for (const action of actions) note.append(this.createButton('plain act', action.text, action.onClick))
    if (undo) {
      const button = this.createButton('plain act undo', t('undo.button'), undo)
      button.setAttribute('aria-keyshortcuts', 'Control+Z')
      note.append(button)
    }
    this.replaceChildren(note)
  }

  /** Gives a message to screen readers only. A visible one stays. */
  announce(text: string): void {
    this.querySelector('.unseen')?.remove()
    this.append(createElement('p', 'unseen', text))
  }

  private hideLater(): void {
    clearTimeout(this.timer)
    const length = this.textContent?.replace(/\s+/g, ' ').trim().length
    // Outside a list, information may say why the page has opened, perhaps in the background.
    const isExplanation = !document.getElementById('list') && this.querySelector('.info > p:only-child')
    if (!length || isExplanation || this.querySelector('.error')) return
    // Finding a receipt takes longer than reading.
    const isInUse = () =>
      this.querySelector('.paid') || this.matches(':focus-within') || (this.matches(':hover') && !this.isTouch)
    this.timer = setTimeout(() => (isInUse() ? this.hideLater() : this.hide()), BASE_VISIBLE_MS + length * CHARACTER_MS)
  }

  private createButton(className: string, text: string, onClick: () => Promise<void>): HTMLButtonElement {
    const button = createNonSubmitButton(className, text, () => {
      if (button.hasAttribute('aria-disabled')) return
      button.setAttribute('aria-disabled', 'true')
      void onClick().finally(() => button.removeAttribute('aria-disabled'))
    })
    return button
  }

  private hide(): void {
    const hadFocus = this.contains(document.activeElement)
    this.replaceChildren()
    if (hadFocus) (this.previousFocus as HTMLElement | null)?.focus()
  }

  /** Leaving the page counts too, because a locked phone stops the timer. */
  private readonly onUserAction = ({ type, target }: Event): void => {
    if (type === 'visibilitychange' && !document.hidden) return
    const element = target as Element
    if (this.contains(element) ? !element.closest('button, input') : !this.querySelector('.error')) this.hide()
  }

  /** A phone's keyboard covers the page, and would hide anything fixed to the bottom edge. */
  private readonly stayAboveKeyboard = (): void => {
    if (!window.visualViewport) return
    const { height, offsetTop } = window.visualViewport
    const coveredPx = document.documentElement.clientHeight - height - offsetTop
    document.documentElement.style.setProperty('--keyboard', `${Math.max(0, Math.round(coveredPx))}px`)
  }

  private readonly onKey = (event: KeyboardEvent): void => {
    const { key, ctrlKey, metaKey, shiftKey, altKey, target } = event
    if (isImeComposing(event) || altKey) return
    const isCommand = ctrlKey !== metaKey
    if (key === 'Escape') this.hide()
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

const getToastRegion = () => querySelectorOrThrow<ToastRegion>(document, 'toast-region')

export const showToast = (text: string, kind: ToastKind, undo?: Undo, actions?: ToastAction[]): void =>
  getToastRegion().show(text, kind, undo, actions)

export const announce = (text: string): void => getToastRegion().announce(text)
