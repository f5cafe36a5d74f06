import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Page, Request } from 'playwright-core'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage } from '../browser/browser.ts'
import { loadLazyScripts } from '../browser/family.ts'
import { expectBacklogDrained } from '../browser/outbox.ts'
import { launchChromium } from '../helper/chromium.ts'
import type { TestServer } from '../helper/test-server.ts'
import {
  buildWebHaproxyConfig,
  createSignedInClient,
  createTestDatabase,
  eventually,
  shareFirstListViaForms,
  skipWithoutHaproxy,
  startTestHaproxy,
  startTestServerProcess,
  type TestClient,
  type TestEnvVariables
} from '../helper.ts'

/** The number of actions that each browser performs in a run, in rapid succession. */
const ACTIONS_PER_BROWSER = 200
/**
 * The test is CPU-bound, so its duration follows this number: about 40 s for each run on two cores. Chromium uses half of
 * the CPU time, and the web servers a third, mostly because they keep restarting.
 */
const RUNS = 20
const PARALLEL_RUNS = 4

/**
 * Returns a page script that performs random actions with the page's own buttons. Added items' names start with
 * `namePrefix`.
 */
const randomActionsScript = (namePrefix: string, seed: number) => `(async () => {
  let state = ${seed}
  const random = () => {
    state = Math.imul(state ^ (state >>> 15), 2246822519) + 3266489917 | 0
    return (state >>> 0) / 2 ** 32
  }
  const field = document.querySelector('#quick textarea')
  for (let done = 0, added = 0; done < ${ACTIONS_PER_BROWSER}; done += 1) {
    const rows = [...document.querySelectorAll('#items li:not(.going, .gone)')]
    const row = rows[Math.floor(random() * rows.length)]
    const chance = random()
    const undo = document.querySelector('toast-region .undo:not([aria-disabled="true"])')
    if (!row || (chance < 0.25 && field.value === '')) {
      added += 1
      // Encode the counter as letters, because a number would be parsed as a quantity.
      field.value = '${namePrefix} ' + added.toString(2).replace(/0/g, 'a').replace(/1/g, 'e')
      field.form.requestSubmit()
    } else if (chance < 0.6) row.querySelector('input[name="done"]').click()
    else if (chance < 0.7 && undo) undo.click()
    else {
      row.querySelector('button[name="artigo"]').click()
      row.querySelector(chance < 0.9 ? '.panel [value="1"]' : '.panel .bad')?.click()
    }
    await new Promise(resolve => setTimeout(resolve, 20 + 60 * random()))
  }
})()`

/**
 * Returns the parts of the rows that all members see alike. It omits who ticked an item, which only the other members
 * see.
 */
const readRows = (page: Page): Promise<string[]> =>
  page.locator('#items li:not(.gone)').evaluateAll(rows =>
    rows
      .map(row => {
        const [name, amount] = ['.i', '[name="artigo"]'].map(part => row.querySelector(part)?.textContent)
        return `${name} ${amount}${row.closest('.done') ? ', ticked' : ''}`
      })
      .sort()
  )

/** Kills and restarts the web servers in turn until `act` has finished. */
async function withRollingKills<T>(
  t: TestContext,
  servers: TestServer[],
  env: TestEnvVariables,
  act: () => Promise<T>
): Promise<T> {
  let isDone = false
  const killLoop = (async () => {
    for (let n = 0; !isDone; n = (n + 1) % servers.length) {
      const { port, name, kill } = servers[n] as TestServer
      await kill()
      servers[n] = await startTestServerProcess(t, { ...env, PORT: String(port), SERVER_NAME: name })
      await sleep(2_000)
    }
  })()
  try {
    return await act()
  } finally {
    isDone = true
    await killLoop
  }
}

