import { queryRequired, setText } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'
import { createBadge } from './badge.ts'
import type { ServerMark } from './marks.ts'
import type { ResponderIdentity } from './prober.ts'

/** Shows the path of the latest request: virtual IP address, load balancer, web server, database node. */
class RequestPath extends HTMLElement {
  show(
    { address, balancer, server, node }: ResponderIdentity,
    serverMark: ServerMark,
    nodeMark: ServerMark | undefined
  ): void {
    const step = this.showStep('address', address)
    if (address) setText(queryRequired(step, '.more'), balancer ? t('cluster.js.heldBy', { name: balancer }) : '')
    this.showStep('balancer', balancer)
    this.showStep('web', server, createBadge(serverMark, false))
    this.showStep('database', node ?? t('cluster.js.noAnswer'), nodeMark && createBadge(nodeMark, true))
    queryRequired(this, '#direct').hidden = balancer !== undefined
  }

  private showStep(name: string, text: string | undefined, mark?: HTMLElement): HTMLElement {
    const step = queryRequired(this, `[data-step="${name}"]`)
    step.hidden = text === undefined
    const strong = queryRequired(step, 'strong')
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
