const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;'
}

export const escapeHtml = (text: string): string =>
  text.replace(/[&<>"']/g, character => ENTITIES[character] ?? character)

/**
 * Escapes text, and also writes the characters beyond Latin-1 as character references. One of them would make V8 store
 * the whole page with two bytes a character.
 */
export const escapeHtmlToLatin1 = (text: string): string =>
  escapeHtml(text).replace(/[^\0-\xff]/gu, character => `&#${character.codePointAt(0)};`)
