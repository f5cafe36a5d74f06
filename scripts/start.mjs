// @ts-check
// `npm start`: builds if necessary, then runs `carrinho serve` in this process, so that the server receives its signals.
//
// package.json tries `exec` first and falls back to a plain call for cmd.exe, which has no `exec`. A plain call alone is not enough:
// Debian's /bin/sh stays between npm and the server, dies of the SIGTERM that npm forwards, and npm exits without a drain.

import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

// A separate process, so that the server does not keep the bundler in memory.
const build = spawnSync(process.execPath, [fileURLToPath(new URL('build.mjs', import.meta.url))], { stdio: 'inherit' })
if (build.status !== 0) process.exit(build.status ?? 1)

process.argv.splice(2, 0, 'serve')
await import(new URL('../dist/cli.js', import.meta.url).href)
