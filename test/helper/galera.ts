import { existsSync } from 'node:fs'
import { startPerTestDatabaseServer } from './dedicated-database.ts'
import { reserveFreePort } from './ports.ts'
import { createTempFolder, type TestCleanupScope } from './scope.ts'

/**
 * The path of the Galera library, on Debian or Red Hat; undefined if it is missing. Debian's MariaDB package installs
 * it as a dependency.
 */
const PROVIDER = ['/usr/lib/galera/libgalera_smm.so', '/usr/lib64/galera-4/libgalera_smm.so'].find(existsSync)

/** Starts a two-node Galera cluster and returns the nodes' URLs, or undefined if Galera is not installed. */
export async function startTestGaleraCluster(t: TestCleanupScope): Promise<[string, string] | undefined> {
  if (!PROVIDER) return undefined
  const password = 'the same on both nodes'
  const groupPort = await reserveFreePort()
  const start = async (name: string, listenPort: number, extraOptions: string[]) => {
    const [istPort, sstPort] = [await reserveFreePort(), await reserveFreePort()]
    const options = [
      '--binlog-format=ROW',
      '--innodb-autoinc-lock-mode=2',
      '--wsrep-on=ON',
      `--wsrep-provider=${PROVIDER}`,
      `--wsrep-provider-options=gmcast.listen_addr=tcp://127.0.0.1:${listenPort};ist.recv_addr=127.0.0.1:${istPort};gcache.size=64M`,
      '--wsrep-node-address=127.0.0.1',
      `--wsrep-node-name=${name}`,
      `--wsrep-sst-receive-address=127.0.0.1:${sstPort}`,
      '--wsrep-slave-threads=2',
      ...extraOptions
    ]
    return startPerTestDatabaseServer(t, 'mariadb', await createTempFolder(t), { options, password })
  }
  const first = await start('one', groupPort, ['--wsrep-cluster-address=gcomm://', '--wsrep-new-cluster'])
  const secondPort = await reserveFreePort()
  const second = await start('two', secondPort, [
    `--wsrep-cluster-address=gcomm://127.0.0.1:${groupPort},127.0.0.1:${secondPort}`
  ])
  return first && second ? [first, second] : undefined
}
