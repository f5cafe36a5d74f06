import { querySelectorOrThrow, setElementTextIfChanged } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'
import { fetchJsonForClusterPage } from './site-requests.ts'

const POLL_INTERVAL_MS = 5_000

/** Names the database nodes that delay all others or are out of service. The responses alone show neither. */
class SlowNodes extends HTMLElement {
  connectedCallback(): void {
    setInterval(() => void this.poll(), POLL_INTERVAL_MS)
  }

  private async poll(): Promise<void> {
    if (document.hidden) return
    const response = await fetchJsonForClusterPage('/cluster')
    if (!response?.ok) return
    const { slowNodes, nodesOut } = response.json as { slowNodes: string[]; nodesOut: string[] }
    this.showNotice('p', 'cluster.js.slow', slowNodes)
    this.showNotice('#nodes-out', 'cluster.js.nodesOut', nodesOut)
  }

  private showNotice(selector: string, messageKey: 'cluster.js.slow' | 'cluster.js.nodesOut', names: string[]): void {
    const line = querySelectorOrThrow(this, selector)
    line.hidden = names.length === 0
    setElementTextIfChanged(line, line.hidden ? '' : t(messageKey, { names: names.join(', ') }))
  }
}

customElements.define('slow-nodes', SlowNodes)
