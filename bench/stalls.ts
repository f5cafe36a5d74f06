/**
 * `npm run bench -- stalls [WORD…]`: how long one account's requests delay a health check on the embedded database.
 * Words select the scenarios by their labels.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { startMockRecipeSite } from '../test/helper/recipe-site.ts'
import type { TestCleanupScope } from '../test/helper/scope.ts'
import { buildBlankNumbersWorkbook, buildSparseWorkbook, repeatText } from '../test/helper/workbooks.ts'
import { createBenchDatabase } from './database.ts'
import { MAX_HEALTH_CHECK_MS, measureLongestHealthCheck } from './health-checks.ts'
import { startBenchServer } from './processes.ts'
import { formatBenchNumber, recordBenchResult } from './results.ts'
import { CALDAV_SCENARIOS } from './stall-caldav.ts'
import { createStallClient } from './stall-client.ts'
import {
  buildOrdinaryFile,
  buildSlowRecipePage,
  HARD_FILES,
  LARGEST_FILES,
  LAYOUT_FILES,
  NAMESAKE_FILES
} from './stall-inputs.ts'
import { LIST_SCENARIOS } from './stall-lists.ts'
import { RECIPE_SCENARIOS } from './stall-recipes.ts'
import type { Scenario, Site } from './stall-site.ts'

const SCALES = [1, 10]
const ADDED_LINES = 200
const MOVED_ITEMS = 500

async function measureFile({ app, ana }: Site, file: Uint8Array | string) {
  const bytes = Buffer.from(file)
  return {
    preview: await measureLongestHealthCheck(app, () => ana.previewOnPage(bytes)),
    import: await measureLongestHealthCheck(app, () => ana.post('/import', bytes, [400, 409]))
  }
}

async function measureNamesakes({ app, ana }: Site, file: string) {
  const delays: Record<string, number> = {}
  const other = await ana.createList()
  async function measure(step: string, path: string, body?: object | string): Promise<void> {
    delays[step] = await measureLongestHealthCheck(app, () => ana.post(path, body))
  }
  const undo = async (step: string, id: string) =>
    measure(`undo of ${step}`, `/lists/${id}/changes/${await ana.getVersion(id)}/undo`)

  // The largest exports can only become a new list.
  const query = file.startsWith('#') ? '' : `?to=${await ana.createList()}`
  let list = ''
  delays.import = await measureLongestHealthCheck(app, async () => {
    list = JSON.parse(String(await ana.post(`/import${query}`, file))).lists[0].id
  })
  await undo('import', list)
  await undo('undo', list)
  await measure('copy of all', `/lists/${other}/fill`, { from: list })
  // Moving some items out makes room on a full list.
  const [items, spare] = [await ana.getItemIds(other, MOVED_ITEMS), await ana.createList()]
  await measure('move out', `/lists/${other}/move`, { items, to: spare })
  await measure('duplicates', `/lists/${other}/add`, { text: Array(ADDED_LINES).fill('milk').join('\n') })
  await measure('addition', `/lists/${other}/add`, { text: repeatText(ADDED_LINES, n => `milk @Market${n}\n`).trim() })
  await undo('addition', other)
  // The duplicates may have become one new row.
  items.splice(MOVED_ITEMS - 1)
  await measure('copy', `/lists/${spare}/copy`, { items, to: other })
  await undo('copy', other)
  await measure('move', `/lists/${spare}/move`, { items, to: other })
  await undo('move', spare)
  return delays
}

async function measureElapsedMs(work: () => Promise<unknown>): Promise<number> {
  const startedAt = performance.now()
  await work()
  return performance.now() - startedAt
}

/** Also measures how much longer another account's request takes, which needs a worker too. */
async function measureBeside({ app }: Site, startSlow: () => Promise<unknown>[], sendOther: () => Promise<unknown>) {
  const aloneMs = await measureElapsedMs(sendOther)
  let besideMs = 0
  async function sendLater(): Promise<void> {
    await sleep(300)
    besideMs = await measureElapsedMs(sendOther)
  }
  const healthMs = await measureLongestHealthCheck(app, () => Promise.all([...startSlow(), sendLater()]))
  return { 'health check': healthMs, 'other account': besideMs - aloneMs }
}

