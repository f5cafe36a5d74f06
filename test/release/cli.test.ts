import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, writeFileSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { test } from 'node:test'
import { stripVTControlCharacters } from 'node:util'
import { RELEASE_VERSION } from '../../src/shared/release.ts'
import { DELETED_ACCOUNT_PASSWORD_MARKER } from '../../src/store/tables.ts'
import { startMockHttpServer } from '../helper/mock-http.ts'
import {
  buildChildProcessEnv,
  CLI_PATH,
  createSignedInClient,
  createTempFolder,
  createTestDatabase,
  eventually,
  forEachEngine,
  generateAccountDetails,
  insertLegacyAccount,
  killChildOnExit,
  migrateTestDatabase,
  reserveFreePort,
  runCliInChildProcess,
  sendTestRequest,
  shareFirstListViaForms,
  skipUnlessInCi,
  startTestServerProcess,
  TEST_SESSION_SECRET,
  TestClient,
  type TestEnvVariables
} from '../helper.ts'

const skipWithoutFull = skipUnlessInCi(existsSync('/dev/full') ? undefined : 'there is no /dev/full') ?? false

/** Runs `carrinho` with a stdout that cannot be written: a closed pipe ('left') or a full disk ('full'). */
async function runWithBrokenStdout(args: string[], env: TestEnvVariables, output: 'left' | 'full') {
  const devFull = output === 'full' ? await open('/dev/full', 'w') : undefined
  const child = killChildOnExit(
    spawn(process.execPath, [CLI_PATH, ...args], {
      env: buildChildProcessEnv(env),
      stdio: ['ignore', devFull?.fd ?? 'pipe', 'pipe']
    })
  )
  child.stdout?.destroy()
  const [[code], stderr] = await Promise.all([once(child, 'close'), text(child.stderr as Readable)])
  await devFull?.close()
  // `migrate` always gives this warning on the embedded database.
  return { code, stderr: stderr.replace(/^DB_HOST is not set, .*\n/, '') }
}

/** util-linux's `script` creates a real terminal. Other systems' versions take different options. */
const hasScriptCommand = spawnSync('script', ['--version'], { encoding: 'utf8' }).stdout?.includes('util-linux')
const needsTerminal = { skip: skipUnlessInCi(hasScriptCommand ? undefined : "util-linux's script is missing") ?? false }

/** Runs `carrinho` on a terminal, and types the next of `inputs` at each prompt. Returns what the terminal showed. */
async function runOnTerminal(args: string[], env: TestEnvVariables, inputs: string[]) {
  const command = [process.execPath, CLI_PATH, ...args].map(word => `'${word}'`).join(' ')
  const child = killChildOnExit(
    spawn('script', ['--quiet', '--return', '--flush', '--command', `exec ${command}`, '/dev/null'], {
      env: buildChildProcessEnv(env)
    })
  )
  const remaining = [...inputs]
  let screen = ''
  child.stdout?.on('data', chunk => {
    screen += chunk
    if (/(password:|again:|\[y\/N\]) $/.test(stripVTControlCharacters(screen)))
      child.stdin?.write(remaining.shift() ?? '')
  })
  const [code] = await once(child, 'close')
  return { code, screen }
}

