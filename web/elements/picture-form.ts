import { newEntry } from '../outbox/entry.ts'
import { EntryStore } from '../outbox/storage.ts'
import { accountOfPage, isSharedComputer, signIn } from '../shared/account.ts'
import { get, make, parsePage } from '../shared/dom.ts'
import { mintKey } from '../shared/idempotency-key.ts'
import { isOurPage, isSignedOut, requestSite } from '../shared/request.ts'
import { shrink } from '../shared/resize-image.ts'
import { say } from '../shared/texts.ts'

const TIMEOUT_MS = 60_000

/** `/listas/7` for `/listas/7/artigo/3/fotografias`. */
const listOf = (address: string): string => address.replace(/\/artigo\/.*/, '')

/** Around the form that adds a picture: makes it small before it is sent. Without an answer it waits in the outbox. */
class PictureForm extends HTMLElement {
  private isSending = false

  connectedCallback(): void {
    this.addEventListener('submit', event => {
      event.preventDefault()
      void this.send()
    })
  }

  private get input(): HTMLInputElement {
    return get<HTMLInputElement>(this, 'input[type="file"]')
  }

  private async send(): Promise<void> {
    if (this.isSending) return
    this.setSending(true)
    const form = get<HTMLFormElement>(this, 'form')
    const { input } = this
    const chosen = input.files?.[0]
    this.showState(say('picture.js.shrinking'))
    const small = chosen && (await shrink(chosen))
    const body = new FormData(form)
    if (small) body.set(input.name, small, input.name)
    this.showState(say('picture.js.sending'))
    const address = form.getAttribute('action') ?? ''
    const response = await requestSite(address, {
      method: 'POST',
      headers: { accept: 'text/html' },
      body,
      timeoutMs: TIMEOUT_MS
    })
    const needsLogin = response !== undefined && isSignedOut(response)
    // At the rate limit the picture waits in the outbox, as it does in an outage.
    if (response && isOurPage(response) && !needsLogin && response.status !== 429) {
      this.setSending(false)
      return this.showPage(response.text, input)
    }
    const isKept = small !== undefined && (await this.keep(address, String(body.get('operation')), small))
    if (needsLogin) {
      // The login returns to the list if the picture was stored, and otherwise here, to choose it again.
      history.replaceState(null, '', isKept ? `${listOf(address)}/` : '?escolher=1')
      return signIn(isKept || undefined)
    }
    this.setSending(false)
    if (!isKept) return this.showState(say('picture.js.gaveUp'), true)
    form.reset()
    get<HTMLInputElement>(form, 'input[name="operation"]').value = mintKey()
    this.showState(say('picture.js.kept'))
    document.dispatchEvent(new Event('entry-added'))
  }

  /** Stores the picture in the outbox under the same key, as the first try may have succeeded. False if it was not stored. */
  private async keep(address: string, key: string, content: Blob): Promise<boolean> {
    const list = listOf(address)
    const what = { account: accountOfPage(), list, action: address.slice(list.length + 1), fields: {} }
    const entry = newEntry({ ...what, name: this.getAttribute('name') ?? '', file: { name: this.input.name, content } })
    const store = new EntryStore(isSharedComputer())
    await store.add({ ...entry, key })
    const isStored = store.volatile.length === 0
    store.close()
    return isStored
  }

  /** Shows the page that the server answered with. After an error the chosen file stays selected. */
  private showPage(html: string, input: HTMLInputElement): void {
    const page = parsePage(html)
    const main = page.getElementById('main')
    if (!main) {
      location.reload()
      return
    }
    document.title = page.title
    const isWrong = main.querySelector('.wrong:not(:empty)') !== null
    document.getElementById('main')?.replaceWith(main)
    const fresh = main.querySelector<HTMLInputElement>(`input[name="${input.name}"]`)
    if (isWrong && fresh && input.files) fresh.files = input.files
    const target = isWrong ? main.querySelector<HTMLElement>('.summary') : main
    target?.focus()
  }

  private setSending(isSending: boolean): void {
    this.isSending = isSending
    get(this, '.send').setAttribute('aria-disabled', String(isSending))
  }

  private showState(text: string, isWrong = false): void {
    get(this, '.state').replaceChildren(make('p', isWrong ? 'wrong' : '', text))
  }
}

customElements.define('picture-form', PictureForm)
