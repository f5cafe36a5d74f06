import { querySelectorOrThrow, setElementTextIfChanged } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'
import { createServerBadgeElement } from './badge.ts'
import type { ServerBadge } from './badge-assignment.ts'
import type { RespondingClusterHosts } from './prober.ts'

/** Shows the path of the latest request: virtual IP address, load balancer, web server, database node. */
class RequestPath extends HTMLElement {
  show(
    { address, balancer, server, node }: RespondingClusterHosts,
    serverMark: ServerBadge,
    nodeMark: ServerBadge | undefined
  ): void {
    const step = this.showStep('address', address)
    if (address)
      setElementTextIfChanged(
        querySelectorOrThrow(step, '.more'),
        balancer ? t('cluster.js.heldBy', { name: balancer }) : ''
      )
    this.showStep('balancer', balancer)
    this.showStep('web', server, createServerBadgeElement(serverMark, false))
    this.showStep('database', node ?? t('cluster.js.noAnswer'), nodeMark && createServerBadgeElement(nodeMark, true))
    querySelectorOrThrow(this, '#direct').hidden = balancer !== undefined
  }

  private showStep(name: string, text: string | undefined, mark?: HTMLElement): HTMLElement {
    const step = querySelectorOrThrow(this, `[data-step="${name}"]`)
    step.hidden = text === undefined
    const strong = querySelectorOrThrow(step, 'strong')
    if (text !== undefined && strong.dataset.shown !== text) {
      strong.dataset.shown = text
      strong.replaceChildren(...(mark ? [mark, ' '] : []), text)
    }
    return step
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'request-path': RequestPath
  }
}
customElements.define('request-path', RequestPath)
