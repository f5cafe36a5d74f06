import { RELEASE_VERSION } from '../../src/shared/release.ts'
import { checkFileDurability, findLongestStorageOutage } from '../checker/file-durability.ts'
import { areHostsHealthy, type Fault } from '../faults/fault.ts'
import { createSwitchOffFault } from '../faults/switch-off.ts'
import {
  hasSucceeded,
  readBrickHashes,
  readItemPictures,
  runOnHost,
  saveJournals,
  waitForBoot,
  waitForHealedPictures
} from '../probes/playbook-hosts.ts'
import { startPictureUploadWorkload } from '../probes/storage.ts'
import type { FaultImpactRecord } from '../report/result.ts'
import { orUndefined, type ScenarioContext } from '../runner/context.ts'
import { runDocker } from '../runner/docker.ts'
import { NEXT_RELEASE } from '../runner/lab.ts'
import { type LabHostName, PLAYBOOK_HOSTS } from '../runner/network.ts'
import { Operator } from '../runner/operator.ts'
import type { LabScenario } from '../runner/scenario.ts'
import { HOST_RECOVERY_TIMEOUT_MS } from '../runner/timeouts.ts'
import { checkFaultCausedTotalOutage, checkFaultSurvived, checkScenarioGuarantees } from '../trials/common-checks.ts'
import { checkNoFileLost } from '../trials/file-checks.ts'
import { checkNoSecretPrinted, installCluster } from '../trials/playbook-installation.ts'
import type { FileOperationRecord } from '../workload/storage.ts'

const LIST_PAUSE_TARGET_MS = 3_000
const PICTURE_PAUSE_TARGET_MS = 5_000
/** Long enough for the failover to end before `status` takes CPU time from it. */
const FAILOVER_MS = 8_000
const STAGGERED_START_MS = 60_000
const NEXT_PACKAGE = { carrinho_package: '/root/next.tgz' }

export const scenario: LabScenario = {
  number: 'playbook',
  title: 'Three hosts, built by the playbook of deploy/ansible',
  source: "The report's final architecture, with all tiers on each host",
  async run(context) {
    const { lab } = context
    const operator = new Operator(context)
    await lab.compose(['up', '--detach', '--force-recreate', '--timeout', '0', 'operator', ...PLAYBOOK_HOSTS])
    context.addCleanup('journals', () => saveJournals(context))
    await operator.prepare()
    await installCluster(context, operator)

    await context.startWorkload({ perList: 2, probeEveryMs: 50, thinkMs: 500 })
    const pictures = startPictureUploadWorkload(context, { site: lab.site })
    await context.pause(5_000)
    const survive = async (fault: Fault, duringFault: () => Promise<void>) => {
      const record = await context.runFault(fault, { duringFault, holdUntilServed: true })
      checkFaultSurvived(context, record, { withinMs: LIST_PAUSE_TARGET_MS, mayFail: 'in flight' })
      checkPicturePause(context, record, pictures.operations)
      await checkWholeAgain(context, record)
    }

    for (const host of PLAYBOOK_HOSTS) {
      context.observe(`${await context.waitForAddressHolder(lab.webVirtualAddress, PLAYBOOK_HOSTS)} has the virtual IP`)
      await survive(createSwitchOffFault(host), () => checkStatusNames(context, host))
    }
    await survive({ ...createSwitchOffFault('host01'), name: 'the replacement of host01' }, () =>
      replaceHost(context, operator, 'host01')
    )
    await survive(createOperation('an upgrade that also restarts the database nodes'), () => upgrade(context, operator))

    for (const fault of [createSwitchOffFault(...PLAYBOOK_HOSTS), createStaggeredStart(context)]) {
      const record = await context.runFault(fault)
      checkFaultCausedTotalOutage(context, record)
      await checkWholeAgain(context, record)
    }
    const shutdown = createOperation('a shutdown of all hosts, and recover.yml')
    await checkWholeAgain(context, await context.runFault(shutdown, { duringFault: () => recover(context, operator) }))

    await pictures.end()
    await context.stopWorkload()
    await checkScenarioGuarantees(context)
    await checkPictures(context, pictures.operations)
    await checkNoSecretPrinted(context, operator)
  }
}

/** An operator's work, which runs as `duringFault`, so that it is measured like a fault. */
const createOperation = (name: string): Fault => ({
  name,
  inject: async () => {},
  heal: async () => {},
  isHealed: lab => areHostsHealthy(lab, PLAYBOOK_HOSTS)
})

const createStaggeredStart = (context: ScenarioContext): Fault => ({
  ...createSwitchOffFault(...PLAYBOOK_HOSTS),
  name: 'a power cut after which the hosts start a minute apart',
  heal: async lab => {
    for (const [index, host] of PLAYBOOK_HOSTS.entries()) {
      if (index > 0) await context.pause(STAGGERED_START_MS)
      await runDocker(['start', lab.container(host)])
    }
  }
})

/** Runs `status --strict` until its output is as expected, and returns the last output. */
async function waitForStatus(
  context: ScenarioContext,
  host: LabHostName,
  isExpected: (output: string) => boolean
): Promise<string> {
  let output = ''
  const ask = async () => {
    output = await runOnHost(context, host, 'carrinho status --strict')
    return isExpected(output)
  }
  await orUndefined(context.waitFor('status', HOST_RECOVERY_TIMEOUT_MS, ask, 3_000))
  return output.match(/^(cluster size|warning|exit code).*/gm)?.join('; ') ?? output
}

