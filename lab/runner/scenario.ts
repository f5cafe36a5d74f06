import type { ScenarioContext } from './context.ts'

/** One experiment of the lab. The env file named after its number in lab/scenarios lists the hosts that take part. */
export interface LabScenario {
  number: string
  title: string
  /** The source document and experiment that the scenario reproduces. */
  source: string
  run(context: ScenarioContext): Promise<void>
}
