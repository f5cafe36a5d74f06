/** The formats of times on pages. The server writes them in its own zone and names it; scripts rewrite them in the reader's zone. */
export const TIME_FORMATS = {
  /** A short date and time, for lists: `20/11/2025, 23:01`. */
  moment: { day: 'numeric', month: 'short', year: 'numeric', hour: '2-digit', minute: '2-digit' },
  /** The heading of a day in the history: `quinta-feira, 20 de novembro`. */
  date: { weekday: 'long', day: 'numeric', month: 'long' },
  /** The time of an entry in the history, below its day's heading: `23:01`. */
  hour: { hour: '2-digit', minute: '2-digit' },
  /** A full date: `quinta-feira, 20 de novembro de 2025`. */
  day: { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' }
} as const

export type TimeFormatName = keyof typeof TIME_FORMATS
