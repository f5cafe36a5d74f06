import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { selectBrowserTexts } from '../../../src/i18n/browser-texts.ts'
import { SCRIPT_BUILDS } from '../../../src/i18n/script-texts.ts'
import { REPO_ROOT } from '../../helper.ts'

const read = (path: string) => readFileSync(join(REPO_ROOT, path), 'utf8')

/**
 * Returns the message keys that a folder's scripts use. A dynamic key such as `cluster.js.${…}` is returned as its
 * prefix.
 */
const findUsedKeys = (folder: string): string[] =>
  readdirSync(join(REPO_ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.ts'))
    .flatMap(name =>
      [...read(`${folder}/${name}`).matchAll(/['`]((?:list|flash|resend|cluster|recipe)\.[\w.]+)/g)].map(
        ([, key = '']) => key
      )
    )

/** Returns the message keys that a page's template embeds for its scripts. */
const findEmbeddedKeys = (view: string): string[] => {
  const [, prefixes = ''] = /scriptTexts\(\[(.*?)\]/s.exec(read(`views/${view}.njk`)) ?? []
  return Object.keys(selectBrowserTexts('pt', prefixes.match(/[\w.]+/g) ?? []))
}

describe('translated texts for scripts', () => {
  test('each page or its script has every message key that its scripts use', () => {
    for (const [folder, ...views] of [
      ['web/elements', 'items/suggestions', 'errors/resend'],
      ['web/cluster', 'site/cluster']
    ] as const) {
      const embedded = [
        ...views.flatMap(findEmbeddedKeys),
        ...SCRIPT_BUILDS.flatMap(({ texts }) => Object.keys(texts.pt ?? {}))
      ]
      const used = findUsedKeys(folder)
      assert.ok(used.length > 5)
      assert.deepEqual(
        used.filter(
          key => !embedded.some(embeddedKey => (key.endsWith('.') ? embeddedKey.startsWith(key) : embeddedKey === key))
        ),
        []
      )
    }
  })

  test('a key prefix that matches no text throws', () => {
    assert.throws(() => selectBrowserTexts('pt', ['list.jss.']), /list\.jss\./)
  })
})
