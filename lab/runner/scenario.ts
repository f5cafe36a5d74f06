import type { ScenarioContext } from './context.ts'

/** One experiment. Its env file beside it says which hosts take part. */
export interface Scenario {
  number: string
  title: string
  /** The document and the experiment that it reproduces. */
  source: string
  run(context: ScenarioContext): Promise<void>
}
