import { withoutUnseen } from '../../shared/text.ts'

/** Messages as chat programs copy and export them, with who wrote them and when. */

interface ChatMessage {
  /** Empty: it is in the lines below, or there is none. */
  text: string
  /** Who wrote it, or what the program says itself. */
  said: string[]
}

const MONTH = String.raw`[^\s\d]{3,10}`
const DATE = String.raw`(?:\d{1,4}[./-]\d{1,2}[./-]\d{1,4}|\d{1,2} (?:de )?${MONTH}(?: de)? \d{4}|${MONTH} \d{1,2}, \d{4})`
const TIME = String.raw`\d{1,2}[:.h]\d{2}`
const hasTime = new RegExp(TIME)
/** `[10:33, 18/12/2026] Ana: leite`, `[18/12, 10:33] Ana: leite`, `[10:33] <Ana> leite`. */
const inBrackets = /^\[([^[\]]{4,40})\]\s*(\S.*)$/
/** `18/12/2026, 10:33 - Ana: leite`, `12/18/26, 10:33 AM - Ana: leite`. */
const exported = new RegExp(String.raw`^${DATE}\D{1,6}${TIME}[^-–—]{0,15} [-–—] (\S.*)$`)
/** Above its text: `Ana, [18/12/2026 10:33]`, `Ana — 18/12/2026 10:33`. Not a line of our own lists. */
const above = new RegExp(
  String.raw`^(?![-#] )([^[\]—]{1,80}?),? ?(?:\[[^[\]]{0,30}${TIME}[^[\]]{0,15}\]:?|— .{0,20}${TIME}.{0,8})$`
)
const written = /^(?:<([^<>]{1,80})>|([^:]{1,80}):)(?:\s+(.*))?$/
/** `<Media omitted>` and `<This message was edited>`, in any language; a file's name with what it is. */
const ofProgram =
  /^(.*?)(<[^<>]+>|^\S+\.\w{3,4} \([^()]+\)|^(?:this message was deleted|you deleted this message|(?:esta )?mensagem (?:foi )?apagada|apagou esta mensagem|(?:se )?elimin(?:ó|aste) este mensaje)\.?)$/i
/** An iPhone puts this mark before what it says itself. */
const isOfProgram = /: ?\u200e/

const hasStamp = (line: string): boolean => exported.test(line) || hasTime.test(inBrackets.exec(line)?.[1] ?? '')

/** What a line is of a message; undefined where it has neither a time nor a date before or behind who wrote it. */
export function messageIn(raw: string, next = ''): ChatMessage | undefined {
  const line = withoutUnseen(raw).trim()
  const [, head] = above.exec(line) ?? []
  if (head !== undefined && next.trim() !== '') return { text: '', said: [head] }
  if (!hasStamp(line)) return undefined
  const [, , bracketed] = inBrackets.exec(line) ?? []
  const rest = bracketed ?? exported.exec(line)?.[1] ?? ''
  const [, nick, name = nick, text = ''] = written.exec(rest) ?? []
  if (name === undefined) {
    // Who wrote the lines below, or `Ana left`, which only an export has.
    const isText = bracketed !== undefined && (next === '' || hasStamp(withoutUnseen(next).trim()))
    return isText ? { text: rest, said: [] } : { text: '', said: [rest] }
  }
  if (isOfProgram.test(raw)) return { text: '', said: [name, text] }
  const [, own = text, program] = ofProgram.exec(text) ?? []
  return { text: own.trim(), said: program === undefined ? [name] : [name, program] }
}
