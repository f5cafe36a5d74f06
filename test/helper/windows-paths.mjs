// Preloaded into scripts/test.mjs with --import. As on Windows, relative paths have backslashes, and a child process
// cannot import a module by its absolute path.

import assert from 'node:assert/strict'
import childProcess from 'node:child_process'
import { syncBuiltinESMExports } from 'node:module'
import path from 'node:path'

const { relative } = path
const { spawn } = childProcess

path.relative = (from, to) => relative(from, to).replaceAll('/', '\\')
childProcess.spawn = (command, args, options) => {
  assert.doesNotMatch(args.join(' '), /--(import|test-reporter)[= ]\//)
  return spawn(command, args, options)
}
syncBuiltinESMExports()
