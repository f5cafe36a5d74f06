import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { createListViaForm } from '../helper/list-pages.ts'
import { createSignedInClient, setUpSuiteSite, shareFirstListViaForms } from '../helper.ts'
import { findAxeViolations, findOverflowingElements, findSmallTapTargets } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'

async function assertAccessible(page: Page): Promise<void> {
  await page.setViewportSize({ width: 320, height: 568 })
  for (const find of [findAxeViolations, findOverflowingElements, findSmallTapTargets])
    assert.deepEqual(await find(page), [], find.name)
}

describe('an invitation without a link', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('takes one tap to send and one to accept, and appears at once on pages that fit a small phone', async t => {
    const ana = await createSignedInClient(t, site.server, 'Ana')
    const rui = await createSignedInClient(t, site.server, 'Rui')
    const home = await shareFirstListViaForms(ana, rui)
    const party = `/listas/${await createListViaForm(ana, 'Festa')}/`

    const page = await openIsolatedPage(t, site, { as: rui })
    await page.goto('/')
    assert.equal(new URL(page.url()).pathname, `${home}/`)

    const sharing = await openIsolatedPage(t, site, { as: ana })
    await sharing.goto(`${party}partilhar`)
    await assertAccessible(sharing)
    await sharing.getByRole('button', { name: 'Convidar: Rui' }).click()
    await sharing.getByRole('button', { name: 'Retirar convite: Rui' }).waitFor()

    await page.getByRole('button', { name: 'Aceitar' }).waitFor()
    await assertAccessible(page)
    await sharing.goto(party)
    await page.getByRole('button', { name: 'Aceitar' }).click()
    await page.waitForURL(`**${party}`)

    await sharing.locator('.menu summary').click()
    await sharing.getByRole('button', { name: translateToPortuguese('push.announce') }).click()
    await sharing.locator('toast-region').getByText(translateToPortuguese('push.toldNobody')).waitFor()
  })
})
