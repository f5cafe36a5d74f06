import { createElement, createNonSubmitButton, setElementTextIfChanged } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'

/** Wraps a text area with buttons that copy its text and, if the device supports it, share it with another app. */
class ShareText extends HTMLElement {
  connectedCallback(): void {
    const area = this.querySelector('textarea')
    if (!area || this.querySelector('button')) return
    const status = createElement('p', 'hint')
    status.setAttribute('role', 'status')
    const actions = createElement('p', 'actions')
    if (typeof navigator.share === 'function') {
      const share = () => navigator.share({ title: this.title, text: area.value })
      // Cancelling the share dialog rejects, and needs no message.
      actions.append(createNonSubmitButton('', t('text.js.share'), () => void share().catch(() => {})))
    }
    const copy = () =>
      copyText(area).then(
        () => setElementTextIfChanged(status, t('text.js.copied')),
        () => setElementTextIfChanged(status, t('text.js.notCopied'))
      )
    actions.append(createNonSubmitButton('', t('text.js.copy'), () => void copy()))
    this.append(actions, status)
  }
}

/** Plain HTTP has no Clipboard API, so there the text is selected and copied. */
async function copyText(area: HTMLTextAreaElement): Promise<void> {
  if (navigator.clipboard) return navigator.clipboard.writeText(area.value)
  area.select()
  if (!document.execCommand('copy')) throw new Error('copy command failed')
}

customElements.define('share-text', ShareText)
