import { createOutboxEntry } from '../../outbox/entry.ts'
import { OutboxStore } from '../../outbox/storage.ts'
import { isSharedComputer, readAccountIdFromPage, redirectToLogin } from '../../shared/account.ts'
import { createElement, parseHtmlPage, querySelectorOrThrow } from '../../shared/dom.ts'
import { generateIdempotencyKey } from '../../shared/idempotency-key.ts'
import { fetchOwnAppResponse, isOwnAppHtmlResponse, isSignedOutResponse } from '../../shared/request.ts'
import { downscaleImageBeforeUpload } from '../../shared/resize-image.ts'
import { t } from '../../shared/texts.ts'

const TIMEOUT_MS = 60_000

/** Returns `/listas/7` for `/listas/7/artigo/3/fotografias`. */
const getListPath = (url: string): string => url.replace(/\/artigo\/.*/, '')

/**
 * Wraps the form that adds a picture, and resizes the picture before uploading it. Without a response the picture goes
 * into the outbox.
 */
class PictureForm extends HTMLElement {
  private isSending = false

  connectedCallback(): void {
    this.addEventListener('submit', event => {
      event.preventDefault()
      void this.send()
    })
  }

  private get input(): HTMLInputElement {
    return querySelectorOrThrow<HTMLInputElement>(this, 'input[type="file"]')
  }

  private async send(): Promise<void> {
    if (this.isSending) return
    this.setSending(true)
    const form = querySelectorOrThrow<HTMLFormElement>(this, 'form')
    const { input } = this
    const file = input.files?.[0]
    this.showState(t('picture.js.shrinking'))
    const resized = file && (await downscaleImageBeforeUpload(file))
    const body = new FormData(form)
    if (resized) body.set(input.name, resized, input.name)
    this.showState(t('picture.js.sending'))
    const url = form.getAttribute('action') ?? ''
    const response = await fetchOwnAppResponse(url, {
      method: 'POST',
      headers: { accept: 'text/html' },
      body,
      timeoutMs: TIMEOUT_MS
    })
    const needsLogin = response !== undefined && isSignedOutResponse(response)
    // At the rate limit the picture waits in the outbox, as it does in an outage.
    if (response && isOwnAppHtmlResponse(response) && !needsLogin && response.status !== 429) {
      this.setSending(false)
      return this.showPage(response.text, input)
    }
    const isStored = resized !== undefined && (await this.storeInOutbox(url, String(body.get('operation')), resized))
    if (needsLogin) {
      // The login returns to the list if the picture was stored, and otherwise here, to choose it again.
      history.replaceState(null, '', isStored ? `${getListPath(url)}/` : '?escolher=1')
      return redirectToLogin(isStored || undefined)
    }
    this.setSending(false)
    if (!isStored) return this.showState(t('picture.js.gaveUp'), true)
    form.reset()
    querySelectorOrThrow<HTMLInputElement>(form, 'input[name="operation"]').value = generateIdempotencyKey()
    this.showState(t('picture.js.kept'))
    document.dispatchEvent(new Event('entry-added'))
  }

  /**
   * Stores the picture in the outbox with the same idempotency key, as the first attempt may have succeeded. Returns
   * false if it was not stored.
   */
  private async storeInOutbox(url: string, key: string, content: Blob): Promise<boolean> {
    const list = getListPath(url)
    const target = { account: readAccountIdFromPage(), list, action: url.slice(list.length + 1), fields: {} }
    const entry = createOutboxEntry({
      ...target,
      name: this.getAttribute('name') ?? '',
      file: { name: this.input.name, content }
    })
    const store = new OutboxStore(isSharedComputer())
    await store.add({ ...entry, key })
    const isStored = store.volatile.length === 0
    store.close()
    return isStored
  }

  /** Shows the page that the server returned. After an error the chosen file stays selected. */
  private showPage(html: string, input: HTMLInputElement): void {
    const page = parseHtmlPage(html)
    const main = page.getElementById('main')
    if (!main) {
      location.reload()
      return
    }
    document.title = page.title
    const hasErrors = main.querySelector('.wrong:not(:empty)') !== null
    document.getElementById('main')?.replaceWith(main)
    const fresh = main.querySelector<HTMLInputElement>(`input[name="${input.name}"]`)
    if (hasErrors && fresh && input.files) fresh.files = input.files
    const target = hasErrors ? main.querySelector<HTMLElement>('.summary') : main
    target?.focus()
  }

  private setSending(isSending: boolean): void {
    this.isSending = isSending
    querySelectorOrThrow(this, '.send').setAttribute('aria-disabled', String(isSending))
  }

  private showState(text: string, isError = false): void {
    querySelectorOrThrow(this, '.state').replaceChildren(createElement('p', isError ? 'wrong' : '', text))
  }
}

customElements.define('picture-form', PictureForm)
