import type { StoredNeeds } from '../row/stored-needs.ts'

/** What a client says about the row that it showed. A page sends it as JSON in the field `seen`, and never with a note. */
export interface SeenFields {
  name?: string
  isUrgent?: boolean
  /** Set if it was put off, in any view. */
  isPutOff?: boolean
  isTicked?: boolean
  thousandths?: number
  unit?: string
  amountFact?: string
  /** Without it, the quantity and the note show the amounts. */
  needs?: Pick<StoredNeeds, 'needs' | 'total'>
  note?: string
}
