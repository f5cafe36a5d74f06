// Preloaded with --import: `fsync` fails for a descriptor that is not open for writing, as it does on Windows.

import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'

const { fsyncSync, writeSync } = fs

fs.fsyncSync = descriptor => {
  try {
    writeSync(descriptor, '')
  } catch {
    throw Object.assign(new Error('EPERM: operation not permitted, fsync'), { code: 'EPERM' })
  }
  fsyncSync(descriptor)
}
syncBuiltinESMExports()

// The file workers inherit the server's flags, but not its NODE_OPTIONS.
process.execArgv.push(`--import=${import.meta.url}`)
