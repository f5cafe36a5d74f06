import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { connect } from 'node:net'
import { join } from 'node:path'
import { reserveFreePort } from './ports.ts'
import { killChildOnExit } from './processes.ts'
import { createTempFolder, registerTestCleanup, type TestCleanupScope } from './scope.ts'
import { eventually } from './timeouts.ts'

const waitForPort = (port: number) =>
  eventually(async () => {
    const socket = connect(port, '127.0.0.1')
    await once(socket, 'connect').finally(() => socket.destroy())
  })

/** Starts PgBouncer in transaction mode, with a pool of four sessions, and returns its port. */
export async function startPgBouncer(
  t: TestCleanupScope,
  databaseUrl: string,
  extraSettings: string[] = []
): Promise<number> {
  const { hostname, port, username, password } = new URL(databaseUrl)
  const listenPort = await reserveFreePort()
  const file = join(await createTempFolder(t), 'pgbouncer.ini')
  const settings = [
    '[databases]',
    `* = host=${hostname} port=${port} user=${username} password=${password}`,
    '[pgbouncer]',
    'listen_addr = 127.0.0.1',
    `listen_port = ${listenPort}`,
    'unix_socket_dir =',
    'auth_type = any',
    'pool_mode = transaction',
    'default_pool_size = 4',
    ...extraSettings,
    // PgBouncer does not run as root.
    ...(process.getuid?.() === 0 ? ['user = nobody'] : [])
  ]
  await writeFile(file, settings.join('\n'))
  const child = killChildOnExit(spawn('pgbouncer', ['--quiet', file], { stdio: 'ignore' }))
  registerTestCleanup(t, () => child.kill('SIGKILL'))
  await waitForPort(listenPort)
  return listenPort
}

/** Starts pgpool-II, which sends every read that it may to the standby, and returns its port. */
export async function startPgpool(t: TestCleanupScope, primaryUrl: string, standbyUrl: string): Promise<number> {
  const [primary, standby] = [new URL(primaryUrl), new URL(standbyUrl)]
  const port = await reserveFreePort()
  const folder = await createTempFolder(t)
  const settings = {
    backend_clustering_mode: 'streaming_replication',
    listen_addresses: '127.0.0.1',
    port,
    pcp_listen_addresses: '',
    pcp_port: await reserveFreePort(),
    // Version 4.4 renamed this setting.
    socket_dir: folder,
    unix_socket_directories: folder,
    pcp_socket_dir: folder,
    logdir: folder,
    pid_file_name: join(folder, 'pid'),
    num_init_children: 24,
    allow_clear_text_frontend_auth: 'on',
    sr_check_user: primary.username,
    sr_check_password: primary.password,
    load_balance_mode: 'on',
    backend_hostname0: primary.hostname,
    backend_port0: primary.port,
    backend_weight0: 0,
    backend_hostname1: standby.hostname,
    backend_port1: standby.port,
    backend_weight1: 1
  }
  const file = join(folder, 'pgpool.conf')
  await writeFile(
    file,
    Object.entries(settings).map(([name, value]) => `${name} = '${value}'\n`)
  )
  const child = killChildOnExit(spawn('pgpool', ['--dont-detach', '--config-file', file], { stdio: 'ignore' }))
  const exited = once(child, 'exit')
  // SIGKILL would leave its child processes running.
  registerTestCleanup(t, () => child.kill('SIGINT') && exited)
  await waitForPort(port)
  return port
}
