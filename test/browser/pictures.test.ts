import assert from 'node:assert/strict'
import { truncate, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import {
  createSignedInClient,
  createTempFolder,
  generateTestJpeg,
  PHONE_PHOTO_DIMENSIONS,
  setUpSuiteSite
} from '../helper.ts'
import { expectFocus, findAxeViolations, findOverflowingElements, findSmallTapTargets } from './accessibility.ts'
import { expectLoginWithPendingChanges, submitLoginForm } from './account-forms.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'
import { locateQuantityButton } from './list-page.ts'
import { expectAllSavedMessage, expectOutboxDrained } from './outbox.ts'

const phone = { viewport: { width: 360, height: 740 }, hasTouch: true }
const fileInput = (page: Page) => page.locator('input[type="file"]')
const submit = (page: Page) => page.locator('picture-form .send').click()
const chooseFile = (page: Page, buffer: Buffer, name = 'IMG_0001.jpg') =>
  fileInput(page).setInputFiles({ name, mimeType: 'image/jpeg', buffer })
const isShown = (page: Page) =>
  page.evaluate<boolean>(`(async () => {
    const image = document.querySelector('.photos img')
    await image.decode()
    return image.naturalWidth === 240
  })()`)

/** Waits for the page to load first, because it may still be loading when it shows the confirmation. */
async function expectOnePicture(page: Page): Promise<void> {
  await page.waitForLoadState()
  assert.equal(await page.locator('.photos li').count(), 1)
}

describe('pictures in a browser', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  const createUserWithItem = async (t: Parameters<typeof openIsolatedPage>[0]) => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Iogurte', local: 'Mercado' })
    return { client, id: (await client.items())[0]?.id }
  }

  test('a photo is resized and stripped of EXIF data before upload, shown on the item and list, and its removal can be undone', async t => {
    const { client } = await createUserWithItem(t)
    const page = await openIsolatedPage(t, site, { ...phone, as: client })
    await page.goto('/carrinho/')
    await locateQuantityButton(page, 'Iogurte').click()
    await page.locator('.panel').getByRole('link').click()
    await page.locator('.editor summary').click()
    await page.getByRole('link', { name: translateToPortuguese('list.js.itemPage') }).click()
    await page.getByRole('link', { name: translateToPortuguese('pictures.add') }).click()
    assert.deepEqual(await findAxeViolations(page), [])
    assert.deepEqual(await findOverflowingElements(page), [])
    assert.deepEqual(await findSmallTapTargets(page), [])

    const original = await generateTestJpeg({ width: 4000, height: 3000 })
    assert.ok(original.includes('Telefone'))
    await chooseFile(page, original)
    const posted = page.waitForRequest(request => request.method() === 'POST')
    await submit(page)
    const sent = (await posted).postDataBuffer()
    await page.getByText(translateToPortuguese('flash.pictureAdded')).waitFor()
    assert.ok(await isShown(page))
    // Chromium does not expose the body of an upload from memory. In that case the server's own test covers this.
    if (sent) assert.ok(!sent.includes('Telefone') && !sent.includes('Exif'), 'no EXIF data is uploaded')
    assert.deepEqual(await findAxeViolations(page), [])
    assert.deepEqual(await findOverflowingElements(page), [])

    // The picture is upright, as its EXIF orientation specifies.
    const [width, height] = await page.evaluate<[number, number]>(`(async () => {
      const image = new Image()
      image.src = document.querySelector('.photos a').href
      await image.decode()
      return [image.naturalWidth, image.naturalHeight]
    })()`)
    assert.deepEqual([width, height], [1200, 1600])

    await page.goto('/carrinho/')
    await page.getByRole('link', { name: `${translateToPortuguese('pictures.link')}: Iogurte` }).click()
    await page.getByRole('button', { name: translateToPortuguese('pictures.remove', { n: 1 }) }).click()
    await page.getByText(translateToPortuguese('flash.pictureRemoved')).waitFor()
    await page.getByText(translateToPortuguese('pictures.none')).waitFor()
    await page.getByRole('button', { name: translateToPortuguese('undo.button') }).click()
    await page.getByRole('link', { name: `${translateToPortuguese('pictures.link')}: Iogurte` }).waitFor()
  })

  test('an invalid file shows a field error and stays selected, and a valid one can then be added', async t => {
    const { client, id } = await createUserWithItem(t)
    const page = await openIsolatedPage(t, site, { ...phone, as: client })
    await page.goto(`/carrinho/artigo/${id}/fotografias`)
    await chooseFile(page, Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"/>'))
    await submit(page)
    await expectFocus(page.locator('.summary'))
    assert.equal(await page.locator('#e-fotografia').innerText(), translateToPortuguese('picture.kind'))
    assert.equal(
      await fileInput(page).evaluate(input => (input as unknown as { files: { length: number } }).files.length),
      1
    )
    assert.deepEqual(await findAxeViolations(page), [])
    await chooseFile(page, await generateTestJpeg(PHONE_PHOTO_DIMENSIONS))
    await submit(page)
    await page.getByText(translateToPortuguese('flash.pictureAdded')).waitFor()
    await expectOnePicture(page)
  })

  test('a picture chosen after the session ended is uploaded after the login', async t => {
    const { client, id } = await createUserWithItem(t)
    const page = await openIsolatedPage(t, site, { ...phone, as: client })
    await page.goto(`/carrinho/artigo/${id}/fotografias`)
    await client.logout()
    await chooseFile(page, await generateTestJpeg())
    await submit(page)
    await expectLoginWithPendingChanges(page)
    await submitLoginForm(page, client.account)
    await expectAllSavedMessage(page)
    await page.getByRole('link', { name: `${translateToPortuguese('pictures.link')}: Iogurte` }).waitFor()
  })

  test('an upload without a response is queued, retried and stored once', async t => {
    const { client, id } = await createUserWithItem(t)
    const page = await openIsolatedPage(t, site, { ...phone, as: client, allowsNetworkErrors: true })
    const path = `/carrinho/artigo/${id}/fotografias`
    await page.goto(path)
    let attempts = 0
    await page.route(`**${path}`, async route => {
      if (route.request().method() !== 'POST') return route.continue()
      attempts += 1
      if (attempts > 2) return route.continue()
      // The first attempt fails before it reaches the server, the second after it was applied.
      if (attempts === 2) await route.fetch({ maxRedirects: 0 })
      return route.abort('connectionreset')
    })
    await chooseFile(page, await generateTestJpeg(PHONE_PHOTO_DIMENSIONS))
    await submit(page)
    await page.getByText(translateToPortuguese('picture.js.kept')).waitFor()
    await expectOutboxDrained(page)
    await page.reload()
    await expectOnePicture(page)
    assert.equal(attempts, 3)
  })

  test('without JavaScript, the server rejects a missing or invalid file and accepts a full-size photo', async t => {
    const { client, id } = await createUserWithItem(t)
    const page = await openIsolatedPage(t, site, { ...phone, as: client, javaScriptEnabled: false })
    await page.goto(`/carrinho/artigo/${id}/fotografias`)
    await submit(page)
    await page.getByText(translateToPortuguese('picture.none')).waitFor()
    assert.equal(await page.getByText(translateToPortuguese('picture.again')).count(), 0)
    await chooseFile(page, Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"/>'))
    await submit(page)
    await page.getByText(translateToPortuguese('picture.again')).waitFor()
    await chooseFile(page, await generateTestJpeg(PHONE_PHOTO_DIMENSIONS))
    await submit(page)
    await page.getByText(translateToPortuguese('flash.pictureAdded')).waitFor()
    await expectOnePicture(page)
  })

  test('without JavaScript, a 100 MB file gets a field error that the browser displays', async t => {
    const { client, id } = await createUserWithItem(t)
    const page = await openIsolatedPage(t, site, { ...phone, as: client, javaScriptEnabled: false })
    await page.goto(`/carrinho/artigo/${id}/fotografias`)
    const file = join(await createTempFolder(t), 'IMG_0001.jpg')
    await writeFile(file, await generateTestJpeg())
    await truncate(file, 100 * 1024 * 1024)
    await fileInput(page).setInputFiles(file)
    await submit(page)
    await page.getByText(translateToPortuguese('picture.tooLarge', { max: 32 })).waitFor()
  })
})
