import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { buildChildProcessEnv, killChildOnExit, skipUnlessInCi, type TestList, TIMEOUTS } from '../helper.ts'

type ClientName = 'python_caldav' | 'vdirsyncer' | 'thunderbird'

export const getClientProgram = (name: ClientName): string => process.env[`CARRINHO_TEST_${name.toUpperCase()}`] ?? ''

export const skipWithoutClient = (name: ClientName) =>
  skipUnlessInCi(
    getClientProgram(name) ? undefined : `${name} is not installed, or the tests were not started with npm test`
  )

/** Returns the client's standard output. If the client fails, the error's message includes its standard error. */
export async function runClient(name: ClientName, args: string[], input = ''): Promise<string> {
  const running = promisify(execFile)(getClientProgram(name), args, {
    env: buildChildProcessEnv({}),
    timeout: TIMEOUTS.command
  })
  // A client that reads no input may exit before stdin is written.
  killChildOnExit(running.child)
    .stdin?.on('error', () => {})
    .end(input)
  return (await running).stdout
}

/** Returns what a user enters in an app. */
export const getCredentials = ({ user }: TestList) => ({
  url: user.url,
  username: user.account.email,
  password: user.api.token ?? ''
})

/** Asserts that the server has exactly these items, in any order, written as `1 milk` or `✓ 2 kg oranges (ripe)`. */
export async function assertItems(list: TestList, expected: string[]): Promise<void> {
  const items = (await list.getItems()).map(({ done, quantity, unit, name, note }) =>
    [done && '✓', quantity, unit, name, note && `(${note})`].filter(Boolean).join(' ')
  )
  assert.deepEqual(items.sort(), expected.toSorted())
}
