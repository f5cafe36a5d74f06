// Runs Thunderbird without a display, and controls it by Marionette, Mozilla's remote protocol.

import assert from 'node:assert/strict'
import { readFile, writeFile } from 'node:fs/promises'
import { connect, type Socket } from 'node:net'
import { join } from 'node:path'
import { startInterceptingHttpProxy } from '../helper/http-proxy.ts'
import { startProxyProcess } from '../helper/proxy-process.ts'
import {
  buildChildProcessEnv,
  createTempFolder,
  registerTestCleanup,
  reserveFreePort,
  type TestCleanupScope,
  TIMEOUTS
} from '../helper.ts'
import { getClientProgram } from './clients.ts'

/** Calls a function of thunderbird-actions.js. */
export type CallThunderbird = <Result = void>(action: string, ...args: unknown[]) => Promise<Result>

/** Returns preferences that disable DNS, and send all but loopback requests to a proxy that drops them. */
async function blockOtherHosts(t: TestCleanupScope) {
  const proxy = await startInterceptingHttpProxy(t, 0)
  proxy.intercept(() => 'drop')
  const { hostname, port } = new URL(proxy.url)
  return {
    'network.dns.disabled': true,
    'network.proxy.type': 1,
    'network.proxy.http': hostname,
    'network.proxy.http_port': Number(port),
    'network.proxy.ssl': hostname,
    'network.proxy.ssl_port': Number(port),
    'network.proxy.allow_bypass': false,
    'network.proxy.failover_direct': false,
    'network.connectivity-service.enabled': false,
    'network.captive-portal-service.enabled': false
  }
}

/** Yields Marionette's messages, each of which is framed as `LENGTH:JSON`. */
async function* readMessages(socket: Socket) {
  let buffer = Buffer.alloc(0)
  for await (const chunk of socket) {
    buffer = Buffer.concat([buffer, chunk])
    const start = buffer.indexOf(':') + 1
    // Commands are sent one at a time, so the buffer holds at most one message.
    if (start === 0 || buffer.length < start + Number.parseInt(buffer.toString(), 10)) continue
    yield JSON.parse(buffer.subarray(start).toString())
    buffer = Buffer.alloc(0)
  }
}

async function connectMarionette(t: TestCleanupScope, port: number) {
  const socket = connect(port, '127.0.0.1')
  registerTestCleanup(t, () => socket.destroy())
  const messages = readMessages(socket)
  const receive = async () => (await messages.next()).value ?? assert.fail('Thunderbird closed the connection')
  assert.equal((await receive()).marionetteProtocol, 3)
  let id = 0
  return async (command: string, parameters: object) => {
    const message = JSON.stringify([0, ++id, command, parameters])
    socket.write(`${Buffer.byteLength(message)}:${message}`)
    const [, , error, result] = await receive()
    if (error) throw new Error(`${error.message}\n${error.stacktrace}`)
    return result.value
  }
}

export async function startThunderbird(t: TestCleanupScope): Promise<CallThunderbird> {
  const [profile, port] = [await createTempFolder(t), await reserveFreePort()]
  const preferences = Object.entries({
    ...(await blockOtherHosts(t)),
    'marionette.port': port,
    // Marionette would disable the password manager, which holds the token.
    'signon.rememberSignons': true,
    // Stays online on a machine that has only a loopback interface.
    'offline.autoDetect': false,
    'mail.provider.suppress_dialog_on_startup': true,
    'mail.shell.checkDefaultClient': false,
    'mailnews.start_page.enabled': false,
    'datareporting.policy.dataSubmissionEnabled': false
  })
  await writeFile(
    join(profile, 'user.js'),
    preferences.map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`)
  )
  const args = ['--headless', '--no-remote', '--marionette', '--remote-allow-system-access', '--profile', profile]
  const env = buildChildProcessEnv({ HOME: profile, MOZ_CRASHREPORTER_DISABLE: '1' })
  await startProxyProcess(t, [getClientProgram('thunderbird'), ...args], [port], env)

  const send = await connectMarionette(t, port)
  await send('WebDriver:NewSession', { timeouts: { script: TIMEOUTS.command } })
  await send('Marionette:SetContext', { value: 'chrome' })
  const actions = await readFile(new URL('thunderbird-actions.js', import.meta.url), 'utf8')
  return (action, ...args) =>
    send('WebDriver:ExecuteScript', {
      script: `${actions}\nreturn globalThis.actions.${action}(...arguments)`,
      args,
      sandbox: 'system'
    })
}