describe('two browsers on one list', { skip: BROWSER_SUITE_OPTIONS.skip || (skipWithoutHaproxy() ?? false) }, () => {
  test(`end with the same list after ${ACTIONS_PER_BROWSER} random actions each, while the web servers are killed in turn`, async t => {
    const { env, query } = await createTestDatabase(t, 'mariadb')
    const servers: TestServer[] = await Promise.all([startTestServerProcess(t, env), startTestServerProcess(t, env)])
    const proxy = await startTestHaproxy(t, buildWebHaproxyConfig(servers))
    const browser = await launchChromium()
    t.after(() => browser.close())

    /** Returns the version under which a request is recorded. */
    const findVersion = async (request: Request) => {
      const key = new URLSearchParams(request.postData() ?? '').get('operation')
      const [row] = await query(`select version from changes where change_key = '${key}'`)
      return Number(row?.version)
    }
    /** Opens a page. `acknowledged` collects the versions of the changes that the server acknowledged to it. */
    const open = async (client: TestClient, path: string) => {
      const page = await openIsolatedPage(t, { browser, server: proxy }, { as: client, allowsNetworkErrors: true })
      const acknowledged: number[] = []
      await page.goto(path)
      await loadLazyScripts(page)
      page.on('response', async response => {
        if (response.request().method() !== 'POST' || !response.ok()) return
        // An undo's response has its own version in `change`, beside the version that it reverted.
        const { version, change = version, isOvertaken } = await response.json()
        if (change !== undefined) acknowledged.push(change)
        // An overtaken change without an effect is recorded, but its response has no version to undo.
        else if (isOvertaken) acknowledged.push(await findVersion(response.request()))
      })
      return { page, acknowledged }
    }
    const openBoth = async () => {
      const [ana, rui] = [await createSignedInClient(t, proxy), await createSignedInClient(t, proxy)]
      await ana.addItem({ tipo: 'Leite' })
      const base = await shareFirstListViaForms(ana, rui)
      const list = Number(/\d+/.exec(base)?.[0])
      const [row] = await query(`select version from lists where id = ${list}`)
      return {
        list,
        before: Number(row?.version),
        browsers: [await open(ana, '/carrinho/'), await open(rui, `${base}/`)]
      }
    }
    const act = async ({ list, before, browsers }: Awaited<ReturnType<typeof openBoth>>, seed: number) => {
      await Promise.all(
        browsers.map(({ page }, n) => page.evaluate(randomActionsScript(n === 0 ? 'Ana' : 'Rui', 2 * seed + n)))
      )
      // The outbox sends one change at a time, at the speed of the remaining servers.
      await Promise.all(browsers.map(({ page }) => expectBacklogDrained(page)))
      await eventually(async () => {
        for (const { page } of browsers) assert.equal(await page.locator('#quick textarea').inputValue(), '')
        const [firstRows = [], secondRows] = await Promise.all(browsers.map(({ page }) => readRows(page)))
        assert.deepEqual(firstRows, secondRows)
        const owner = `select owner_id from lists where id = ${list}`
        const items = await query(`select 1 from compras where list_id = 0 and id_cliente = (${owner})`)
        assert.equal(firstRows.length, items.length)
      })
      const changes = await query(`select version, detail from changes where list_id = ${list} and version > ${before}`)
      await eventually(() => {
        // A response can arrive just as the page times out and retries, so remove duplicates.
        const acknowledged = browsers.flatMap(browserState => [...new Set(browserState.acknowledged)])
        // For an item that the other user has just removed, the response reports the removal instead of a change.
        const expectedChanges = changes.filter(
          ({ version, detail }) => detail !== null || acknowledged.includes(Number(version))
        )
        assert.deepEqual(
          acknowledged.sort((a, b) => a - b),
          expectedChanges.map(({ version }) => Number(version)).sort((a, b) => a - b),
          'each change was acknowledged to exactly one page, and each acknowledged change exists'
        )
      })
      for (const { page } of browsers) await page.context().close()
      return changes.length
    }

    let changes = 0
    for (let first = 0; first < RUNS; first += PARALLEL_RUNS) {
      const runs: Awaited<ReturnType<typeof openBoth>>[] = []
      while (runs.length < PARALLEL_RUNS) runs.push(await openBoth())
      const counts = await withRollingKills(t, servers, env, () =>
        Promise.all(runs.map((run, n) => act(run, first + n + 1)))
      )
      changes += counts.reduce((sum, count) => sum + count, 0)
    }
    t.diagnostic(`${changes} changes in ${RUNS} runs`)
  })
})
