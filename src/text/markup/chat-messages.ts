import { stripInvisible } from '../../shared/text.ts'

/** Parses messages as chat applications copy and export them, with sender and timestamp. */

interface ChatMessage {
  /** The message text; empty if it is on the following lines or there is none. */
  text: string
  /** The sender's name and any system notice. */
  metadata: string[]
}

const MONTH = String.raw`[^\s\d]{3,10}`
const DATE = String.raw`(?:\d{1,4}[./-]\d{1,2}[./-]\d{1,4}|\d{1,2} (?:de )?${MONTH}(?: de)? \d{4}|${MONTH} \d{1,2}, \d{4})`
const TIME = String.raw`\d{1,2}[:.h]\d{2}`
const CONTAINS_TIME = new RegExp(TIME)
/** Matches `[10:33, 18/12/2026] Ana: leite`, `[18/12, 10:33] Ana: leite` and `[10:33] <Ana> leite`. */
const BRACKETED_TIMESTAMP = /^\[([^[\]]{4,40})\]\s*(\S.*)$/
/** Matches `18/12/2026, 10:33 - Ana: leite` and `12/18/26, 10:33 AM - Ana: leite`. */
const EXPORTED_MESSAGE = new RegExp(String.raw`^${DATE}\D{1,6}${TIME}[^-–—]{0,15} [-–—] (\S.*)$`)
/**
 * Matches a header above the message text, such as `Ana, [18/12/2026 10:33]` or `Ana — 18/12/2026 10:33`, but no line
 * of our own list format.
 */
const HEADER_LINE = new RegExp(
  String.raw`^(?![-#] )([^[\]—]{1,80}?),? ?(?:\[[^[\]]{0,30}${TIME}[^[\]]{0,15}\]:?|— .{0,20}${TIME}.{0,8})$`
)
const SENDER_AND_TEXT = /^(?:<([^<>]{1,80})>|([^:]{1,80}):)(?:\s+(.*))?$/
/**
 * Matches system notices such as `<Media omitted>` and `<This message was edited>` in any language, and attachment
 * names with their type.
 */
const SYSTEM_NOTICE =
  /^(.*?)(<[^<>]+>|^\S+\.\w{3,4} \([^()]+\)|^(?:this message was deleted|you deleted this message|(?:esta )?mensagem (?:foi )?apagada|apagou esta mensagem|(?:se )?elimin(?:ó|aste) este mensaje)\.?)$/i
/** Matches the left-to-right mark that an iPhone puts before its system notices. */
const IPHONE_NOTICE_MARK = /: ?\u200e/

const hasTimestamp = (line: string): boolean =>
  EXPORTED_MESSAGE.test(line) || CONTAINS_TIME.test(BRACKETED_TIMESTAMP.exec(line)?.[1] ?? '')

/** Parses a line as a chat message. Returns undefined if it has no timestamp before or after the sender. */
export function parsePastedChatMessage(raw: string, next = ''): ChatMessage | undefined {
  const line = stripInvisible(raw).trim()
  const [, sender] = HEADER_LINE.exec(line) ?? []
  if (sender !== undefined && next.trim() !== '') return { text: '', metadata: [sender] }
  if (!hasTimestamp(line)) return undefined
  const [, , bracketed] = BRACKETED_TIMESTAMP.exec(line) ?? []
  const rest = bracketed ?? EXPORTED_MESSAGE.exec(line)?.[1] ?? ''
  const [, nick, name = nick, text = ''] = SENDER_AND_TEXT.exec(rest) ?? []
  if (name === undefined) {
    // Without a colon, the rest may be the sender of the lines below, or a notice such as `Ana left`, which only
    // exports contain.
    const isText = bracketed !== undefined && (next === '' || hasTimestamp(stripInvisible(next).trim()))
    return isText ? { text: rest, metadata: [] } : { text: '', metadata: [rest] }
  }
  if (IPHONE_NOTICE_MARK.test(raw)) return { text: '', metadata: [name, text] }
  const [, userText = text, notice] = SYSTEM_NOTICE.exec(text) ?? []
  return { text: userText.trim(), metadata: notice === undefined ? [name] : [name, notice] }
}
