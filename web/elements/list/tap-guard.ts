import { t } from '../../shared/texts.ts'
import './double-tap.ts'
import { findEnclosingRowElement } from './item-rows.ts'

/** How long rows stay in place after a tap, so that the next tap does not hit another row. */
export const TAP_PAUSE_MS = 3_000
/** The user's reaction time: a tap this soon after rows moved was aimed at another row. */
const REACTION_MS = 350

/**
 * Protects the user's taps on a list: decides when its rows may move, and cancels a tap that was aimed at something else.
 */
export class MovingRowTapGuard {
  private pausedUntil = 0
  private isPressed = false
  /** The row in which a tap began, or the list itself if the tap is to be cancelled. */
  private pressed: Element | null = null
  /** When each row last moved, by its id. The key `undefined` is for the controls between the rows, which move with any. */
  private readonly movedAt = new Map<string | undefined, number>()

  /** Must be created before other click listeners are added to the list. */
  constructor(list: HTMLElement) {
    list.addEventListener('pointerdown', event => {
      this.isPressed = true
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
