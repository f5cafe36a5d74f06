import type { SimulationInvariantName } from './ledger.ts'
import type { Simulation } from './simulation.ts'

/** Removes steps for as long as the plan still violates the invariant, in halves first and one by one at the end. */
export async function minimizeFailingSimulationPlan<Plan extends { steps: unknown[] }>(
  simulation: Simulation<Plan>,
  plan: Plan,
  invariant: SimulationInvariantName
): Promise<Plan> {
  let { steps } = plan
  for (let size = Math.ceil(steps.length / 2); size > 0; size = Math.floor(size / 2)) {
    for (let end = steps.length; end > 0; end -= size) {
      const fewer = [...steps.slice(0, Math.max(0, end - size)), ...steps.slice(end)]
      const { violations } = await simulation.run({ ...plan, steps: fewer })
      if (violations.some(violation => violation.invariant === invariant)) steps = fewer
    }
  }
  return { ...plan, steps }
}
