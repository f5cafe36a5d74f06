import { querySelectorOrThrow, setElementTextIfChanged } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'
import { fetchJsonForClusterPage } from './site-requests.ts'

const POLL_INTERVAL_MS = 5_000

interface ClusterReport extends Record<string, unknown> {
  slowNodes: string[]
  nodesOut: string[]
  /** Undefined from a server of the previous release, as is `missingNodeCount`. */
  silentServers?: string[]
  missingNodeCount?: number
}

/** Reports the hosts that delay all others, are out of service or are missing. The responses alone show none of them. */
class SlowNodes extends HTMLElement {
  connectedCallback(): void {
    setInterval(() => void this.poll(), POLL_INTERVAL_MS)
  }

  get isHostMissing(): boolean {
    return !querySelectorOrThrow(this, '#nodes-out').hidden
  }

  private async poll(): Promise<void> {
    if (document.hidden) return
    const response = await fetchJsonForClusterPage('/cluster')
    if (!response?.ok) return
    const { slowNodes, nodesOut, silentServers = [], missingNodeCount = 0 } = response.json as ClusterReport
    this.showNotice('p', formatNames('cluster.js.slow', slowNodes))
    const absences = [
      formatNames('cluster.js.nodesOut', nodesOut),
      formatNames('cluster.js.silentServers', silentServers),
      missingNodeCount > 0 ? t('cluster.js.missingNodes', { number: missingNodeCount }) : ''
    ]
    this.showNotice('#nodes-out', absences.filter(Boolean).join(' '))
  }

  private showNotice(selector: string, text: string): void {
    const line = querySelectorOrThrow(this, selector)
    line.hidden = text === ''
    setElementTextIfChanged(line, text)
  }
}

const formatNames = (key: `cluster.js.${'slow' | 'nodesOut' | 'silentServers'}`, names: string[]): string =>
  names.length > 0 ? t(key, { names: names.join(', ') }) : ''

declare global {
  interface HTMLElementTagNameMap {
    'slow-nodes': SlowNodes
  }
}
customElements.define('slow-nodes', SlowNodes)
