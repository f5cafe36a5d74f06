import type { MockRecipeSite } from '../test/helper/recipe-site.ts'
import type { BenchDatabase } from './database.ts'
import { measureLongestHealthCheck } from './health-checks.ts'
import type { BenchServerProcess } from './processes.ts'
import type { StallClient } from './stall-client.ts'

export interface Site {
  app: BenchServerProcess
  database: BenchDatabase
  recipes: MockRecipeSite
  ana: StallClient
  rui: StallClient
}

/** Returns the longest delay of another request, in milliseconds, for each step. */
export type Scenario = (site: Site, scale: number) => Promise<Record<string, number>>

/** Runs the steps in order, and returns the longest delay of a health check during each. */
export async function measureSteps(
  app: BenchServerProcess,
  steps: Record<string, () => Promise<unknown>>
): Promise<Record<string, number>> {
  const delays: Record<string, number> = {}
  for (const [step, run] of Object.entries(steps)) delays[step] = await measureLongestHealthCheck(app, run)
  return delays
}
