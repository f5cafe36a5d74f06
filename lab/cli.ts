import { relative } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { createFaultByName, FAULT_NAMES } from './faults/index.ts'
import { readSavedRuns, regenerateScenarioReport, writeLabOverviewPage } from './report/files.ts'
import { publishRuns } from './report/publish.ts'
import { listenForInterruptSignal } from './runner/interrupt.ts'
import { LabCluster, REPO_ROOT_DIR } from './runner/lab.ts'
import { isLabHostName } from './runner/network.ts'
import { getLabCertTrustInstructions, getPublishedLabEndpoints } from './runner/published-endpoints.ts'
import { runScenario } from './runner/run.ts'
import { getLabScenario, LAB_SCENARIOS } from './scenarios/index.ts'

const USAGE = `npm run lab -- COMMAND

  list                       list the scenarios
  up NN                      start scenario NN and wait until its site is ready
  run NN [--keep]            run the scenario and write its report; stop the hosts that it started, unless --keep
                             --times N: how often nothing-lost and 09 repeat each fault; --short: run each fault that has a latency target once;
                             --only TEXT: only faults whose name contains TEXT; --minutes N: how long soak lasts;
                             --enforce-latency: fail the run when a latency target is missed (for quiet machines)
  down [--data]              stop the lab; with --data, also delete its databases
  report [NN] [--to FOLDER]  regenerate the report of the last run of NN; without NN, all runs on one page, or as a
                             Markdown page with its plots and results in a folder, which keeps its other scenarios
  break FAULT [HOST…] [--for SECONDS] [--in NN]
                             inject a fault into the running lab, then heal it: ${FAULT_NAMES.join(', ')}

  LAB_NET=192.168.1          network prefix, for a second lab or to match the original report
  LAB_ADDRESS=192.168.1.20   this computer's IP address at which phones can reach the site
  LAB_PORT, LAB_HTTPS_PORT, LAB_STATS_PORT
                             ports published on this computer (default: 8080, 8443 and 9999)
  LAB_TIME_FACTOR=2          multiply all timeouts, for a slow machine`

function takeOption(args: string[], name: string): string | undefined {
  const index = args.indexOf(name)
  if (index === -1) return undefined
  return args.splice(index, 2)[1]
}

function takeNumber(args: string[], name: string, max: number): number | undefined {
  const text = takeOption(args, name)
  if (text === undefined) return undefined
  const value = Number(text)
  if (!(Number.isInteger(value) && value >= 1 && value <= max)) throw new Error(`${name}: expects 1 to ${max}`)
  return value
}

function takeFlag(args: string[], name: string): boolean {
  const index = args.indexOf(name)
  if (index !== -1) args.splice(index, 1)
  return index !== -1
}

/**
 * The exit code for each outcome of a run. A broken guarantee has its own, so that a caller that retries failures on a
 * busy machine does not retry this one.
 */
const EXIT_CODES = { passed: 0, failed: 1, 'promise broken': 3 } as const

const print = (text: string) => console.log(`  ${text}`)

async function runBreakCommand(args: string[]): Promise<void> {
  const seconds = Number(takeOption(args, '--for') ?? 10)
  const scenarioName = takeOption(args, '--in')
  const lab = scenarioName
    ? new LabCluster(getLabScenario(scenarioName).number)
    : await LabCluster.findRunning(LAB_SCENARIOS.map(({ number }) => number))
  if (!lab) throw new Error('no lab is up: `npm run lab -- up 04` starts one')
  if (!(seconds >= 0 && seconds <= 600)) throw new Error('--for: expects seconds, at most 600')
  const [kind = '', ...hosts] = args
  const fault = createFaultByName(kind, hosts)
  const absent = hosts.filter(host => isLabHostName(host) && !lab.hosts.includes(host))
  if (absent.length > 0) throw new Error(`scenario ${lab.scenario} has no ${absent.join(', ')}`)
  console.log(`${fault.name}, for ${seconds} s (Ctrl-C heals at once)`)
  const interrupt = listenForInterruptSignal({
    first: 'healing',
    second: 'not healed: run `down` and `up` to reset the lab'
  })
  try {
    await fault.inject(lab)
    await sleep(seconds * 1000, undefined, { signal: interrupt.signal }).catch(() => undefined)
  } finally {
    await fault.heal(lab)
  }
  for (let tries = 0; !(await fault.isHealed(lab)); tries += 1) {
    if (tries === 60) throw new Error('healed, but not in service within a minute')
    await new Promise(resolve => setTimeout(resolve, 1000))
  }
  console.log('healed')
}

async function runUpCommand(lab: LabCluster): Promise<number> {
  const interrupt = listenForInterruptSignal({ first: 'taking down what was started', second: 'exiting immediately' })
  try {
    await lab.up(print, interrupt.signal)
  } catch (error) {
    if (!interrupt.signal.aborted) throw error
  }
  if (interrupt.signal.aborted) {
    await lab.down()
    return 130
  }
  if (!lab.hosts.includes('door')) return 0
  const { site, statistics } = getPublishedLabEndpoints()
  print(`the site: ${site}`)
  if (lab.hosts.includes('haproxy01')) print(`statistics: ${statistics} (haproxy, haproxy)`)
  if (lab.hasHttps) for (const line of getLabCertTrustInstructions(lab.scenario)) print(line)
  return 0
}

/** Runs a command and returns the process's exit code. */
async function main([command = '', ...args]: string[]): Promise<number> {
  const keep = takeFlag(args, '--keep')
  const withData = takeFlag(args, '--data')
  const folder = takeOption(args, '--to')
  const settings = {
    times: takeNumber(args, '--times', 50),
    minutes: takeNumber(args, '--minutes', 240),
    short: takeFlag(args, '--short'),
    enforceLatency: takeFlag(args, '--enforce-latency'),
    only: takeOption(args, '--only')
  }
  switch (command) {
    case 'list':
      for (const { number, title, source } of LAB_SCENARIOS) console.log(`${number}  ${title}\n    ${source}`)
      return 0
    case 'up':
      return runUpCommand(new LabCluster(getLabScenario(args[0]).number))
    case 'run':
      return EXIT_CODES[await runScenario(getLabScenario(args[0]), keep, settings)]
    case 'down':
      await new LabCluster('04').down(withData)
      return 0
    case 'report':
      print(
        relative(
          REPO_ROOT_DIR,
          folder
            ? publishRuns(readSavedRuns(), folder)
            : args[0]
              ? regenerateScenarioReport(getLabScenario(args[0]).number)
              : writeLabOverviewPage()
        )
      )
      return 0
    case 'break':
      await runBreakCommand(args)
      return 0
    default:
      console.error(USAGE)
      return 2
  }
}

// A reader that closes the pipe early, such as `| head`, must not end a run before its faults are healed.
process.stdout.on('error', () => undefined)

try {
  process.exitCode = await main(process.argv.slice(2))
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 1
}
