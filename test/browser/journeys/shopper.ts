import assert from 'node:assert/strict'
import { By, Key, type WebDriver, type WebElement } from 'selenium-webdriver'
import { eventually, sleepMs, type TestAccountDetails } from '../../helper.ts'

/** The page ignores a tap on a row that has just moved. */
const TAP_DELAY_MS = 400

const READ_ROWS_SCRIPT = `return Array.from(document.querySelectorAll('#list li[data-item]:not(.going)'), row =>
  [row.closest('.done') && '✓', row.querySelector(':scope > .n')?.textContent ?? '1', row.querySelector('.i').textContent]
    .filter(Boolean)
    .join(' '))`

const READ_CACHED_PATHS_SCRIPT = `return caches.keys().then(async names => {
  const requests = await Promise.all(names.map(async name => (await caches.open(name)).keys()))
  return requests.flat().map(({ url }) => new URL(url).pathname)
})`

/** Desktop windows cannot be as narrow as a phone. In a frame, media queries and `vw` follow the frame's width. */
const OPEN_PHONE_FRAME_SCRIPT = `const frame = document.createElement('iframe')
  Object.assign(frame, { width: 360, height: 740, scrolling: 'no', sandbox: 'allow-same-origin' })
  frame.srcdoc = document.documentElement.outerHTML
  document.body.append(frame)`

/** Throws until the frame has its styles. WebKit sometimes never fires such a frame's `load` event. */
const MEASURE_NAME_SCRIPT = `const frame = document.querySelector('iframe')
  const page = frame.contentDocument
  const name = page.querySelector('.bar h1 bdi')
  const hasStyles = Array.from(page.querySelectorAll('link[rel="stylesheet"]')).every(link => link.sheet)
  if (page.readyState === 'loading' || !hasStyles || !name?.clientWidth) throw new Error('the frame is not ready')
  const widths = { needed: name.scrollWidth, shown: name.clientWidth }
  frame.remove()
  return widths`

/** Uses the site in one tab, with real clicks and keys. It finds controls by selector, as browsers differ in language. */
export class WebDriverShopper {
  readonly driver: WebDriver
  private readonly origin: string

  constructor(driver: WebDriver, origin: string) {
    this.driver = driver
    this.origin = origin
  }

  open(path: string): Promise<void> {
    return this.driver.get(this.origin + path)
  }

  /** Reloads as the browser's button does. In Firefox, WebDriver's own command bypasses the service worker. */
  async reload(): Promise<void> {
    await this.driver.executeScript('document.body.id = "before-reload"; location.reload()')
    await this.find('body:not(#before-reload)')
  }

  /** Waits for the new page, also if the language stays the same. */
  async chooseLanguage(code: string): Promise<void> {
    await this.driver.executeScript('document.body.id = "before-reload"')
    await this.click('.foot summary')
    await this.click(`.foot button[value="${code}"]`)
    await this.find(`html[lang^="${code}"] body:not(#before-reload)`)
  }

  /** Fills in and submits the sign-up form on the current page. */
  async signUp({ name, email, password }: TestAccountDetails): Promise<void> {
    await this.type('[name="name"]', name)
    await this.type('[name="email"]', email)
    await this.type('[name="password"]', password)
    await this.click('button[name="ask"].wide')
  }

  async click(selector: string): Promise<void> {
    await (await this.find(selector)).click()
  }

  /** Waits until an element matches, on a page that has loaded with its scripts. */
  find(selector: string): Promise<WebElement> {
    return eventually(async () => {
      const element = await this.driver.findElement(By.css(selector))
      assert.equal(await this.driver.executeScript('return document.readyState'), 'complete')
      return element
    })
  }

  /** Returns the width that the list's name needs and the width that it gets, on a screen of 360 pixels. */
  async measureListNameOnPhone(): Promise<{ needed: number; shown: number }> {
    await this.driver.executeScript(OPEN_PHONE_FRAME_SCRIPT)
    return eventually(() => this.driver.executeScript(MEASURE_NAME_SCRIPT))
  }

  async add(text: string): Promise<void> {
    await this.type('#f-entry', text + Key.ENTER)
  }

  /** Until the parser has loaded, the row of an unsent addition shows its text as typed. */
  async loadEntryParser(): Promise<void> {
    await this.click('#f-entry')
    await this.find('quick-hints:defined')
  }

  tick(name: string): Promise<void> {
    return this.tapInRow(name, 'label')
  }

  async rename(name: string, newName: string): Promise<void> {
    await this.tapInRow(name, 'button')
    await this.click('.panel a')
    await (await this.find('.editor [name="product_type"]')).clear()
    await this.type('.editor [name="product_type"]', newName + Key.ENTER)
  }

  /** Waits until the list shows exactly these rows, in any order, written as `2 leite` or, in the basket, `✓ 1 sal`. */
  expectRows(rows: string[]): Promise<void> {
    return eventually(async () => {
      const shown = await this.driver.executeScript<string[]>(READ_ROWS_SCRIPT)
      assert.deepEqual(shown.sort(), [...rows].sort())
    })
  }

  expectText(selector: string, pattern: RegExp): Promise<void> {
    const script = 'return document.querySelector(arguments[0]).textContent'
    return eventually(async () => assert.match(await this.driver.executeScript<string>(script, selector), pattern))
  }

  /** Waits until the service worker has cached the list and its scripts. */
  expectListCached(): Promise<void> {
    return eventually(async () => {
      const paths = (await this.driver.executeScript<string[]>(READ_CACHED_PATHS_SCRIPT)).join(' ')
      for (const pattern of [/\/carrinho\//, /\/app\./, /\/main\./, /\/morph\./, /\/hints\./])
        assert.match(paths, pattern)
    })
  }

  private async type(selector: string, keys: string): Promise<void> {
    await (await this.find(selector)).sendKeys(keys)
  }

  private async tapInRow(name: string, tag: string): Promise<void> {
    await this.find('#list:defined')
    await sleepMs(TAP_DELAY_MS)
    await this.driver.findElement(By.xpath(`//li[label/span[@class="i"]="${name}"]/${tag}`)).click()
  }
}