forEachEngine('carrinho', engine => {
  test('the password prompt allows corrections and does not echo the password', needsTerminal, async t => {
    const { env } = await createTestDatabase(t, engine)
    const account = generateAccountDetails()
    const inputs = [`${account.password}x\x7f\r`, `${account.password}\r`]
    const { code, screen } = await runOnTerminal(['user', 'add', account.email, '--name', 'Ana'], env, inputs)
    assert.equal(code, 0, screen)
    assert.match(screen, /^password: \r\nagain: \r\n/)
    await new TestClient(t, await startTestServerProcess(t, env)).login(account)
  })

  test('Ctrl-C at the password prompt exits with 130', needsTerminal, async t => {
    const { env } = await createTestDatabase(t, engine)
    const result = await runOnTerminal(['user', 'passwd', 'ana@example.org'], env, ['abc\x03'])
    assert.deepEqual(result, { code: 130, screen: 'password: ' })
  })

  test('user add creates an account that can log in, and rejects a duplicate', async t => {
    const { env } = await createTestDatabase(t, engine)
    const account = generateAccountDetails()
    const args = ['user', 'add', account.email, '--name', account.name, '--password-stdin']
    const added = await runCliInChildProcess(args, env, `${account.password}\n`)
    assert.equal(added.code, 0, added.stderr)
    const duplicate = await runCliInChildProcess(args, env, 'another password\n')
    assert.equal(duplicate.code, 1)
    assert.ok(duplicate.stderr.includes(account.email), duplicate.stderr)
    const server = await startTestServerProcess(t, env)
    await new TestClient(t, server).login(account)
  })

  test("user passwd sets the password and ends only that account's sessions", async t => {
    const { env } = await createTestDatabase(t, engine)
    const server = await startTestServerProcess(t, env)
    const client = await createSignedInClient(t, server)
    const other = await createSignedInClient(t, server)
    const args = ['user', 'passwd', client.account.email, '--password-stdin']
    const changed = await runCliInChildProcess(args, env, 'the new password')
    assert.equal(changed.code, 0, changed.stderr)
    assert.equal(await client.isSignedIn(), false)
    assert.ok(await other.isSignedIn())
    assert.notEqual((await client.tryLogin(client.account)).status, 303)
    await client.login({ ...client.account, password: 'the new password' })
    const unknownUser = await runCliInChildProcess(
      ['user', 'passwd', 'nobody@example.org', '--password-stdin'],
      env,
      'the new password'
    )
    assert.equal(unknownUser.code, 1)
    assert.match(unknownUser.stderr, /nobody@example\.org/)
  })

  test('user reset-link prints only a link, which sets a new password', async t => {
    const { env } = await createTestDatabase(t, engine)
    const server = await startTestServerProcess(t, env)
    const client = await createSignedInClient(t, server)
    const { email } = client.account
    const withPublicUrl = await runCliInChildProcess(['user', 'reset-link', email], {
      ...env,
      PUBLIC_URL: 'https://lista.example'
    })
    assert.equal(withPublicUrl.stderr, '')
    assert.match(withPublicUrl.stdout, /^https:\/\/lista\.example\/recuperar\/[\w-]{22}\n$/)
    const { stdout, stderr } = await runCliInChildProcess(['user', 'reset-link', email], env)
    assert.match(stdout, /^\/recuperar\/[\w-]{22}\n$/)
    assert.match(stderr, /PUBLIC_URL is not set/)
    const link = stdout.trim()
    const visitor = new TestClient(t, server)
    await visitor.get(link)
    const password = 'uma frase nova e comprida'
    assert.equal((await visitor.post(link, { new_password: password, new_password_again: password })).status, 303)
    assert.equal(await client.isSignedIn(), false)
    await visitor.login({ email, password })
    const unknownUser = await runCliInChildProcess(['user', 'reset-link', 'nobody@example.org'], env)
    assert.deepEqual([unknownUser.code, unknownUser.stdout], [1, ''])
  })

  test('user list prints one tab-separated line for each open account, with control characters escaped', async t => {
    const database = await createTestDatabase(t, engine, { migrate: false })
    await migrateTestDatabase(database.env)
    assert.deepEqual(await runCliInChildProcess(['user', 'list'], database.env), { code: 0, stdout: '', stderr: '' })
    const { account } = await createSignedInClient(t, await startTestServerProcess(t, database.env), 'Inês Sá')
    await database.query(`update sessions set last_seen_at = ${Date.UTC(2026, 2, 4)}`)
    const emails = Array.from({ length: 2100 }, (_, n) => `user${n}@example.org`)
    const rows = [
      `('a\x1b[2J\n7\tb\u202e\x9b', 'eva\r@example.org', 'plain text')`,
      `('deleted', 'deleted', '${DELETED_ACCOUNT_PASSWORD_MARKER}')`,
      ...emails.map(email => `('Rui', '${email}', 'plain text')`)
    ]
    await database.query(`insert into clientes (nome, email, password) values ${rows.join()}`)
    const { code, stdout, stderr } = await runCliInChildProcess(['user', 'list'], database.env)
    assert.equal(code, 0, stderr)
    assert.deepEqual(stdout.replace(/^\d+\t/gm, 'ID\t').split('\n'), [
      `ID\t${account.email}\t2026-03-04\tInês Sá`,
      'ID\teva\\u000d@example.org\t-\ta\\u001b[2J\\u000a7\\u0009b\\u202e\\u009b',
      ...emails.map(email => `ID\t${email}\t-\tRui`),
      ''
    ])
  })

  test('user delete --yes deletes an account and hands over its shared list while a server runs', async t => {
    const database = await createTestDatabase(t, engine)
    const server = await startTestServerProcess(t, database.env)
    const ana = await createSignedInClient(t, server, 'Ana')
    const rui = await createSignedInClient(t, server, 'Rui')
    await ana.addItem({ tipo: 'Azeitonas' })
    const sharedList = await shareFirstListViaForms(ana, rui)
    await database.query(`update clientes set nome = 'Rui\x1b' where nome = 'Rui'`)
    const deleteUser = (email: string) => runCliInChildProcess(['user', 'delete', email, '--yes'], database.env)

    const { code, stdout, stderr } = await deleteUser(ana.account.email.toUpperCase())
    assert.equal(code, 0, stderr)
    assert.match(stdout, /with 0 item.*\nRui\\u001b inherits the shared list .*with 1 item.*\ndeleted account \d+\n$/)
    assert.equal(await ana.isSignedIn(), false)
    assert.match((await rui.get(`${sharedList}/`)).text, /Azeitonas/)
    const repeated = await deleteUser(ana.account.email)
    assert.deepEqual([repeated.code, repeated.stdout], [1, ''])

    assert.match((await deleteUser(rui.account.email)).stdout, /unshared lists with 1 item/)
    for (const table of ['clientes', 'compras', 'lists', 'sessions', 'changes'])
      assert.equal((await database.query(`select 1 from ${table}`)).length, 0, table)
    await new TestClient(t, server).signup(ana.account)
  })

  test('serve and the other commands read secrets from files', async t => {
    const { DB_HOST, DATA_DIR } = (await createTestDatabase(t, engine)).env
    const folder = await createTempFolder(t)
    const env: TestEnvVariables = { DATA_DIR }
    for (const [name, value] of Object.entries({ DB_HOST, SESSION_SECRET: TEST_SESSION_SECRET })) {
      if (value === undefined) continue
      writeFileSync(join(folder, name), `${value}\n`)
      env[`${name}_FILE`] = join(folder, name)
    }
    const { account } = await createSignedInClient(t, await startTestServerProcess(t, env))
    for (const args of [['migrate'], ['token', 'add', account.email]]) {
      const { code, stderr } = await runCliInChildProcess(args, env)
      assert.equal(code, 0, stderr)
    }
  })

  test('status prints the engine, node, role and schema', async t => {
    const { env } = await createTestDatabase(t, engine, { migrate: false })
    await migrateTestDatabase(env)
    const { code, stdout, stderr } = await runCliInChildProcess(['status'], env)
    assert.equal(code, 0, stderr)
    for (const word of [/engine/i, /node/i, /role/i, /schema/i]) assert.match(stdout, word)
    assert.match(stdout, { sqlite: /sqlite/i, mariadb: /mariadb|mysql/i, postgres: /postgres/i }[engine])
  })

  test('a command completes when its stdout pipe is closed, as by `head`', async t => {
    const { env } = await createTestDatabase(t, engine, { migrate: false })
    for (const command of ['migrate', 'status', '--help']) {
      assert.deepEqual(await runWithBrokenStdout([command], env, 'left'), { code: 0, stderr: '' }, command)
    }
    assert.equal((await runCliInChildProcess(['status'], env)).code, 0, 'the migration completed')
  })

  test('a command reports in one line that stdout is on a full disk', { skip: skipWithoutFull }, async t => {
    const { env } = await createTestDatabase(t, engine, { migrate: false })
    for (const command of ['migrate', 'status']) {
      const { code, stderr } = await runWithBrokenStdout([command], env, 'full')
      assert.equal(code, 1, stderr)
      assert.match(stderr, /^standard output cannot be written: ENOSPC[^\n]*\n$/, command)
    }
    assert.equal((await runCliInChildProcess(['status'], env)).code, 0, 'the migration completed')
  })
})

