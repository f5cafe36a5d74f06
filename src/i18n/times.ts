/**
 * How pages write a time. For web servers and browsers alike: the one writes it in its own zone and names that, the other knows the
 * reader's.
 */
export const timeLooks = {
  /** Short, for lists: `20/11/2025, 23:01`. */
  moment: { day: 'numeric', month: 'short', year: 'numeric', hour: '2-digit', minute: '2-digit' },
  /** Above what happened on it, within a year: `quinta-feira, 20 de novembro`. */
  date: { weekday: 'long', day: 'numeric', month: 'long' },
  /** Below its day: `23:01`. */
  hour: { hour: '2-digit', minute: '2-digit' },
  /** `quinta-feira, 20 de novembro de 2025`. */
  day: { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' }
} as const

export type TimeLook = keyof typeof timeLooks
