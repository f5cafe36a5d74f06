import { hash } from 'node:crypto'
import type { FastifyRequest } from 'fastify'
import { type AssetManifest, readAssetText } from './assets.ts'
import { SECURITY_HEADERS } from './security-headers.ts'

interface StylesheetDelivery {
  /** The CSS to embed in the page; null if the page links it. */
  inlineCss: string | null
  headers: Record<string, string>
}

/**
 * Checks whether a browser arrives from outside the site, and so may not have the stylesheet yet. Chromium does not
 * report a navigation as a `document` once it passes through the service worker, which has the stylesheet.
 */
const isExternalNavigation = ({ headers }: FastifyRequest): boolean =>
  headers['sec-fetch-dest'] === 'document' && headers['sec-fetch-site'] !== 'same-origin'

function createInlineDelivery(fileName: string): StylesheetDelivery {
  const css = readAssetText(fileName)
  const styleSources = `style-src 'self' 'sha256-${hash('sha256', css, 'base64')}'`
  return {
    inlineCss: css,
    headers: { 'content-security-policy': `${SECURITY_HEADERS['content-security-policy']}; ${styleSources}` }
  }
}

/**
 * Returns a function that chooses how a page gets the stylesheet. A visit's first page embeds it, because a link would
 * delay the first paint by a round trip. Every other page links the cached file. A list embeds only its own styles.
 */
export function createStylesheetChooser(assetNames: AssetManifest) {
  const fileName = assetNames.get('main.css') as string
  const inline = createInlineDelivery(fileName)
  const inlineOnList = createInlineDelivery(assetNames.get('list-page.css') as string)
  // The header lets the browser request the file before it parses the page.
  const linked = { inlineCss: null, headers: { link: `</static/${fileName}>; rel=preload; as=style` } }
  return (request: FastifyRequest, isListPage: boolean): StylesheetDelivery => {
    if (!isExternalNavigation(request)) return linked
    return isListPage ? inlineOnList : inline
  }
}