forEachEngine(
  'carrinho serve',
  engine => {
    test('starts, serves and shuts down cleanly when its log pipe is closed from the start', async t => {
      const { env } = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, env, { waitFor: 'none' })
      server.process.stdout?.destroy()
      await eventually(async () => assert.equal((await sendTestRequest(`${server.url}/health/ready`)).status, 200))
      assert.equal((await sendTestRequest(`${server.url}/nowhere`)).status, 404)
      assert.equal(await server.stop(), 0)
      assert.deepEqual(server.logs, [])
    })
  },
  { only: ['sqlite'] }
)

forEachEngine(
  'carrinho status',
  engine => {
    test('exits with 1 when the database is unusable, and explains why without the password', async t => {
      const { env } = await createTestDatabase(t, engine, { migrate: false })
      const unmigrated = await runCliInChildProcess(['status'], env)
      assert.equal(unmigrated.code, 1, 'the schema is missing')
      assert.match(`${unmigrated.stdout}${unmigrated.stderr}`, /migrate/)
      const url = new URL(String(env.DB_HOST))
      url.port = String(await reserveFreePort())
      const unreachable = await runCliInChildProcess(['status'], { ...env, DB_HOST: url.href, DB_REQUEST_MS: '1000' })
      assert.equal(unreachable.code, 1)
      assert.ok(`${unreachable.stdout}${unreachable.stderr}`.length > 0)
      assert.ok(!`${unreachable.stdout}${unreachable.stderr}`.includes(url.password))
    })

    test('names the address of a server that speaks another protocol', async t => {
      const { env } = await createTestDatabase(t, engine, { migrate: false })
      const { host } = await startMockHttpServer(t, async (_request, response) => void response.end())
      const url = Object.assign(new URL(String(env.DB_HOST)), { host })
      const { code, stderr } = await runCliInChildProcess(['status'], { ...env, DB_HOST: url.href })
      assert.equal(code, 1)
      assert.ok(stderr.includes(host), stderr)
    })

    test('says nothing about the pictures of a server that has stopped', async t => {
      const { env } = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, { ...env, FILES_DIR: await createTempFolder(t) })
      const readStatus = async () => (await runCliInChildProcess(['status'], env)).stdout
      await eventually(async () => assert.match(await readStatus(), /shares FILES_DIR/))
      assert.equal(await server.stop(), 0)
      assert.doesNotMatch(await readStatus(), /shares FILES_DIR/)
    })
  },
  { only: ['mariadb', 'postgres'] }
)

