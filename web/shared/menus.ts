/**
 * Menus are `<details class="menu">`, which open and close natively. This also closes them on Escape, and on a click or
 * focus elsewhere. A tap on a row that closes a menu, the list switcher or an item's panel does nothing else.
 */

const closeMenus = (shouldClose: (menu: Element) => boolean): void => {
  for (const menu of document.querySelectorAll('details.menu[open]'))
    if (shouldClose(menu)) menu.removeAttribute('open')
}

/** The tap began on a row while a menu or panel was open. Recorded at pointerdown, as they close before the click. */
let isClosing = false

addEventListener(
  'pointerdown',
  ({ target }) => {
    const open = document.querySelector('details.menu[open], .switcher, .items .panel')
    isClosing = open !== null && !open.contains(target as Node) && (target as Element).closest('.items label') !== null
  },
  true
)

addEventListener(
  'click',
  event => {
    // A keyboard click has no pointerdown before it.
    if (isClosing && event.detail > 0) event.preventDefault()
    isClosing = false
  },
  true
)

for (const eventType of ['click', 'focusin']) {
  addEventListener(eventType, ({ target }) => closeMenus(menu => !menu.contains(target as Node)), true)
}

addEventListener('keydown', ({ key }) => {
  if (key !== 'Escape') return
  closeMenus(menu => {
    if (menu.contains(document.activeElement)) menu.querySelector('summary')?.focus()
    return true
  })
})

export {}
