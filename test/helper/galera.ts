import { existsSync } from 'node:fs'
import { startOwnServer } from './dedicated-database.ts'
import { freePort } from './ports.ts'
import { type Scope, tempFolder } from './scope.ts'

/** Where Debian's and Red Hat's packages put it; a MariaDB from Debian's packages brings it along. */
const PROVIDER = ['/usr/lib/galera/libgalera_smm.so', '/usr/lib64/galera-4/libgalera_smm.so'].find(existsSync)

/** Two nodes of a Galera cluster, as URLs; undefined where this machine's MariaDB has no Galera. */
export async function startGalera(t: Scope): Promise<[string, string] | undefined> {
  if (!PROVIDER) return undefined
  const password = 'the same on both nodes'
  const group = await freePort()
  const start = async (name: string, listen: number, more: string[]) => {
    const [transfer, copy] = [await freePort(), await freePort()]
    const options = [
      '--binlog-format=ROW',
      '--innodb-autoinc-lock-mode=2',
      '--wsrep-on=ON',
      `--wsrep-provider=${PROVIDER}`,
      `--wsrep-provider-options=gmcast.listen_addr=tcp://127.0.0.1:${listen};ist.recv_addr=127.0.0.1:${transfer};gcache.size=64M`,
      '--wsrep-node-address=127.0.0.1',
      `--wsrep-node-name=${name}`,
      `--wsrep-sst-receive-address=127.0.0.1:${copy}`,
      '--wsrep-slave-threads=2',
      ...more
    ]
    return startOwnServer(t, 'mariadb', await tempFolder(t), { options, password })
  }
  const first = await start('one', group, ['--wsrep-cluster-address=gcomm://', '--wsrep-new-cluster'])
  const second = await start('two', await freePort(), [`--wsrep-cluster-address=gcomm://127.0.0.1:${group}`])
  return first && second ? [first, second] : undefined
}