forEachEngine('carrinho migrate', engine => {
  test('says when it migrates the embedded database instead of a server', async t => {
    const { env } = await createTestDatabase(t, engine, { migrate: false })
    const { code, stderr } = await runCliInChildProcess(['migrate'], env)
    assert.equal(code, 0, stderr)
    assert.equal(/DB_HOST is not set.*carrinho\.db/.test(stderr), engine === 'sqlite', stderr)
  })
})

forEachEngine(
  'the readiness of a server with a wrong DB_HOST',
  engine => {
    for (const [part, reason] of [
      ['password', /access denied/],
      ['pathname', /no such database/]
    ] as const) {
      test(`explains a wrong ${part}`, async t => {
        const { env } = await createTestDatabase(t, engine, { migrate: false })
        const { href } = Object.assign(new URL(String(env.DB_HOST)), { [part]: 'wrong' })
        const server = await startTestServerProcess(t, { ...env, DB_HOST: href }, { waitFor: 'live' })
        await eventually(async () => assert.match((await sendTestRequest(`${server.url}/health/ready`)).text, reason))
      })
    }
  },
  { only: ['mariadb', 'postgres'] }
)

forEachEngine(
  'carrinho healthcheck',
  engine => {
    test('exits with 0 while the local server is healthy, and with 1 otherwise', async t => {
      const { env } = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, { ...env, DRAIN_MS: '60000' })
      const local = { PORT: String(server.port), HOST: '127.0.0.1' }
      assert.equal((await runCliInChildProcess(['healthcheck'], local)).code, 0)
      assert.equal((await runCliInChildProcess(['healthcheck', '--ready'], local)).code, 0)
      assert.equal(
        (await runCliInChildProcess(['healthcheck'], { PORT: local.PORT })).code,
        0,
        'also with the wildcard HOST'
      )
      server.process.kill('SIGTERM')
      await sendTestRequest(`${server.url}/health/live`)
      assert.equal((await runCliInChildProcess(['healthcheck'], local)).code, 0, 'a draining server is live')
      assert.equal(
        (await runCliInChildProcess(['healthcheck', '--ready'], local)).code,
        1,
        'a draining server is not ready'
      )
      await server.kill()
      assert.equal((await runCliInChildProcess(['healthcheck'], local)).code, 1)
    })
  },
  { only: ['sqlite'] }
)