async function checkStatusNames(context: ScenarioContext, offHost: LabHostName): Promise<void> {
  await context.pause(FAILOVER_MS)
  const namesHost = (output: string) => new RegExp(`warning: .*${offHost}`).test(output) && !hasSucceeded(output)
  const status = await waitForStatus(context, offHost === 'host01' ? 'host02' : 'host01', namesHost)
  context.check(`\`status --strict\` fails while ${offHost} is off, and names it`, namesHost(status), status)
}

async function checkWholeAgain(context: ScenarioContext, { name }: FaultImpactRecord): Promise<void> {
  await waitForHealedPictures(context)
  const status = await waitForStatus(context, 'host02', hasSucceeded)
  context.check(`\`status --strict\` passes after ${name}`, hasSucceeded(status), status)
}

async function replaceHost(context: ScenarioContext, operator: Operator, host: LabHostName): Promise<void> {
  await context.lab.recreate({}, host)
  await waitForBoot(context, [host])
  context.observe(`${host} was replaced in ${(await operator.apply('site')).seconds} s`)
}

async function upgrade(context: ScenarioContext, operator: Operator): Promise<void> {
  await operator.shell('echo table_open_cache=1000 >>../cluster/galera.cnf')
  const stopped = await operator.run('site', { ...NEXT_PACKAGE, carrinho_settings: { PORT: 22 } })
  const untouched = await runOnHost(context, 'host02', 'carrinho --version; carrinho healthcheck --ready')
  context.check(
    'an upgrade stops at the first host that is not ready',
    !stopped.succeeded && hasSucceeded(untouched) && untouched.startsWith(RELEASE_VERSION),
    `host02: ${untouched}`
  )
  const resumed = await operator.apply('site', NEXT_PACKAGE)
  const steps = [
    ...new Set((stopped.output + resumed.output).match(/wrote \S+before-upgrade|(applied|held back) 900\d/g))
  ].join(', ')
  context.check(
    'the upgrade dumps, migrates, and applies the held-back migration at its end',
    /^wrote \S+, applied 9001, held back 9002, applied 9002$/.test(steps),
    `${steps}, in ${stopped.seconds} and ${resumed.seconds} s`
  )
  for (const host of PLAYBOOK_HOSTS) {
    const state = await runOnHost(context, host, "carrinho --version; mariadb -NBe 'select @@table_open_cache'")
    context.check(`${host} has the new release and setting`, state.startsWith(`${NEXT_RELEASE}\n1000\n`), state)
  }
}

/** Shuts the hosts down one by one, so that the last has the most, and recovers with all of them. */
async function recover(context: ScenarioContext, operator: Operator): Promise<void> {
  const containers = PLAYBOOK_HOSTS.map(host => context.lab.container(host))
  for (const container of containers) await runDocker(['stop', container], { timeoutMs: HOST_RECOVERY_TIMEOUT_MS })
  await runDocker(['start', ...containers.slice(0, 2)])
  await waitForBoot(context, ['host01', 'host02'])
  operator.checkRefusal('recover.yml refuses while a host is off', await operator.run('recover'), /Silent: host03/)
  await runDocker(['start', context.lab.container('host03')])
  await waitForBoot(context, ['host03'])
  operator.checkRefusal('site.yml creates no second cluster', await operator.run('site', NEXT_PACKAGE), /Run recover/)
  const { output } = await operator.apply('recover')
  const choice = /\w+ is the most advanced/.exec(output)?.[0] ?? 'no choice'
  context.check('recover.yml bootstraps the node that stopped last', choice.startsWith('host03'), choice)
}

function checkPicturePause(
  context: ScenarioContext,
  { name, atMs, untilMs }: FaultImpactRecord,
  operations: readonly FileOperationRecord[]
): void {
  context.deferChecks(() => {
    const uploads = operations.filter(({ what }) => what === 'write')
    const pauseMs = findLongestStorageOutage(uploads, context.startedAt + atMs, context.startedAt + untilMs)?.ms
    context.checkLatency(
      `${name}: pictures pause for less than ${PICTURE_PAUSE_TARGET_MS / 1000} s`,
      pauseMs !== undefined && pauseMs < PICTURE_PAUSE_TARGET_MS,
      `${pauseMs} ms between two uploads`
    )
  })
}

async function checkPictures(context: ScenarioContext, operations: readonly FileOperationRecord[]): Promise<void> {
  await waitForHealedPictures(context)
  checkNoFileLost(context, 'pictures', checkFileDurability(operations, await readBrickHashes(context)))
  const onItems = await readItemPictures(context)
  const acknowledged = operations.filter(({ what, outcome }) => what === 'write' && outcome === 'ok')
  const wrong = acknowledged.filter(({ name }) => onItems.filter(hash => hash === name).length !== 1)
  context.checkInvariant(
    'every acknowledged picture is on an item exactly once',
    wrong.length === 0,
    `${wrong.length} of ${acknowledged.length} are missing or doubled`
  )
}
