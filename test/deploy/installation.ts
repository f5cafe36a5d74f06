import { execFile, spawnSync } from 'node:child_process'
import { cp, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { reserveFreePort } from '../helper/ports.ts'
import { REPO_ROOT } from '../helper/processes.ts'
import { createTempFolder, registerTestCleanup, type TestCleanupScope } from '../helper/scope.ts'

/** The tag that docker-compose.override.yml gives the production image. */
export const TEST_IMAGE = 'carrinho-test'

export const skipWithoutDocker = () =>
  spawnSync('docker', ['info']).status !== 0 && 'no Docker engine is running: `.ci/full deploy` starts one'

const runProgram = async (program: string, args: string[], cwd?: string) =>
  (await promisify(execFile)(program, args, { cwd, maxBuffer: Infinity })).stdout.trim()

/** Runs `docker`, and returns its output. */
export const docker = (...args: string[]) => runProgram('docker', args)

export type ComposeInstallation = Awaited<ReturnType<typeof createComposeInstallation>>

/**
 * Copies the installation in deploy/ to a temporary folder, writes its .env and builds the images. Starts nothing.
 * The domain is localhost, for which Caddy uses its internal authority.
 */
export async function createComposeInstallation(scope: TestCleanupScope, settings: Record<string, string> = {}) {
  const folder = await createTempFolder(scope)
  for (const name of ['docker-compose.yml', 'Caddyfile', 'backup.sh', 'restore.sh'])
    await cp(join(REPO_ROOT, 'deploy', name), join(folder, name))
  await cp(join(REPO_ROOT, 'test/deploy/docker-compose.override.yml'), join(folder, 'docker-compose.override.yml'))
  const [httpPort, httpsPort] = [await reserveFreePort(), await reserveFreePort()]
  const variables = {
    DOMAIN: `localhost:${httpsPort}`,
    COMPOSE_PROJECT_NAME: `carrinho-test-${httpsPort}`,
    HTTP_PORT: httpPort,
    HTTPS_PORT: httpsPort,
    REPO_ROOT,
    CA_FILE: process.env.LAB_CA_FILE ?? process.env.NODE_EXTRA_CA_CERTS ?? join(REPO_ROOT, 'lab/images/no-ca.pem'),
    ...settings
  }
  await writeFile(
    join(folder, '.env'),
    Object.entries(variables).map(([name, value]) => `${name}=${value}\n`)
  )
  const compose = (...args: string[]) => runProgram('docker', ['compose', ...args], folder)
  registerTestCleanup(scope, () => compose('down', '--volumes'))
  await compose('build')
  return {
    url: `https://localhost:${httpsPort}`,
    plainUrl: `http://localhost:${httpPort}`,
    folder,
    compose,
    backUp: (file: string) => runProgram(join(folder, 'backup.sh'), [file]),
    restore: (file: string) => runProgram(join(folder, 'restore.sh'), [file])
  }
}
