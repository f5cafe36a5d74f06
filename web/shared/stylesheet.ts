import { createElement } from './dom.ts'

let loading: Promise<unknown> | undefined

/**
 * Links the complete stylesheet on a page that embeds only a list's own styles (src/http/response/stylesheet.ts).
 * Resolves once it has loaded or failed.
 */
export function loadCompleteStylesheet(): Promise<unknown> | undefined {
  const embedded = document.querySelector<HTMLElement>('style[data-href]')
  if (!embedded) return undefined
  loading ??= new Promise(resolve => {
    const attributes = { rel: 'stylesheet', href: embedded.dataset.href, onload: resolve, onerror: resolve }
    embedded.after(Object.assign(createElement('link'), attributes))
  })
  return loading
}