test('user add rejects an invalid e-mail address or password without a stack trace', async t => {
  const env = { DATA_DIR: await createTempFolder(t) }
  for (const [email, password] of [
    ['not an address', 'long enough'],
    ['new@example.org', 'short'],
    ['new@example.org', '']
  ] as const) {
    const result = await runCliInChildProcess(
      ['user', 'add', email, '--name', 'Ana', '--password-stdin'],
      env,
      `${password}\n`
    )
    assert.ok(result.code !== 0 && result.code !== null, `${email} ${password}`)
    assert.ok(result.stderr.trim().split('\n').length <= 3, `no stack trace: ${result.stderr}`)
  }
})

test('user delete deletes an account only after "y" on a terminal', needsTerminal, async t => {
  const database = await createTestDatabase(t, 'sqlite')
  await runCliInChildProcess(['migrate'], database.env)
  const { email } = await insertLegacyAccount(database)
  const args = ['user', 'delete', email]
  const piped = await runCliInChildProcess(args, database.env, 'y\n')
  assert.deepEqual([piped.code, piped.stderr], [2, 'no terminal to prompt for confirmation: use --yes\n'])
  for (const [input, exitCode] of Object.entries({ '\r': 1, 'no\r': 1, '\x04': 1, 'y\x03': 130, 'y\r': 0 })) {
    const { code, screen } = await runOnTerminal(args, database.env, [input])
    assert.equal(code, exitCode, screen)
    assert.match(screen, /with 2 item/)
    assert.equal((await database.query('select 1 from clientes')).length, exitCode === 0 ? 0 : 1)
  }
})

test('user list aligns its columns below a header on a terminal', needsTerminal, async t => {
  const env = { DATA_DIR: await createTempFolder(t) }
  await runCliInChildProcess(
    ['user', 'add', 'ana@x.pt', '--name', 'Ana', '--password-stdin'],
    env,
    'uma frase comprida'
  )
  const { screen } = await runOnTerminal(['user', 'list'], env, [])
  assert.deepEqual(screen.split('\r\n'), ['ID  E-MAIL    LAST SESSION  NAME', '1   ana@x.pt  -             Ana', ''])
})

test('Ctrl-D at the password prompt cancels the command with exit code 1', needsTerminal, async t => {
  const result = await runOnTerminal(['user', 'passwd', 'ana@x.pt'], { DATA_DIR: await createTempFolder(t) }, ['\x04'])
  assert.deepEqual(result, { code: 1, screen: 'password: \r\ncancelled, nothing was changed\r\n' })
})

test("a command reads a secret's file only once, so it may be a pipe", async t => {
  const env = buildChildProcessEnv({ DATA_DIR: await createTempFolder(t), SESSION_SECRET_FILE: '/dev/stdin' })
  const args = ['-c', 'echo "$0" | "$@"', TEST_SESSION_SECRET, process.execPath, CLI_PATH, 'migrate']
  const { status, stderr } = spawnSync('sh', args, { env, encoding: 'utf8' })
  assert.equal(status, 0, stderr)
})

test("an unusable DATA_DIR or secret's file ends a command with one line and exit code 2", async t => {
  const folder = await createTempFolder(t)
  writeFileSync(join(folder, 'file'), '')
  for (const name of ['DATA_DIR', 'DB_HOST_FILE']) {
    for (const args of [['serve'], ['migrate'], ['user', 'list'], ['backup', join(folder, 'copy.db')]]) {
      const { code, stderr } = await runCliInChildProcess(args, { DATA_DIR: folder, [name]: join(folder, 'file', 'x') })
      assert.equal(code, 2, stderr)
      assert.match(stderr, new RegExp(`^${name}: .*\n$`))
    }
  }
})

test('--version prints only the version, even with an invalid configuration', async () => {
  const result = await runCliInChildProcess(['--version'], { PORT: 'none' })
  assert.deepEqual(result, { code: 0, stdout: `${RELEASE_VERSION}\n`, stderr: '' })
})

test('--help lists the commands, and invalid usage exits with 2', async t => {
  const env = { DATA_DIR: await createTempFolder(t) }
  const help = await runCliInChildProcess(['--help'], env)
  assert.equal(help.code, 0)
  for (const command of ['serve', 'migrate', 'user', 'healthcheck', 'status']) {
    assert.match(help.stdout, new RegExp(`\\b${command}\\b`))
  }
  for (const args of [['frobnicate'], ['backup'], ['user'], ['user', 'add', 'ana@example.org'], ['status', '--loud']]) {
    assert.equal((await runCliInChildProcess(args, env)).code, 2, args.join(' '))
  }
})
