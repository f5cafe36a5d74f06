import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { HashesByFileName } from '../checker/file-durability.ts'
import type { ScenarioContext } from '../runner/context.ts'
import { LAB_HOST_POLL_INTERVAL_MS } from '../runner/lab.ts'
import { type LabHostName, PLAYBOOK_HOSTS } from '../runner/network.ts'
import { HOST_RECOVERY_TIMEOUT_MS } from '../runner/timeouts.ts'

/** Runs a shell script on a host. Returns its output with standard error, followed by `exit code N`. */
export const runOnHost = async ({ lab }: ScenarioContext, host: LabHostName, script: string): Promise<string> =>
  (await lab.exec(host, ['sh', '-c', `(${script}) 2>&1; echo "exit code $?"`])).trim()

export const hasSucceeded = (output: string): boolean => output.endsWith('exit code 0')

/** Waits until systemd has started the hosts, including their SSH servers. */
export async function waitForBoot(context: ScenarioContext, hosts: readonly LabHostName[]): Promise<void> {
  for (const host of hosts) {
    const hasBooted = async () => hasSucceeded(await runOnHost(context, host, 'systemctl is-active ssh'))
    await context.waitFor(`${host} has booted`, HOST_RECOVERY_TIMEOUT_MS, hasBooted, LAB_HOST_POLL_INTERVAL_MS)
  }
}

/** Waits until every brick has every picture, so that the next fault is the only one. */
export async function waitForHealedPictures(context: ScenarioContext): Promise<void> {
  const hasHealed = async () =>
    (await runOnHost(context, 'host01', 'gluster volume heal pictures info')).match(/^Number of entries: 0$/gm)
      ?.length === PLAYBOOK_HOSTS.length
  await context.waitFor('the pictures have healed', HOST_RECOVERY_TIMEOUT_MS, hasHealed, LAB_HOST_POLL_INTERVAL_MS)
}

/** Reads the pictures on each host's own disk, bypassing GlusterFS. */
export async function readBrickHashes({ lab }: ScenarioContext): Promise<Map<string, HashesByFileName>> {
  const script = "cd /var/lib/carrinho-brick && find ?? -type f -regex '../[0-9a-f]*' -exec sha256sum {} +"
  const hashesByHost = new Map<string, HashesByFileName>()
  for (const host of PLAYBOOK_HOSTS) {
    const lines = (await lab.exec(host, ['sh', '-c', script])).matchAll(/^(\w+) +..\/(\w+)$/gm)
    hashesByHost.set(host, new Map([...lines].map(([, hash = '', name = '']) => [name, hash])))
  }
  return hashesByHost
}

/** Returns the hash of every picture on every item. */
export const readItemPictures = async ({ lab }: ScenarioContext): Promise<string[]> =>
  (await lab.exec('host01', ['mariadb', 'carrinho', '-NBe', 'select pictures from compras'])).match(/\w{64}/g) ?? []

/** Saves the hosts' journals beside the report, because they are not in the containers' logs. */
export async function saveJournals({ lab, dir }: ScenarioContext): Promise<void> {
  for (const host of PLAYBOOK_HOSTS) {
    const script = `journalctl -o short-precise | grep -v '"level":30'`
    writeFileSync(join(dir, `${host}.log`), await lab.exec(host, ['sh', '-c', script]).catch(String))
  }
}
