// `npm run simulate`: see docs/browsers.md.

import { appendFileSync } from 'node:fs'
import { Command, InvalidArgumentError } from 'commander'
import { generateOfflinePlan, startOfflineComparison } from './offline/comparison.ts'
import { minimizeFailingSimulationPlan } from './shrink.ts'
import { type Simulation, type SimulationResult, startSimulation } from './simulation.ts'
import { generateSimulationPlan } from './steps.ts'

function parseCount(text: string): number {
  if (!/^\d{1,15}$/.test(text)) throw new InvalidArgumentError('Expected a whole number.')
  return Number(text)
}

const options = new Command('npm run simulate --')
  .option('--offline', 'compare the offline page with that of the server, instead of injecting faults')
  .option('--seed <number>', 'the first seed', parseCount, 1)
  .option('--runs <count>', 'number of consecutive seeds to run', parseCount, 1)
  .option('--minutes <count>', 'run consecutive seeds for this many minutes instead', parseCount)
  .option('--steps <indexes>', 'replay only these steps, and print them', text =>
    text.split(',').filter(Boolean).map(parseCount)
  )
  .option('--verbose', 'include every request in the printed steps')
  .parse()
  .opts<{ offline?: boolean; seed: number; runs: number; minutes?: number; steps?: number[]; verbose?: boolean }>()

interface SeededPlan {
  seed: number
  steps: { index: number }[]
}

function print({ seed, steps }: SeededPlan, { trace, violations }: SimulationResult): void {
  const mode = options.offline ? ' --offline' : ''
  const command = `npm run simulate --${mode} --seed ${seed} --steps=${steps.map(({ index }) => index)}`
  const problems = violations.map(({ invariant, message }) => `${invariant}: ${message}`)
  console.log([`Seed ${seed}`, ...trace, ...problems, `Replay: ${command}`].join('\n'))
  const file = process.env.CARRINHO_CI_FAILURES
  if (file && problems.length > 0) appendFileSync(file, `${problems[0]?.split('\n')[0]} (${command})\n`)
}

async function runSeeds<Plan extends SeededPlan>(
  simulation: Simulation<Plan>,
  generatePlan: (seed: number) => Plan
): Promise<void> {
  const end = performance.now() + (options.minutes ?? 0) * 60_000
  const totals = { runs: 0, actions: 0 }
  try {
    while (options.minutes === undefined ? totals.runs < options.runs : performance.now() < end) {
      const plan = generatePlan(options.seed + totals.runs)
      if (options.steps) plan.steps = plan.steps.filter(({ index }) => options.steps?.includes(index))
      const result = await simulation.run(plan, options.verbose)
      const [violation] = result.violations
      totals.runs += 1
      totals.actions += result.actionCount
      if (options.steps) print(plan, result)
      else if (violation) {
        console.log(`Seed ${plan.seed} violates "${violation.invariant}": ${violation.message}\nShrinking…`)
        const smallest = await minimizeFailingSimulationPlan(simulation, plan, violation.invariant)
        print(smallest, await simulation.run(smallest, options.verbose))
      }
      if (violation) {
        process.exitCode = 1
        break
      }
    }
    const outcome = process.exitCode ? 'the last one FAILED' : 'no violation'
    console.log(`${totals.runs} runs from seed ${options.seed}, ${totals.actions} user actions: ${outcome}`)
  } finally {
    await simulation.close()
  }
}

if (options.offline) await runSeeds(startOfflineComparison(), generateOfflinePlan)
else await runSeeds(await startSimulation(), generateSimulationPlan)
