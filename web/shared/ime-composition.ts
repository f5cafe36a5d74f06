/**
 * Whether the key belongs to an input method (IME), as for Japanese. Safari ends the composition before it fires the last
 * keydown, which only key code 229 then identifies.
 */
export const isImeComposing = (event: KeyboardEvent): boolean => event.isComposing || event.keyCode === 229
