import assert from 'node:assert/strict'
import { chownSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import {
  createTempFolder,
  createTestDatabase,
  eventually,
  forEachEngine,
  listPictureFileNames,
  parseItemResponse,
  runCliInChildProcess,
  sendTestRequest,
  startTestServerProcess,
  type TestDatabase
} from '../helper.ts'
import {
  type ArchiveTestSite,
  assertCliFails,
  createArchivePath,
  createEmptySite,
  dumpToNewFile,
  type EditableArchive,
  editArchive,
  readSiteRows,
  runCliSuccessfully,
  setUpSuiteArchive,
  signalOnOpen,
  startSiteWithPictures,
  withPictureFolder
} from './archive-helpers.ts'

const UNFINISHED = /a restore into this database has not finished/

const readSiteId = async (database: TestDatabase) =>
  String((await database.query('select site_id from site_identity'))[0]?.site_id)
const readFolderId = ({ filesDir }: ArchiveTestSite) => readFileSync(join(filesDir, '.site-id'), 'utf8').trim()

describe('carrinho restore', () => {
  const source = setUpSuiteArchive()

  forEachEngine('into a database', engine => {
    test('is not served after it was killed, and works when it is run again', async t => {
      const target = await createEmptySite(t, engine)
      for (const step of ['.draft', '.site-id.']) {
        const killed = await runCliInChildProcess(['restore', source.file], {
          ...target.env,
          ...signalOnOpen('SIGKILL', step)
        })
        assert.equal(killed.code, null, killed.stderr)
        // Saves the wait for the lease to expire.
        if (engine === 'mariadb') await target.query('delete from schema_lock')
      }
      for (const args of [['migrate'], ['dump', await createArchivePath(t)]]) {
        await assertCliFails(args, target.env, UNFINISHED)
      }
      if (engine === 'sqlite') await assertCliFails(['serve'], target.env, UNFINISHED)
      const waiting = engine === 'sqlite' ? undefined : await startTestServerProcess(t, target.env, { waitFor: 'live' })
      if (waiting) {
        await eventually(async () => assert.match((await sendTestRequest(`${waiting.url}/health`)).text, UNFINISHED))
        assert.equal((await sendTestRequest(`${waiting.url}/carrinho/`)).status, 503)
      }

      await runCliSuccessfully(['restore', source.file], target.env)
      assert.deepEqual(await readSiteRows(target), await readSiteRows(source.site))
      assert.equal(readFolderId(target), await readSiteId(target))
      if (waiting)
        await eventually(async () => assert.equal((await sendTestRequest(`${waiting.url}/health`)).status, 200))
    })

    test('refuses one with a running server or with accounts, and changes nothing', async t => {
      const target = withPictureFolder(await createEmptySite(t, engine), await createTempFolder(t))
      await runCliSuccessfully(['migrate'], target.env)
      const server = await startTestServerProcess(t, target.env)
      await eventually(async () => assert.equal((await target.query('select id from servers')).length, 1))
      await assertCliFails(
        ['restore', source.file],
        target.env,
        new RegExp(`in use by ${server.name}.*; nothing was restored`)
      )
      await server.stop()
      await target.query("insert into clientes (nome, email, password) values ('Eva', 'eva@example.org', 'x')")
      const rows = await readSiteRows(target)
      await assertCliFails(['restore', source.file], target.env, /has 1 account/)
      assert.deepEqual(await readSiteRows(target), rows)
      assert.deepEqual(await listPictureFileNames(target.filesDir), [])
      await runCliSuccessfully(['status'], target.env)
    })

    test('loads one of two simultaneous restores, and refuses the other', async t => {
      const target = await createEmptySite(t, engine)
      const results = await Promise.all([1, 2].map(() => runCliInChildProcess(['restore', source.file], target.env)))
      assert.deepEqual(results.map(({ code }) => code).sort(), [0, 1], JSON.stringify(results))
      assert.deepEqual(await readSiteRows(target), await readSiteRows(source.site))
      assert.equal(readFolderId(target), await readSiteId(target))
    })

    test('issues no id again that the archived site had issued', async t => {
      const target = await createEmptySite(t, engine)
      const edited = await editArchive(t, source.file, ({ manifest }) =>
        Object.assign(manifest.lastIds, { compras: 50_000_000 })
      )
      await runCliSuccessfully(['restore', edited], target.env)
      await target.query("insert into compras (id_cliente, tipo, quantidade, local) values (1, 'new', 1, '')")
      const [row] = await target.query('select max(id_compras) as id from compras')
      assert.ok(Number(row?.id) > 51_000_000, String(row?.id))
    })
  })

  forEachEngine(
    'into a server',
    engine => {
      test('names the row of a value that the database would reject or alter', async t => {
        const target = await createEmptySite(t, engine)
        const values: [column: string, value: unknown][] = [
          ['tipo', 'x'.repeat(256)],
          ['tipo', `${'x'.repeat(255)} `],
          ['quantidade', 1.5],
          engine === 'postgres' ? ['note', 'a\0b'] : ['uid', 'pão']
        ]
        for (const [column, value] of values) {
          const edited = await editArchive(t, source.file, ({ setValue }) => setValue('compras', column, value))
          const message = /^table compras, row id_compras = 1: the database cannot hold it \(.+\); this restore did not/
          await assertCliFails(['restore', edited], target.env, message)
        }
        if (engine === 'mariadb') {
          const edited = await editArchive(t, source.file, ({ setValue }) =>
            setValue('changes', 'detail', 'x'.repeat(2 ** 24))
          )
          await assertCliFails(
            ['restore', edited],
            target.env,
            /^table changes, row list_id = 1 and .*max_allowed_packet/
          )
        }
        await assertCliFails(['status'], target.env, UNFINISHED)
      })

      test('leaves another application’s table alone, although it has one of our names', async t => {
        const target = await createEmptySite(t, engine)
        await target.query('create table sessions (sid integer)')
        await assertCliFails(['restore', source.file], target.env, /sessions belongs to another application/)
        await target.query('select sid from sessions')
        await target.query('create table schema_migrations (version integer)')
        await assertCliFails(['restore', source.file], target.env, /schema_migrations belongs to another application/)
      })

      test('needs --without-pictures if there is no folder, as does the next dump', async t => {
        const { env } = await createTestDatabase(t, engine, { migrate: false })
        await assertCliFails(['restore', source.file], env, /FILES_DIR is not set.*--without-pictures/)
        const { stdout, stderr } = await runCliSuccessfully(['restore', source.file, '--without-pictures'], env)
        assert.match(stderr, /^4 picture file\(s\) are missing.*except its file \.site-id/)
        assert.ok(
          stdout.includes(
            `SESSION_SECRET on every web server to the output of: unzip -p "${source.file}" session-secret`
          )
        )
        await assertCliFails(['dump', await createArchivePath(t)], env, /FILES_DIR is not set.*--without-pictures/)
      })
    },
    { only: ['mariadb', 'postgres'] }
  )

  test('keeps users signed in on the embedded database, with their pictures', async t => {
    const { site, user, pictures } = await startSiteWithPictures(t)
    const target = await createEmptySite(t, 'sqlite')
    const { stdout } = await runCliSuccessfully(['restore', await dumpToNewFile(t, site.env)], target.env)
    assert.doesNotMatch(stdout, /SESSION_SECRET/)
    user.moveTo(await startTestServerProcess(t, target.env))
    assert.equal((await user.items()).length, 2)
    assert.equal((await user.api.get(`/lists/first/items/bread/pictures/${pictures[0]}`)).status, 200)
    parseItemResponse(await user.api.post('/lists/first/items', { name: 'eggs' }))
    await runCliSuccessfully(['status', '--strict'], target.env)
  })

  test('takes the old site’s folder away from its database, but refuses the folder of another site', async t => {
    const { site: old, server } = await startSiteWithPictures(t)
    await server.stop()
    const target = withPictureFolder(await createEmptySite(t, 'sqlite'), old.filesDir)
    await assertCliFails(['restore', source.file], target.env, /holds the pictures of another site/)
    assert.equal(readFolderId(old), await readSiteId(old))

    const { stderr } = await runCliSuccessfully(
      ['restore', await dumpToNewFile(t, old.env, '--without-pictures')],
      target.env
    )
    assert.ok(stderr.startsWith(`${old.filesDir} now belongs to the restored site`), stderr)
    assert.equal(readFolderId(target), await readSiteId(target))
    assert.notEqual(await readSiteId(target), await readSiteId(old))
    await assertCliFails(['status', '--strict'], old.env, /1 warning/)
  })

  test('refuses the folder of a running site and changes nothing, but waits for one that has just stopped', async t => {
    const live = withPictureFolder(await createEmptySite(t, 'sqlite'), await createTempFolder(t))
    await runCliSuccessfully(['restore', source.file], live.env)
    const server = await startTestServerProcess(t, live.env)
    const target = withPictureFolder(await createEmptySite(t, 'sqlite'), live.filesDir)
    await assertCliFails(['restore', source.file], target.env, /in use by a running web server.*nothing was restored/)
    assert.equal(readFolderId(live), await readSiteId(live))
    await runCliSuccessfully(['migrate'], target.env)

    await server.stop()
    const { stderr } = await runCliSuccessfully(['restore', source.file], target.env)
    assert.match(stderr, /^waiting up to \d+ s/)
    assert.equal(readFolderId(target), await readSiteId(target))
  })

  const needsRoot = { skip: process.geteuid?.() !== 0 && 'needs root' }
  test('as root, leaves its files to the owner of the folder, as other commands do', needsRoot, async t => {
    const createFolder = async () => {
      const folder = await createTempFolder(t)
      chownSync(folder, 900, 901)
      return folder
    }
    const assertOwned = (folder: string) => {
      const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      assert.notEqual(names.length, 0)
      for (const name of names) {
        const { uid, gid } = statSync(join(folder, name))
        assert.deepEqual([name, uid, gid], [name, 900, 901])
      }
    }
    for (const args of [['restore', source.file], ['migrate']]) {
      const DATA_DIR = await createFolder()
      await runCliSuccessfully(args, { DATA_DIR })
      assertOwned(DATA_DIR)
    }
    const [FILES_DIR, DATA_DIR] = [await createFolder(), await createFolder()]
    await runCliSuccessfully(['restore', source.file], { DATA_DIR: await createTempFolder(t), FILES_DIR })
    assertOwned(FILES_DIR)
    await (await startTestServerProcess(t, { DATA_DIR })).kill()
    assertOwned(DATA_DIR)
  })

  test('refuses a FILES_DIR that does not exist', async t => {
    const target = withPictureFolder(await createEmptySite(t, 'sqlite'), join(await createTempFolder(t), 'unmounted'))
    await assertCliFails(['restore', source.file], target.env, /^FILES_DIR: cannot write into/, 2)
  })

  const findEntry = ({ entries }: EditableArchive, prefix: string) =>
    Object.keys(entries).find(name => name.startsWith(prefix)) ?? assert.fail(prefix)
  const edits: [what: string, edit: (archive: EditableArchive) => unknown, message: RegExp][] = [
    ['a newer release', ({ manifest }) => Object.assign(manifest, { release: '99.0.0' }), /from a newer release/],
    ['a newer schema', ({ manifest }) => Object.assign(manifest, { schemaVersion: 9999 }), /from a newer release/],
    ['a newer format', ({ manifest }) => Object.assign(manifest, { format: 2, tables: 0 }), /from a newer release/],
    ['a missing part', archive => delete archive.entries[findEntry(archive, 'tables/compras')], /is missing/],
    ['a missing picture', archive => delete archive.entries[findEntry(archive, 'pictures/')], /3 of 4 picture/],
    ['a changed picture', archive => archive.entries[findEntry(archive, 'pictures/')]?.reverse(), /wrong checksum/],
    ['changed rows', archive => archive.entries[findEntry(archive, 'tables/compras')]?.fill(32, 9, 10), /checksum/],
    ['a wrong count', ({ manifest }) => Object.assign(manifest.tables.compras ?? {}, { rows: 3 }), /2 of 3 rows/],
    ['an object as a value', ({ setValue }) => setValue('compras', 'tipo', { a: 1 }), /invalid rows/],
    [
      'SQL as a column',
      ({ manifest }) => manifest.tables.compras?.columns.splice(0, 1, 'id_compras) select 1; --'),
      /tables are not those/
    ],
    [
      'an unknown table',
      ({ manifest }) => Object.assign(manifest.tables, { servers: { columns: [], rows: 0, parts: [] } }),
      /tables are not those/
    ],
    ['a path as an entry', ({ entries }) => Object.assign(entries, { '../outside': new Uint8Array(1) }), /damaged/]
  ]
  for (const [what, edit, message] of edits) {
    test(`refuses an archive with ${what}, and creates nothing`, async t => {
      const { env } = await createEmptySite(t, 'sqlite')
      await assertCliFails(['restore', await editArchive(t, source.file, edit)], env, message)
      assert.ok(!existsSync(String(env.DATA_DIR)))
    })
  }

  test('refuses a file that is truncated, has a flipped bit or is missing, and creates nothing', async t => {
    const folder = await createTempFolder(t)
    const bytes = readFileSync(source.file)
    const flipped = Buffer.from(bytes)
    const secretAt = bytes.indexOf(readFileSync(join(String(source.site.env.DATA_DIR), 'session-secret')))
    flipped.writeUInt8(bytes.readUInt8(secretAt) ^ 1, secretAt)
    const copy = await createArchivePath(t)
    await assertCliFails(['restore', copy], { DATA_DIR: folder }, /ENOENT/)
    for (const content of [bytes.subarray(0, -30), flipped]) {
      writeFileSync(copy, content)
      await assertCliFails(['restore', copy], { DATA_DIR: folder }, /is damaged, truncated, or not a file of carrinho/)
    }
    assert.deepEqual(readdirSync(folder), [])
  })
})
