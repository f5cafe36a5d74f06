import { t } from '../../shared/texts.ts'
import { findEnclosingRowElement } from './item-rows.ts'

/** How long rows stay in place after a tap, so that the next tap does not hit another row. */
export const TAP_PAUSE_MS = 3_000
/** The user's reaction time: a tap this soon after rows moved was aimed at another row. */
const REACTION_MS = 350
/** The most time between the two taps of a double tap, and their greatest distance. A mouse stays where it is. */
const DOUBLE_TAP_MS = 500
const DOUBLE_TAP_PX = 24
const DOUBLE_CLICK_PX = 3

/**
 * Protects the user's taps on a list: decides when its rows may move, and cancels a tap that was aimed at something else.
 */
export class MovingRowTapGuard {
  private pausedUntil = 0
  private isPressed = false
  private isMouse = false
  /** The latest tap on the page, unless it was a tick, which moves nothing. */
  private firstTap: { event: MouseEvent; control: Element | null } | undefined
  /** The row in which a tap began, or the list itself if the tap is to be cancelled. */
  private pressed: Element | null = null
  /** When each row last moved, by its id. The key `undefined` is for the controls between the rows, which move with any. */
  private readonly movedAt = new Map<string | undefined, number>()

  /** Must be created before other click listeners are added to the list. */
  constructor(list: HTMLElement) {
    // The window comes before the document, where any tap dismisses the first one's message.
    addEventListener('click', event => this.checkSecondTap(list, event), true)
    list.addEventListener('pointerdown', event => {
      this.isPressed = true
      this.isMouse = event.pointerType === 'mouse'
      const row = findEnclosingRowElement(event.target)
      this.pressed = performance.now() - (this.movedAt.get(row?.id) ?? -REACTION_MS) < REACTION_MS ? list : row
      this.pause()
    })
    for (const type of ['pointerup', 'pointercancel']) {
      addEventListener(type, () => {
        if (this.isPressed) this.pause()
        this.isPressed = false
      })
    }
    list.addEventListener('keydown', () => this.pause())
    list.addEventListener('click', event => this.checkClick(event), true)
    // Typing outside the list ends the pause, so that a new item appears at once.
    document.addEventListener('input', ({ target }) => {
      if (!list.contains(target as Node)) this.endPause()
    })
  }

  /** The time until rows may move. */
  get remainingMs(): number {
    return this.isPressed ? TAP_PAUSE_MS : Math.max(0, this.pausedUntil - performance.now())
  }

  pause(): void {
    this.pausedUntil = performance.now() + TAP_PAUSE_MS
  }

  endPause(): void {
    this.pausedUntil = 0
  }

  recordMovement(rowIds: readonly string[]): void {
    for (const id of rowIds) this.movedAt.set(id, performance.now()).set(undefined, performance.now())
  }

  /** Cancels the second tap of a double tap if the first one's control has closed or moved, and uncovered the list. */
  private checkSecondTap(list: Element, event: MouseEvent): void {
    const control = (event.target as Element).closest('label, button, a, summary')
    const first = this.firstTap
    const isStray =
      first &&
      first.control !== control &&
      event.timeStamp - first.event.timeStamp < DOUBLE_TAP_MS &&
      Math.hypot(event.clientX - first.event.clientX, event.clientY - first.event.clientY) <
        (this.isMouse ? DOUBLE_CLICK_PX : DOUBLE_TAP_PX)
    if (isStray && event.detail > 0 && list.contains(control)) {
      event.preventDefault()
      event.stopPropagation()
    } else this.firstTap = control?.matches('.items > li > label') ? undefined : { event, control }
  }

  /** Cancels a tap that ends on another row than it began on. Keyboard clicks have `detail` 0. */
  private checkClick(event: MouseEvent): void {
    const startRow = this.pressed
    this.pressed = null
    if (!startRow || startRow === findEnclosingRowElement(event.target) || event.detail === 0) return
    event.preventDefault()
    event.stopImmediatePropagation()
    document.querySelector('toast-region')?.show(t('list.js.tapAgain'), 'info')
  }
}
