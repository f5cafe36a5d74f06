import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { test } from 'node:test'

const portsScript = import.meta.resolve('../../scripts/ports.mjs')
/** Allocates more ports than one block holds, some concurrently, and prints them while the process is still running. */
const ALLOCATE_PORTS_SCRIPT = `
  const { reserveFreePort } = await import(${JSON.stringify(portsScript)})
  const taken = []
  for (let n = 0; n < 30; n++) taken.push(...(await Promise.all([1, 2, 3, 4, 5].map(reserveFreePort))))
  console.log(taken.join(' '))
  await new Promise(resolve => setTimeout(resolve, 1_000_000))
`

test('reserveFreePort never returns the same port twice, within or across test processes', async t => {
  const lists = await Promise.all(
    [1, 2, 3, 4].map(
      () =>
        new Promise<string[]>((resolve, reject) => {
          const child = spawn(process.execPath, ['--input-type=module', '-e', ALLOCATE_PORTS_SCRIPT])
          t.after(() => child.kill('SIGKILL'))
          let output = ''
          child.stdout.setEncoding('utf8').on('data', chunk => {
            output += chunk
            if (output.endsWith('\n')) resolve(output.trim().split(' '))
          })
          child.once('exit', () => reject(new Error('the child process exited early')))
        })
    )
  )
  const allocated = lists.flat()
  assert.equal(allocated.length, 600)
  assert.equal(new Set(allocated).size, allocated.length)
})
