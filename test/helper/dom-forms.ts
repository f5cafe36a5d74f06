// Submits the forms of a page that was parsed as a browser parses it.

import assert from 'node:assert/strict'
import { JSDOM } from 'jsdom'
import type { TestClient } from './client.ts'
import { buildMultipartForm, type TestUploadFile } from './uploads.ts'

const { window } = new JSDOM()

/** A browser tab without scripts. */
export class DomPage {
  document = window.document
  status = 0
  /** The path to which the last form was redirected; empty if its response was a page. */
  redirectedTo = ''
  readonly #client: TestClient
  readonly #headers: Record<string, string>

  constructor(client: TestClient, locale: string) {
    this.#client = client
    this.#headers = { 'accept-language': locale }
  }

  #show({ status, text, headers }: Awaited<ReturnType<TestClient['get']>>): void {
    this.status = status
    this.redirectedTo = headers.location ?? ''
    this.document = new window.DOMParser().parseFromString(text, 'text/html')
  }

  async open(path: string): Promise<void> {
    this.#show(await this.#client.get(path, this.#headers))
  }

  findAll<E extends Element = HTMLInputElement>(selector: string): E[] {
    return Array.from(this.document.querySelectorAll<E>(selector))
  }

  get(selector: string): HTMLInputElement {
    return this.findAll(selector)[0] ?? assert.fail(`no ${selector} in: ${this.document.body.textContent}`)
  }

  async press(button: HTMLInputElement, file?: TestUploadFile): Promise<void> {
    const form = button.form ?? assert.fail('the button has no form')
    const fields = Array.from(new window.FormData(form, button)).flatMap(([name, value]): [string, string][] =>
      typeof value === 'string' ? [[name, value.replace(/\r\n?|\n/g, '\r\n')]] : []
    )
    const path = button.getAttribute('formaction') ?? form.getAttribute('action') ?? ''
    if (form.enctype !== 'multipart/form-data')
      return this.#show(await this.#client.postRaw(path, fields, this.#headers))
    const upload = { field: this.get('[type=file]').name, ...(file ?? { bytes: Buffer.alloc(0), name: '' }) }
    const { type, body } = buildMultipartForm(Object.fromEntries(fields), [upload])
    this.#show(await this.#client.send('POST', path, { headers: { ...this.#headers, 'content-type': type }, body }))
  }
}
