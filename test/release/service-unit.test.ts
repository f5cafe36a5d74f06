import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { parseEnv } from 'node:util'
import { readInstallGuideFile } from '../helper/documented-files.ts'
import {
  createTempFolder,
  createTestDatabase,
  eventually,
  forEachEngine,
  killChildOnExit,
  REPO_ROOT,
  reserveFreePort,
  sendTestRequest,
  skipUnlessInCi,
  skipWithoutTmpfs,
  TIMEOUTS
} from '../helper.ts'

const unit = await readInstallGuideFile('/etc/systemd/system/carrinho.service')
/** Returns all space-separated values of a unit setting. */
const getSettingValues = (setting: string) =>
  [...unit.matchAll(new RegExp(`^${setting}=(.*)$`, 'gm'))].flatMap(([, words = '']) => words.split(' '))

const hasAnalyze = spawnSync('systemd-analyze', ['--version']).status === 0

test('the documented systemd unit passes systemd-analyze verify', {
  skip: skipUnlessInCi(hasAnalyze ? undefined : 'no systemd-analyze here') ?? false
}, async t => {
  const file = join(await createTempFolder(t), 'carrinho.service')
  // systemd-analyze checks that the executable exists.
  await writeFile(file, unit.replace(/^ExecStart=\S+/m, `ExecStart=${process.execPath}`))
  const { stdout, stderr } = spawnSync('systemd-analyze', ['verify', file], { encoding: 'utf8' })
  // It also reports on the units of installed packages, such as pgpool2.
  assert.equal((stdout + stderr).replace(/^(?:\/usr)?\/lib\/systemd\/.*\n/gm, ''), '')
})

/**
 * Imitates systemd's sandbox: everything is read-only except the paths in the unit, and the process runs as `nobody`.
 * Node and the checkout are mounted below /srv, because they may be in a private folder such as /root.
 */
const SANDBOX_SCRIPT = `
set -e
for folder in /srv /var/lib; do mount -t tmpfs -o mode=0755 tmpfs $folder; done
install -D -m 0644 "$CHECKOUT/package.json" /srv/checkout/package.json
for folder in dist migrations node_modules resources views; do
  mkdir /srv/checkout/$folder && mount --bind -o ro "$CHECKOUT/$folder" /srv/checkout/$folder
done
touch /srv/node && mount --bind "$NODE" /srv/node
for folder in $WRITABLE $FILES_DIR; do install -d -o 65534 -g 65534 -m 0750 $folder; done
for folder in $WRITABLE; do mount --bind $folder $folder; done
for folder in /srv /var/lib /; do mount -o remount,bind,ro $folder; done
exec setpriv --reuid 65534 --regid 65534 --clear-groups --no-new-privs /srv/node /srv/checkout/dist/cli.js serve`

forEachEngine(
  'the documented systemd unit',
  engine => {
    test("starts in a sandbox where only the unit's paths are writable", {
      skip: skipUnlessInCi(skipWithoutTmpfs()) ?? false
    }, async t => {
      const database = await createTestDatabase(t, engine)
      const port = await reserveFreePort()
      const documentedEnv = parseEnv(await readInstallGuideFile('/etc/carrinho.env'))
      const unitEnv = parseEnv(getSettingValues('Environment').join('\n'))
      // Drop DATA_DIR, so that the embedded database goes where the unit puts it.
      const { DATA_DIR: _, ...databaseEnv } = database.env
      const writable = [
        ...getSettingValues('StateDirectory').map(name => `/var/lib/${name}`),
        ...getSettingValues('ReadWritePaths').map(path => path.replace(/^-/, ''))
      ]
      const child = killChildOnExit(
        spawn('unshare', ['--mount', 'sh', '-c', SANDBOX_SCRIPT], {
          env: {
            PATH: process.env.PATH,
            ...unitEnv,
            ...documentedEnv,
            DB_HOST: undefined,
            ...databaseEnv,
            HOST: '127.0.0.1',
            PORT: String(port),
            CHECKOUT: REPO_ROOT,
            NODE: process.execPath,
            WRITABLE: writable.join(' ')
          },
          stdio: ['ignore', 'pipe', 'pipe']
        })
      )
      const logs: string[] = []
      for (const stream of [child.stdout, child.stderr]) stream?.on('data', chunk => logs.push(String(chunk)))
      t.after(() => child.kill('SIGKILL'))
      const assertReadyOrExited = async () => {
        if (child.exitCode !== null) return
        assert.equal((await sendTestRequest(`http://127.0.0.1:${port}/health/ready`)).status, 200)
      }
      await eventually(assertReadyOrExited, { timeoutMs: TIMEOUTS.start })
      assert.equal(child.exitCode, null, logs.join(''))
    })
  },
  { only: ['sqlite', 'mariadb'] }
)
