import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { eventually } from '../helper.ts'
import { browserSite, openList, quickField, say, seeList, seeSuggested, suiteOptions } from './browser.ts'

describe('what is said below the one field', suiteOptions, () => {
  const site = browserSite()

  test('takes the number that a suggested name begins with for no quantity', async t => {
    const wine = { tipo: '19 Crimes', quantidade: 2, local: 'Lidl' }
    const { page, client } = await openList(t, site, { items: [wine] })
    await seeSuggested(client, '19')
    await quickField(page).pressSequentially('19 Cri')
    await page.getByRole('button', { name: /^19 Crimes/ }).click()
    await quickField(page).press('Enter')
    await page.getByText(say('flash.againAmount', { type: '19 Crimes', amount: '2' })).waitFor()
    await seeList(page, ['2 19 Crimes Lidl'])
    await page.getByRole('button', { name: say('offer.amount', { amount: '2' }) }).click()
    await seeList(page, ['4 19 Crimes Lidl'])
    await quickField(page).fill('19 Crimes')
    await eventually(async () => assert.deepEqual(await page.locator('quick-hints .understood').allTextContents(), []))
    await quickField(page).press('Enter')
    await page.getByRole('button', { name: say('offer.one') }).click()
    await seeList(page, ['5 19 Crimes Lidl'])
  })

  test('names the things of a line that says several, and the message has a button for one', async t => {
    const { page } = await openList(t, site)
    const three = ['leite', 'pão', 'ovos'].map(name => `1 ${name} ${say('list.anywhere')}`)
    await quickField(page).fill('leite, pão e ovos')
    await page.getByText('leite · pão · ovos').waitFor()
    await quickField(page).press('Enter')
    await seeList(page, three)
    await page.getByRole('button', { name: say('offer.isOne') }).click()
    await seeList(page, [`1 leite, pão e ovos ${say('list.anywhere')}`])
    await page.keyboard.press('Control+z')
    await seeList(page, three)
  })

  test('names the quantity and the shop of each thing, and makes one that is there as many as was written', async t => {
    const { page } = await openList(t, site, { items: [{ tipo: 'ovos', quantidade: 1, local: '' }] })
    await quickField(page).fill('2 leites, 3 pães @Padaria, sal')
    await page.getByText('2 leites · 3 pães @Padaria · sal').waitFor()
    await quickField(page).fill('12 ovos')
    await quickField(page).press('Enter')
    await page.getByText(say('flash.againAmount', { type: 'ovos', amount: '1' })).waitFor()
    await page.getByRole('button', { name: say('offer.quantity', { amount: '12' }) }).click()
    await page.getByText(say('list.js.counted', { type: 'ovos', amount: '12' })).waitFor()
    await seeList(page, [`12 ovos ${say('list.anywhere')}`])
  })

  test('names what is part of no item', async t => {
    const { page } = await openList(t, site)
    await quickField(page).fill('pão:\nleite @Lidl')
    await page.getByText(say('list.js.left', { texts: 'pão' })).waitFor()
  })
})
