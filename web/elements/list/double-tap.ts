// Cancels the second tap of a double tap if the first one's control has closed, moved or opened another page, and so
// uncovered a list.

/** The most time between the two taps of a double tap, and their greatest distance. A mouse stays where it is. */
const DOUBLE_TAP_MS = 500
const DOUBLE_TAP_PX = 24
const DOUBLE_CLICK_PX = 3
const STORAGE_KEY = 'carrinho-tap'

interface Tap {
  x: number
  y: number
  /** Since the epoch, so that it holds on the next page. */
  at: number
  control?: Element | null
}

/** The latest tap, unless it was a tick, which moves nothing. */
let first: Tap | null = null
let isMouse = false

function checkTap(event: MouseEvent): void {
  const control = (event.target as Element).closest('label, button, a, summary')
  const tap = { x: event.clientX, y: event.clientY, at: Date.now() - performance.now() + event.timeStamp, control }
  const isStray =
    first &&
    first.control !== control &&
    Math.abs(tap.at - first.at) < DOUBLE_TAP_MS &&
    Math.hypot(tap.x - first.x, tap.y - first.y) < (isMouse ? DOUBLE_CLICK_PX : DOUBLE_TAP_PX)
  if (isStray && event.detail > 0 && control?.closest('item-list, guest-list')) {
    event.preventDefault()
    event.stopPropagation()
  } else first = control?.matches('.items > li > label') ? null : tap
}

addEventListener('pointerdown', ({ pointerType }) => {
  isMouse = pointerType === 'mouse'
})
// The window comes before the document, where any tap dismisses the first one's message.
addEventListener('click', checkTap, true)

try {
  first = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? 'null')
} catch {
  // Storage is disabled.
}
addEventListener('pagehide', () => {
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(first, ['x', 'y', 'at']))
  } catch {
    // Storage is disabled or full.
  }
})
