import type { MockRecipeSite } from '../test/helper/recipe-site.ts'
import type { BenchServerProcess } from './processes.ts'
import type { StallClient } from './stall-client.ts'

export interface Site {
  app: BenchServerProcess
  recipes: MockRecipeSite
  ana: StallClient
  rui: StallClient
}

/** Returns the longest delay of another request, in milliseconds, for each step. */
export type Scenario = (site: Site, scale: number) => Promise<Record<string, number>>
