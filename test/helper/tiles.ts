// Reads the sheet of tiles as a browser without scripts shows it.

import assert from 'node:assert/strict'
import { eventually, extractVisibleText, findHtmlTagAttributes, type TestList } from '../helper.ts'

interface TestTile {
  id: string
  /** The key of the tile's section: `regulars`, `otherLists`, `found` or an aisle. */
  section: string
  name: string
  /** The amount and the shop. */
  details: string
  isMarked: boolean
  /** The submit button's field and value, and its own action if it has one. */
  field: string
  entry: string
  action: string | undefined
}

export function readTiles(html: string): TestTile[] {
  const sections = html.matchAll(/<section id="tiles-([\w-]+)">(.*?)<\/section>/gs)
  return [...sections].flatMap(([, section = '', content = '']) =>
    (content.match(/<button id="t-.*?<\/button>/gs) ?? []).map(button => {
      const [attributes = {}] = findHtmlTagAttributes(button, 'button')
      const readText = (pattern: RegExp) => extractVisibleText(pattern.exec(button)?.[0] ?? '').trim()
      return {
        id: attributes.id ?? '',
        section,
        name: readText(/<bdi class="tile-name">.*?<\/bdi>/s),
        details: readText(/<small>.*<\/small>/s),
        isMarked: attributes['aria-pressed'] === 'true',
        field: attributes.name ?? '',
        entry: attributes.value ?? '',
        action: attributes.formaction
      }
    })
  )
}

/** Waits until the account's suggestions, which are written in the background, have all changes so far. */
export async function waitForSuggestions(list: TestList): Promise<void> {
  const hasMarker = async () => /"marcador"/.test((await list.user.api.get('/suggestions?q=marcador')).text)
  const version = await list.add('marcador')
  await eventually(async () => assert.ok(await hasMarker()))
  await list.undo(version)
  await eventually(async () => assert.ok(!(await hasMarker())))
}
