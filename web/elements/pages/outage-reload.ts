import { fetchBufferedWithTimeout, isOutageResponse, sleep } from '../../shared/request.ts'

const TIMEOUT_MS = 10_000

/** Polls from the outage page, and reloads only once the site responds, so that the page stays readable until then. */
class OutageReload extends HTMLElement {
  async connectedCallback(): Promise<void> {
    const intervalMs = Number(this.getAttribute('every')) * 1_000
    while (this.isConnected) {
      await sleep(intervalMs)
      const response = await fetchBufferedWithTimeout(location.href, {
        headers: { accept: 'text/html' },
        timeoutMs: TIMEOUT_MS
      })
      if (response && !isOutageResponse(response)) return location.reload()
    }
  }
}

customElements.define('try-again', OutageReload)
