import { stripInvisible } from '../../shared/text.ts'

/** Messages as chat programs copy and export them, with who wrote them and when. */

interface ChatMessage {
  /** Empty: it is in the lines below, or there is none. */
  text: string
  /** Who wrote it, or what the program says itself. */
  metadata: string[]
}

const MONTH = String.raw`[^\s\d]{3,10}`
const DATE = String.raw`(?:\d{1,4}[./-]\d{1,2}[./-]\d{1,4}|\d{1,2} (?:de )?${MONTH}(?: de)? \d{4}|${MONTH} \d{1,2}, \d{4})`
const TIME = String.raw`\d{1,2}[:.h]\d{2}`
const CONTAINS_TIME = new RegExp(TIME)
/** `[10:33, 18/12/2026] Ana: leite`, `[18/12, 10:33] Ana: leite`, `[10:33] <Ana> leite`. */
const BRACKETED_TIMESTAMP = /^\[([^[\]]{4,40})\]\s*(\S.*)$/
/** `18/12/2026, 10:33 - Ana: leite`, `12/18/26, 10:33 AM - Ana: leite`. */
const EXPORTED_MESSAGE = new RegExp(String.raw`^${DATE}\D{1,6}${TIME}[^-–—]{0,15} [-–—] (\S.*)$`)
/** Above its text: `Ana, [18/12/2026 10:33]`, `Ana — 18/12/2026 10:33`. Not a line of our own lists. */
const HEADER_LINE = new RegExp(
  String.raw`^(?![-#] )([^[\]—]{1,80}?),? ?(?:\[[^[\]]{0,30}${TIME}[^[\]]{0,15}\]:?|— .{0,20}${TIME}.{0,8})$`
)
const SENDER_AND_TEXT = /^(?:<([^<>]{1,80})>|([^:]{1,80}):)(?:\s+(.*))?$/
/** `<Media omitted>` and `<This message was edited>`, in any language; a file's name with what it is. */
const SYSTEM_NOTICE =
  /^(.*?)(<[^<>]+>|^\S+\.\w{3,4} \([^()]+\)|^(?:this message was deleted|you deleted this message|(?:esta )?mensagem (?:foi )?apagada|apagou esta mensagem|(?:se )?elimin(?:ó|aste) este mensaje)\.?)$/i
/** An iPhone puts this mark before what it says itself. */
const IPHONE_NOTICE_MARK = /: ?\u200e/

const hasTimestamp = (line: string): boolean =>
  EXPORTED_MESSAGE.test(line) || CONTAINS_TIME.test(BRACKETED_TIMESTAMP.exec(line)?.[1] ?? '')

/** What a line is of a message; undefined where it has neither a time nor a date before or behind who wrote it. */
export function parseChatMessage(raw: string, next = ''): ChatMessage | undefined {
  const line = stripInvisible(raw).trim()
  const [, sender] = HEADER_LINE.exec(line) ?? []
  if (sender !== undefined && next.trim() !== '') return { text: '', metadata: [sender] }
  if (!hasTimestamp(line)) return undefined
  const [, , bracketed] = BRACKETED_TIMESTAMP.exec(line) ?? []
  const rest = bracketed ?? EXPORTED_MESSAGE.exec(line)?.[1] ?? ''
  const [, nick, name = nick, text = ''] = SENDER_AND_TEXT.exec(rest) ?? []
  if (name === undefined) {
    // Who wrote the lines below, or `Ana left`, which only an export has.
    const isText = bracketed !== undefined && (next === '' || hasTimestamp(stripInvisible(next).trim()))
    return isText ? { text: rest, metadata: [] } : { text: '', metadata: [rest] }
  }
  if (IPHONE_NOTICE_MARK.test(raw)) return { text: '', metadata: [name, text] }
  const [, userText = text, notice] = SYSTEM_NOTICE.exec(text) ?? []
  return { text: userText.trim(), metadata: notice === undefined ? [name] : [name, notice] }
}
