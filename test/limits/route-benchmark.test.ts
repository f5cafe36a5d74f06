import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SITE_AGES } from '../../bench/routes/aged-site.ts'
import { ACTIVITIES, FINAL_ACTIVITIES, listUnmeasuredRoutes } from '../../bench/routes/round.ts'
import { runRound, startSite, startSurroundings } from '../../bench/routes/site.ts'

const skip = process.platform !== 'linux' && 'the benchmarks read /proc'

test('the benchmark of routes calls every route', { skip }, async t => {
  const surroundings = await startSurroundings(t)
  const sites = [await startSite(t, 'sqlite', SITE_AGES[0], 1, surroundings)]
  const samples = [await runRound(sites, 0, ACTIVITIES), await runRound(sites, 0, FINAL_ACTIVITIES)].flat(2)
  assert.deepEqual(listUnmeasuredRoutes(surroundings.routes, samples), [])
})
