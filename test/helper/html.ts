const entities: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: '\u00a0' }

export function decodeHtmlEntities(html: string): string {
  return html.replace(/&(#x[0-9a-f]+|#\d+|\w+);/gi, (entity, name: string) => {
    if (/^#x/i.test(name)) return String.fromCodePoint(Number.parseInt(name.slice(2), 16))
    if (name.startsWith('#')) return String.fromCodePoint(Number(name.slice(1)))
    return entities[name] ?? entity
  })
}

export type HtmlAttributes = Record<string, string>

/** Returns the decoded attributes of every start tag with this tag name. */
export function findHtmlTagAttributes(html: string, tag: string): HtmlAttributes[] {
  return [...html.matchAll(new RegExp(`<${tag}\\b((?:[^>"']|"[^"]*"|'[^']*')*)>`, 'gi'))].map(
    ([, attributeText = '']) => {
      const attributes: HtmlAttributes = {}
      for (const [, name = '', double, single, bare] of attributeText.matchAll(
        /([^\s=/"']+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"'>]+)))?/g
      )) {
        attributes[name.toLowerCase()] = decodeHtmlEntities(double ?? single ?? bare ?? '')
      }
      return attributes
    }
  )
}

/** Returns the attributes of the first `<input>` with this name. */
export function findHtmlInputByName(html: string, name: string): HtmlAttributes | undefined {
  return findHtmlTagAttributes(html, 'input').find(input => input.name === name)
}

/** Returns a page's text without tags, scripts, styles and `<head>`, with whitespace collapsed. */
export function extractVisibleText(html: string): string {
  const body = html.replace(/<(script|style|head)\b[\s\S]*?<\/\1>/gi, ' ').replace(/<[^>]*>/g, ' ')
  return decodeHtmlEntities(body).replace(/\s+/g, ' ')
}

/** Returns the translated texts that a page embeds for its scripts, by message key. */
export function parseEmbeddedTranslations(html: string): Record<string, string> {
  const [, json = '{}'] = /<script type="application\/json" id="texts">(.*?)<\/script>/s.exec(html) ?? []
  return JSON.parse(json)
}
