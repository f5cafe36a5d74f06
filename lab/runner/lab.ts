import { type ChildProcess, spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { DockerCommandError, type DockerCommandOptions, runDocker } from './docker.ts'
import {
  DATABASE_VIRTUAL_IP_OCTET,
  isLabHostName,
  LAST_IP_OCTET_BY_HOST,
  type LabHostName,
  WEB_VIRTUAL_IP_OCTET
} from './network.ts'
import { getPublishedLabEndpoints } from './published-endpoints.ts'
import {
  DOCKER_COMPOSE_TIMEOUT_MS,
  HOST_RECOVERY_TIMEOUT_MS,
  LAB_HEALTH_CHECK_TIMEOUT_MS,
  LAB_STARTUP_TIMEOUT_MS
} from './timeouts.ts'
import { pollUntil } from './waiting.ts'

export const LAB_DIR = dirname(dirname(fileURLToPath(import.meta.url)))
export const REPO_ROOT_DIR = dirname(LAB_DIR)
/** The version of the release that lab/next's migrations belong to. */
export const NEXT_RELEASE = '99.0.0'
/** Compose services that run once when a scenario starts, and are not hosts. */
const ONE_OFF_SERVICES: ReadonlySet<string> = new Set(['migrate', 'deploy'])
const DEFAULT_NET = '172.30.1'

/** A response from the site, as received on the client host. */
interface LabSiteResponse {
  status: number
  headers: Record<string, string>
  body: string
  ms: number
}

/** Starts, stops and runs commands in the containers of one scenario. */
export class LabCluster {
  readonly scenario: string
  readonly net: string
  readonly project: string
  readonly hosts: LabHostName[]
  readonly siteOctet: number
  /** False for the balancer configurations taken from the source documents, which serve only plain HTTP. */
  readonly hasHttps: boolean
  readonly #envFile: string
  readonly #env: Record<string, string>

  /** @param overrides variables that replace those in the scenario's env file */
  constructor(scenario: string, overrides: Record<string, string> = {}) {
    this.scenario = scenario
    this.net = process.env.LAB_NET ?? DEFAULT_NET
    // Two labs on one machine use different networks, so derive the project name from the network.
    this.project =
      process.env.LAB_NAME ?? (this.net === DEFAULT_NET ? 'carrinho' : `carrinho-${this.net.replaceAll('.', '-')}`)
    this.#envFile = join(LAB_DIR, 'scenarios', `${scenario}.env`)
    const variables = { ...readEnvFile(this.#envFile), ...overrides }
    this.#env = { LAB_NET: this.net, LAB_NAME: this.project, ...overrides }
    this.hosts = (variables.COMPOSE_PROFILES ?? '').split(',').filter(isLabHostName)
    this.siteOctet = Number(variables.SITE_OCTET ?? WEB_VIRTUAL_IP_OCTET)
    this.hasHttps = this.hosts.includes('haproxy01') && variables.WEB_HAPROXY_CONFIG === undefined
  }

  /** True if the hosts start bare, and have no site until the scenario has run the playbook. */
  get #isBuiltByPlaybook(): boolean {
    return this.hosts.includes('operator')
  }

  get site(): string {
    return `${this.#isBuiltByPlaybook ? 'https' : 'http'}://${this.net}.${this.siteOctet}`
  }

  get webVirtualAddress(): string {
    return `${this.net}.${WEB_VIRTUAL_IP_OCTET}`
  }

  get databaseVirtualAddress(): string {
    return `${this.net}.${DATABASE_VIRTUAL_IP_OCTET}`
  }

  address(host: LabHostName): string {
    return `${this.net}.${LAST_IP_OCTET_BY_HOST[host]}`
  }

  container(host: LabHostName): string {
    return `${this.project}-${host}-1`
  }

  compose(args: string[], options: DockerCommandOptions = {}): Promise<string> {
    return runDocker(['compose', '--project-directory', REPO_ROOT_DIR, '--env-file', this.#envFile, ...args], {
      timeoutMs: DOCKER_COMPOSE_TIMEOUT_MS,
      ...options,
      env: { ...this.#env, ...options.env }
    })
  }

  exec(host: LabHostName, command: string[], options?: DockerCommandOptions): Promise<string> {
    return runDocker(['exec', this.container(host), ...command], options)
  }

  /**
   * Returns the lab of the smallest scenario that includes all running containers, or undefined if there is none.
   * Broken hosts need not be running.
   */
  static async findRunning(scenarios: readonly string[]): Promise<LabCluster | undefined> {
    const labs = scenarios.map(scenario => new LabCluster(scenario)).sort((a, b) => a.hosts.length - b.hosts.length)
    const [smallest] = labs
    if (!smallest) return undefined
    const running = [...(await smallest.#listRunningServices())].filter(host => !ONE_OFF_SERVICES.has(host))
    if (running.length === 0) return undefined
    return labs.find(lab => running.every(host => lab.hosts.includes(host as LabHostName)))
  }

  /** Returns whether exactly this scenario's containers are running. */
  async isUp(): Promise<boolean> {
    const running = await this.#listRunningServices()
    for (const host of ONE_OFF_SERVICES) running.delete(host)
    return (
      this.hosts.every(host => running.has(host)) &&
      [...running].every(host => this.hosts.includes(host as LabHostName))
    )
  }

  async #listRunningServices(): Promise<Set<string>> {
    const output = await runDocker([
      'ps',
      '--filter',
      `label=com.docker.compose.project=${this.project}`,
      '--format',
      '{{.Names}}'
    ])
    const names = output.split('\n').filter(Boolean)
    return new Set(names.map(name => name.slice(this.project.length + 1, -2)))
  }

  /**
   * Starts the scenario and waits until the site is ready. Another running scenario is stopped first, keeping its data.
   */
  async up(report: (text: string) => void, signal?: AbortSignal): Promise<void> {
    const running = await this.#listRunningServices()
    if ([...running].some(host => !ONE_OFF_SERVICES.has(host) && !this.hosts.includes(host as LabHostName))) {
      report('taking the other scenario down')
      await this.down()
    }
    if (running.size === 0) await this.#checkPorts()
    report(`starting ${this.hosts.length} hosts`)
    await this.compose(['up', '--detach', '--remove-orphans', '--quiet-pull'], {
      onLine: line => process.env.LAB_VERBOSE && report(line),
      signal
    })
    if (!this.#isBuiltByPlaybook) await this.waitForSite(report, signal)
  }

  async waitForSite(report: (text: string) => void, signal?: AbortSignal): Promise<void> {
    const deadline = Date.now() + LAB_STARTUP_TIMEOUT_MS
    const startedAt = Date.now()
    let last = ''
    // Do not check a healthy host again: the check costs more CPU time than the idle host does.
    const healthy = new Set<LabHostName>()
    while (Date.now() < deadline && !signal?.aborted) {
      const waitingFor: string[] = []
      for (const host of this.hosts) {
        if (!healthy.has(host) && (await this.isHealthy(host))) healthy.add(host)
        if (!healthy.has(host)) waitingFor.push(host)
      }
      if (waitingFor.length === 0) {
        const response = await this.get('/health/ready').catch(() => undefined)
        if (response?.status === 200) {
          report(`ready after ${Math.round((Date.now() - startedAt) / 1000)} s`)
          return
        }
        waitingFor.push('the site')
      }
      const text = waitingFor.join(', ')
      if (text !== last) report(`waiting for ${text}`)
      last = text
      await sleep(1_000)
    }
    for (const host of this.hosts)
      if (!healthy.has(host)) report(`${host} last logged: ${await this.#readLogTail(host)}`)
    throw new Error(
      `not ready within ${LAB_STARTUP_TIMEOUT_MS / 1000} s: waiting for ${last}. See: docker logs ${this.project}-HOST-1`
    )
  }

  /**
   * Returns the end of a host's log for an error report, because the container may be removed before the log is read.
   */
  async #readLogTail(host: LabHostName): Promise<string> {
    const log = await this.compose(['logs', '--no-color', '--no-log-prefix', '--tail', '5', host]).catch(String)
    return log.replaceAll('\u001b[2K', '').trim() || 'nothing'
  }

  /** Returns the logs of all hosts, with timestamps. */
  async logs(): Promise<string> {
    const text = await this.compose(['--profile', '*', 'logs', '--no-color', '--timestamps'])
    // Compose 2.26 prefixes each line with an "erase line" escape sequence, even with --no-color.
    return text.replaceAll('\u001b[2K', '')
  }

  /**
   * Stops and removes the lab's containers.
   * @param withData also removes the volumes of all this lab's scenarios
   */
  async down(withData = false): Promise<void> {
    const label = `label=com.docker.compose.project=${this.project}`
    // Use every profile, because the lab may have been started with any scenario.
    await this.compose(['--profile', '*', 'down', '--timeout', '15']).catch(async error => {
      // After hosts were disconnected and killed, Docker may keep an orphaned endpoint and refuse to remove the
      // network. That is harmless if all containers are gone: the next run reuses the empty network.
      if (!(error instanceof DockerCommandError) || !error.output.includes('has active endpoints')) throw error
      if ((await runDocker(['ps', '--all', '--quiet', '--filter', label])).trim()) throw error
    })
    if (!withData) return
    const volumes = (await runDocker(['volume', 'ls', '--quiet', '--filter', label])).split('\n').filter(Boolean)
    if (volumes.length > 0) await runDocker(['volume', 'rm', ...volumes])
  }

  /** Returns whether the host is in service, not merely running. False if the host does not exist. */
  async isHealthy(host: LabHostName): Promise<boolean> {
    const command = getHealthCommand(host)
    if (!command) return true
    return this.exec(host, command, { timeoutMs: LAB_HEALTH_CHECK_TIMEOUT_MS }).then(
      () => true,
      () => false
    )
  }

  async waitUntilHealthy(host: LabHostName): Promise<void> {
    await pollUntil(
      `${host} in service`,
      HOST_RECOVERY_TIMEOUT_MS,
      () => this.isHealthy(host),
      LAB_HOST_POLL_INTERVAL_MS
    )
  }

  /** Recreates hosts with other settings, one at a time, so that one host of a redundant pair is always in service. */
  async reconfigure(overrides: Record<string, string>, hosts: LabHostName[]): Promise<void> {
    for (const host of hosts) {
      await this.recreate(overrides, host)
      await this.waitUntilHealthy(host)
    }
  }

  /** Recreates a host with other settings, without waiting until it is healthy. */
  async recreate(overrides: Record<string, string>, host: LabHostName): Promise<void> {
    await new LabCluster(this.scenario, overrides).compose(['up', '--detach', '--no-deps', '--force-recreate', host])
  }

  /** Sends a GET request from the client host on a new connection. */
  async get(
    path: string,
    options: { accept?: string; host?: string; headers?: Record<string, string> } = {}
  ): Promise<LabSiteResponse> {
    const url = `${options.host ? `http://${options.host}` : this.site}${path}`
    const { accept = 'application/json', headers = {} } = options
    const output = await this.exec('client', ['node', '/lab/workload/get.ts', url, accept, JSON.stringify(headers)])
    return JSON.parse(output) as LabSiteResponse
  }

  /** Returns those of `hosts` that currently have the IP address on their interface. */
  async findAddressHolders(address: string, hosts: readonly LabHostName[]): Promise<LabHostName[]> {
    const holders: LabHostName[] = []
    for (const host of hosts) {
      const output = await this.exec(host, ['ip', '-4', '-brief', 'address', 'show', 'dev', 'eth0']).catch(() => '')
      if (output.split(/\s+/).some(text => text.split('/')[0] === address)) holders.push(host)
    }
    return holders
  }

  /** Spawns a long-running command inside a host, with piped standard input and output. */
  spawnOnHost(host: LabHostName, command: string[], user?: string): ChildProcess {
    const userArgs = user === undefined ? [] : ['--user', user]
    return spawn('docker', ['exec', '--interactive', ...userArgs, this.container(host), ...command], { detached: true })
  }

  async #checkPorts(): Promise<void> {
    if (!this.hosts.includes('door')) return
    for (const { variable, port, address } of getPublishedLabEndpoints().ports) {
      const problem = await findListenError(port, address)
      if (problem === 'EADDRNOTAVAIL') throw new Error(`LAB_ADDRESS: ${address} is not an address of this computer`)
      if (problem === undefined) continue
      throw new Error(
        `port ${port} of this computer is already in use. Free it, or choose another: ${variable}=${port + 1}`
      )
    }
  }
}

/** The interval for polls that need a `docker exec`, which competes with the workload for CPU time. */
export const LAB_HOST_POLL_INTERVAL_MS = 1_000

function getHealthCommand(host: LabHostName): string[] | undefined {
  if (/^web\d/.test(host)) return ['/lab/workload/check-health', 'http://127.0.0.1:5000/health/ready']
  if (/^host\d/.test(host)) {
    const check = '/lab/workload/check-health http://127.0.0.1'
    return ['sh', '-c', `${check}:9200/ && ${check}:5000/health/ready && pgrep -x keepalived`]
  }
  if (host === 'door') return ['service', 'haproxy', 'status']
  if (/^haproxy/.test(host)) {
    return ['sh', '-c', 'service haproxy status && { [ -z "$KEEPALIVED_CONFIG" ] || pgrep -x keepalived; }']
  }
  if (/^gluster/.test(host)) return ['gluster-ready']
  if (/^nfs/.test(host)) return ['nfs-ready']
  if (/^apache/.test(host)) return ['sh', '-c', 'service apache2 status && pgrep -x keepalived']
  if (/^mariadb/.test(host)) {
    return [
      'sh',
      '-c',
      'state=$(ask 127.0.0.1); case $GALERA in on) echo "$state" | grep -q ^wsrep_local_state=4 && echo "$state" | grep -q status=Primary && ! echo "$state" | grep -q ^service=out ;; *) echo "$state" | grep -q ^wsrep_cluster_status ;; esac'
    ]
  }
  if (host === 'arbitrator') return ['sh', '-c', 'ask 127.0.0.1 | grep -q ^phase=running']
  if (/^pg\d/.test(host)) return ['pg-ready']
  if (/^pgpool/.test(host)) return ['pgpool-ready']
  return ['true']
}

/** Returns the error code if the port cannot be bound, or undefined if it is available. */
function findListenError(port: number, address: string): Promise<string | undefined> {
  return new Promise(resolve => {
    const server = createServer()
    server.once('error', ({ code }: NodeJS.ErrnoException) => resolve(code ?? 'unknown'))
    server.listen(port, address, () => server.close(() => resolve(undefined)))
  })
}

/** Parses the NAME=value lines of an env file, without Compose's variable interpolation. */
export function readEnvFile(file: string): Record<string, string> {
  const variables: Record<string, string> = {}
  for (const line of readFileSync(file, 'utf8').split('\n')) {
    const match = /^([A-Z_]+)=(.*)$/.exec(line.trim())
    if (match) variables[match[1] as string] = (match[2] as string).replace(/^"(.*)"$/, '$1')
  }
  return variables
}
