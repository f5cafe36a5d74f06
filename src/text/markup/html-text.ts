/** Converts the HTML in a note to plain text with the same line numbers. Browsers do not load the server's parser. */

import { INLINE_BREAK } from './text-lines.ts'

const BLOCK_ELEMENT = /^(?:p|br|hr|div|[uod]l|d[dt]|li|h[1-6]|table|tr|blockquote|summary)$/
const VOID_ELEMENT = /^(?:img|input|meta|link|wbr)$/
const NOTE_OR_QUOTED_NAME = String.raw`^[ \t]+>.*|(?:^|[ \t,;])"[^"\n]*"(?!<)`
const TAG = String.raw`<(/?)([a-z][a-z\d:-]*)(\s[^<>=]*=[^<>]*|\s*/?)>`
const TOKEN = new RegExp(String.raw`${NOTE_OR_QUOTED_NAME}|${TAG}|&(#\d{1,7}|#x[\da-f]{1,6}|\w{2,8});`, 'gim')

const toCharacterMap = (pairs: string) => new Map(pairs.split(/,\s+/).map(pair => [pair.slice(0, -2), pair.slice(-1)]))
const ENTITIES =
  toCharacterMap(`amp &, lt <, gt >, quot ", apos ', nbsp \u0020, euro €, pound £, cent ¢, yen ¥, times ×,
  frac12 ½, frac14 ¼, frac34 ¾, deg °, ordm º, ordf ª, ndash –, mdash —, lsquo ‘, rsquo ’, ldquo “, rdquo ”, laquo «,
  raquo », hellip …, bull •, middot ·, iexcl ¡, iquest ¿, reg ®, copy ©, trade ™`)
const ACCENTS = toCharacterMap('grave \u0300, acute \u0301, circ \u0302, tilde \u0303, uml \u0308, cedil \u0327')

function decodeEntity(name: string): string | undefined {
  const accent = ACCENTS.get(name.slice(1))
  if (accent) return (name[0] + accent).normalize()
  if (!name.startsWith('#')) return ENTITIES.get(name)
  const code = Number(`0${name.slice(1)}`)
  return code > 0x10ffff ? undefined : String.fromCodePoint(code).replace(/[\s\p{Cc}\p{Cs}]/u, ' ')
}

function convertTag(name: string, isEnd: boolean, attributes: string): string {
  if (/^(?:s|del|strike)$/.test(name)) return '~~'
  if (name === 'input') return /\schecked\b/i.test(attributes) ? '[x] ' : ''
  if (name === 'td' || name === 'th') return isEnd ? ' ' : ''
  if (!BLOCK_ELEMENT.test(name)) return ''
  if (isEnd || !/^(?:li|h\d)$/.test(name)) return INLINE_BREAK
  // With a dash, the text could be taken for a sent list.
  return `${INLINE_BREAK}${name === 'li' ? '•' : '#'.repeat(Number(name[1]))} `
}

/** Removes tags and decodes entities. An inline tag that is never closed stays, like the size in `t-shirt <S>`. */
export function convertHtmlToText(html: string): string {
  const endTags = new Set(html.toLowerCase().match(/<\/[a-z\d:-]+/g))
  const text = html.replace(TOKEN, (token, slash = '', tag = '', attributes = '', entity = '') => {
    if (entity) return decodeEntity(entity) ?? token
    const name = tag.toLowerCase()
    const isMarkup = BLOCK_ELEMENT.test(name) || VOID_ELEMENT.test(name) || endTags.has(`</${name}`)
    return isMarkup ? token.replace(/.+/g, '') + convertTag(name, slash !== '', attributes) : token
  })
  // The white space around a block's tag means nothing, and at a line's edge the tag needs no break.
  return text.replace(/.+/g, line => (line.includes(INLINE_BREAK) ? line.trim().replace(/\v\s*/g, INLINE_BREAK) : line))
}
