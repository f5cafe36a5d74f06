import { querySelectorOrThrow, setElementTextIfChanged } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'
import { fetchJsonForClusterPage } from './site-requests.ts'

const POLL_INTERVAL_MS = 5_000

/** Names the database nodes that delay all others. The responses alone only show that writes are slow on every node. */
class SlowNodes extends HTMLElement {
  connectedCallback(): void {
    setInterval(() => void this.poll(), POLL_INTERVAL_MS)
  }

  private async poll(): Promise<void> {
    if (document.hidden) return
    const response = await fetchJsonForClusterPage('/cluster')
    if (!response?.ok) return
    const { slowNodes } = response.json as { slowNodes: string[] }
    const line = querySelectorOrThrow(this, 'p')
    line.hidden = slowNodes.length === 0
    setElementTextIfChanged(line, line.hidden ? '' : t('cluster.js.slow', { names: slowNodes.join(', ') }))
  }
}

customElements.define('slow-nodes', SlowNodes)
