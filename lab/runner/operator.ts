import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { ScenarioContext } from './context.ts'
import { DockerCommandError, runDocker } from './docker.ts'
import { NEXT_RELEASE, REPO_ROOT_DIR } from './lab.ts'
import { PLAYBOOK_HOSTS } from './network.ts'
import { PLAYBOOK_TIMEOUT_MS } from './timeouts.ts'

const PLAYBOOK_FOLDER = '/root/package/deploy/ansible'

export interface PlaybookRun {
  succeeded: boolean
  /** The number of tasks that changed a host, summed over all hosts. */
  changed: number
  seconds: number
  output: string
}

/** The operator's computer. It runs the playbooks that are in the packed file, so a file missing from it fails the run. */
export class Operator {
  readonly #context: ScenarioContext
  /** Everything that the playbooks have printed. */
  output = ''

  constructor(context: ScenarioContext) {
    this.#context = context
  }

  /** Runs a shell script in the folder of the playbooks. */
  shell(script: string): Promise<string> {
    const options = { timeoutMs: PLAYBOOK_TIMEOUT_MS, signal: this.#context.signal }
    return this.#context.lab.exec('operator', ['sh', '-ec', `cd ${PLAYBOOK_FOLDER}; ${script}`], options)
  }

  /** Packs this checkout as /root/carrinho.tgz and the next release as /root/next.tgz, and writes the inventory. */
  async prepare(): Promise<void> {
    const { lab, dir } = this.#context
    const packed = await promisify(execFile)('npm', ['pack', '--silent', '--pack-destination', dir], {
      cwd: REPO_ROOT_DIR
    })
    await this.upload(join(dir, packed.stdout.trim().split('\n').at(-1) as string), 'carrinho.tgz')
    await lab.exec('operator', ['tar', '-C', '/root', '-xf', '/root/carrinho.tgz'])
    await this.shell(`cd $(mktemp -d); tar -xf /root/carrinho.tgz; cp -R /lab/next/migrations package
      sed -i 's/^  "version": .*/  "version": "${NEXT_RELEASE}",/' package/package.json; tar -czf /root/next.tgz package`)
    const inventory = {
      carrinho: {
        hosts: Object.fromEntries(PLAYBOOK_HOSTS.map(host => [host, { ansible_host: lab.address(host) }])),
        vars: {
          carrinho_virtual_ip: lab.webVirtualAddress,
          carrinho_public_url: lab.site,
          carrinho_package: '/root/carrinho.tgz',
          // All customers share one IP address, and write much faster than a person.
          carrinho_settings: { SIGNUP_LIMIT: 10_000, LOGIN_LIMIT: 10_000, WRITE_LIMIT: 1_000_000, HISTORY_LIMIT_MB: 0 }
        }
      }
    }
    writeFileSync(join(dir, 'inventory.json'), JSON.stringify(inventory))
    await this.upload(join(dir, 'inventory.json'), 'inventory.json')
  }

  /** Copies a file of this computer into the operator's home folder. */
  async upload(file: string, name: string): Promise<void> {
    await runDocker(['cp', file, `${this.#context.lab.container('operator')}:/root/${name}`])
  }

  /** Runs a playbook with all the output that an operator can ask for, and adds that to ansible.log in the report. */
  async run(playbook: 'site' | 'recover', variables: Record<string, unknown> = {}): Promise<PlaybookRun> {
    const startedAt = Date.now()
    const command = `ansible-playbook -v --diff -i /root/inventory.json ${playbook}.yml -e '${JSON.stringify(variables)}'`
    this.#context.progress(command)
    let succeeded = true
    const output = await this.shell(command).catch(error => {
      if (!(error instanceof DockerCommandError)) throw error
      succeeded = false
      return error.output
    })
    this.output += `$ ${command}\n${output}\n`
    writeFileSync(join(this.#context.dir, 'ansible.log'), this.output)
    const changed = [...output.matchAll(/ changed=(\d+) /g)].reduce((sum, [, count]) => sum + Number(count), 0)
    return { succeeded, changed, seconds: Math.round((Date.now() - startedAt) / 1000), output }
  }

  /** Runs a playbook, and throws if it fails. */
  async apply(playbook: 'site' | 'recover', variables: Record<string, unknown> = {}): Promise<PlaybookRun> {
    const run = await this.run(playbook, variables)
    if (!run.succeeded) throw new Error(`${playbook}.yml failed: ${describeFailure(run)}`)
    return run
  }

  /** Checks that a run failed with this message, and changed nothing. */
  checkRefusal(description: string, run: PlaybookRun, message: RegExp): void {
    const holds = !run.succeeded && run.changed === 0 && message.test(run.output)
    this.#context.check(description, holds, `${run.changed} changes; ${describeFailure(run)}`)
  }
}

const describeFailure = ({ output }: PlaybookRun): string =>
  output
    .match(/^(fatal|failed): .*/gm)
    ?.at(-1)
    ?.slice(0, 600) ?? 'no task failed'
