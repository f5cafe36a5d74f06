/** Measures the commands that an operator runs on a site. */
import { statSync } from 'node:fs'
import { createTempFolder } from '../../test/helper/scope.ts'
import { getProcessTreeCpuMs, readExitedChildrenCpuMs } from '../cpu.ts'
import type { BenchDatabase } from '../database.ts'
import { createBenchDatabase } from '../database.ts'
import { runCliForBench } from '../processes.ts'
import { runWithCleanup } from '../scope.ts'
import type { Sample } from './meter.ts'

/** Counts the command's process and the database. A command's answer is the file that it writes or reads. */
async function measureCommand(db: BenchDatabase, name: string, args: string[], file?: string): Promise<Sample> {
  const readMs = () => readExitedChildrenCpuMs() + (db.pid === undefined ? 0 : getProcessTreeCpuMs(db.pid))
  const before = readMs()
  await runCliForBench([...name.split(' '), ...args], db.env)
  const cpuMs = readMs() - before
  return { route: `carrinho ${name}`, variant: '', cpuMs, roundTrips: 0, bytes: file ? statSync(file).size : 0 }
}

/** @param email the address of an account with a family's history */
export const measureCommands = (db: BenchDatabase, email: string): Promise<Sample[]> =>
  runWithCleanup(async scope => {
    const folder = await createTempFolder(scope)
    const [archive, backup] = [`${folder}/site.zip`, `${folder}/backup.db`]
    const empty = await createBenchDatabase(scope, db.engine, 'restored')
    empty.env.FILES_DIR = await createTempFolder(scope)
    return [
      await measureCommand(db, 'status', []),
      await measureCommand(db, 'migrate', []),
      await measureCommand(db, 'user list', []),
      await measureCommand(db, 'user reset-link', [email]),
      await measureCommand(db, 'token add', [email]),
      await measureCommand(db, 'token revoke', [email]),
      await measureCommand(db, 'dump', [archive], archive),
      await measureCommand(empty, 'restore', [archive], archive),
      await measureCommand(empty, 'user delete', [email, '--yes']),
      ...(db.engine === 'sqlite' ? [await measureCommand(db, 'backup', [backup], backup)] : [])
    ]
  })