const SCENARIOS: Record<string, Scenario> = {
  async 'four sparse workbooks at once'({ app, ana, rui }, scale) {
    const file = buildSparseWorkbook(5 * scale)
    const previewAll = () => Promise.all([ana, ana, rui, rui].map(user => user.previewOnPage(file)))
    return { preview: await measureLongestHealthCheck(app, previewAll) }
  },
  'two slow workbooks beside another import'(site, scale) {
    const [slow, ordinary] = [buildBlankNumbersWorkbook(20_000 * scale, 400), Buffer.from(buildOrdinaryFile(200))]
    return measureBeside(
      site,
      () => [slow, slow].map(site.ana.previewOnPage),
      () => site.rui.previewOnPage(ordinary)
    )
  },
  'three slow recipe pages beside another link'(site, scale) {
    const { ana, rui, recipes } = site
    const url = recipes.serve(buildSlowRecipePage(scale))
    return measureBeside(
      site,
      () => [1, 2, 3].map(() => ana.post('/recipes/read', { url }, [422, 503, 504])),
      () => rui.post('/recipes/read', { url: recipes.serveRecipe() })
    )
  },
  ...LIST_SCENARIOS,
  ...CALDAV_SCENARIOS,
  ...RECIPE_SCENARIOS
}
for (const [label, build] of Object.entries(LAYOUT_FILES))
  SCENARIOS[label] = async ({ app, ana }, scale) => {
    const [list, file] = [await ana.createList(), build(70 * scale)]
    return { import: await measureLongestHealthCheck(app, () => ana.post(`/import?to=${list}`, file, [409])) }
  }
for (const [format, build] of Object.entries(LARGEST_FILES))
  SCENARIOS[`the largest ${format}`] = async (site, scale) => measureFile(site, await build(1000 * scale))
for (const [label, build] of Object.entries(HARD_FILES))
  SCENARIOS[label] = (site, scale) => measureFile(site, build(scale))
for (const [field, build] of Object.entries(NAMESAKE_FILES))
  SCENARIOS[`one product with many ${field}`] = (site, scale) => measureNamesakes(site, build(1000 * scale))

export async function benchmarkStalls(scope: TestCleanupScope, words: string[]): Promise<void> {
  const database = await createBenchDatabase(scope, 'sqlite', 'stalls')
  const { env } = database
  const recipes = await startMockRecipeSite(scope)
  const app = await startBenchServer(scope, {
    ...env,
    ...recipes.env,
    API_LIMIT: '1000000',
    NODE_OPTIONS: '--max-old-space-size=512'
  })
  const createClient = () => createStallClient(app.url, env)
  const rui = await createClient()
  // A new account has no lists and no known shops, so that no input affects the next.
  const createSite = async (): Promise<Site> => ({ app, database, recipes, rui, ana: await createClient() })

  for (const [label, scenario] of Object.entries(SCENARIOS)) {
    if (words.length > 0 && !words.some(word => label.includes(word))) continue
    const results: string[] = []
    let isMet = true
    for (const scale of SCALES) {
      const delays = Object.entries(await scenario(await createSite(), scale)).sort(([, a], [, b]) => b - a)
      const missed = delays.filter(([, ms]) => ms > MAX_HEALTH_CHECK_MS)
      const shown = missed.length > 0 ? missed : delays.slice(0, 1)
      results.push(shown.map(([step, ms]) => `${formatBenchNumber(ms)} ms (${step})`).join(', '))
      isMet &&= missed.length === 0
    }
    recordBenchResult(
      `${label}: longest delay at the usual size; at ten times that`,
      results.join('; '),
      `at most ${MAX_HEALTH_CHECK_MS} ms`,
      isMet
    )
  }
  recordBenchResult('peak memory of the web server, without its workers', `${formatBenchNumber(app.peakMb())} MB`)
}
