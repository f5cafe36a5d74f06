import assert from 'node:assert/strict'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { createSignedInClient, REPO_ROOT, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'

const SAMPLES_FOLDER = join(REPO_ROOT, 'test/unit/formats/files')

describe('importing a file that is not UTF-8', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  for (const javaScriptEnabled of [true, false]) {
    test(`says how to save it and keeps the typed text, ${javaScriptEnabled ? 'with' : 'without'} scripts`, async t => {
      const client = await createSignedInClient(t, site.server)
      const page = await openIsolatedPage(t, site, { as: client, javaScriptEnabled, allowsNetworkErrors: true })
      const preview = async (name: string) => {
        await page.getByLabel(translateToPortuguese('import.file')).setInputFiles(join(SAMPLES_FOLDER, name))
        await page.getByRole('button', { name: translateToPortuguese('import.look') }).click()
      }
      await page.goto('/listas/importar')
      await page.locator('textarea').fill('2 limões')
      await preview('excel-portugal.csv')
      await page.getByRole('alert').getByText(translateToPortuguese('file.notUtf8')).waitFor()
      assert.equal((await page.locator('textarea').inputValue()).trim(), '2 limões')

      await preview('excel-portugal-utf8.csv')
      await page.locator('.preview').getByText('Açúcar').waitFor()
    })
  }
})
