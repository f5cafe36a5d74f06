import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { gzipSync } from 'node:zlib'
import { type Unzipped, zipSync } from 'fflate'
import { buildChildProcessEnv, CLI_PATH, createTempFolder, TEST_SESSION_SECRET } from '../helper.ts'
import {
  createArchivePath,
  createEmptySite,
  readArchive,
  readSiteRows,
  runCliSuccessfully,
  setUpSuiteArchive
} from './archive-helpers.ts'

const moveInto = (folder: string, entries: Unzipped): Unzipped =>
  Object.fromEntries(Object.entries(entries).map(([name, content]) => [`${folder}/${name}`, content]))

describe('the file of an archive', () => {
  const source = setUpSuiteArchive()

  test('is restored after macOS has zipped it again with its folder', async t => {
    const file = await createArchivePath(t)
    const entries = moveInto('my site', (await readArchive(source.file)).entries)
    const extras = { 'my site/': new Uint8Array(), '__MACOSX/my site/._manifest.json': new Uint8Array(4) }
    writeFileSync(file, zipSync({ ...extras, ...entries }))
    const target = await createEmptySite(t, 'sqlite')
    const { stdout } = await runCliSuccessfully(['restore', file], {
      ...target.env,
      SESSION_SECRET: TEST_SESSION_SECRET
    })
    assert.match(stdout, /4 picture file/)
    assert.ok(stdout.includes(`unzip -p "${file}" "my site/session-secret"`), stdout)
    assert.deepEqual(await readSiteRows(target), await readSiteRows(source.site))
  })

  test('is not called damaged if it is intact, but restore cannot read it', async t => {
    const folder = await createTempFolder(t)
    const bytes = readFileSync(source.file)
    const { entries } = await readArchive(source.file)
    const withBzip2 = Buffer.from(zipSync({ 'manifest.json': new Uint8Array(1) }))
    withBzip2.writeUInt16LE(12, withBzip2.indexOf('PK\x01\x02') + 10)
    const files = {
      'nested.zip': zipSync({ 'site.zip': bytes }),
      'two.zip': zipSync({ ...moveInto('a', entries), ...moveInto('b', entries) }),
      'bzip2.zip': withBzip2,
      'site.tar.gz': gzipSync(bytes),
      'site.zip': bytes
    }
    for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content)
    await runCliSuccessfully(['backup', join(folder, 'copy.db')], source.site.env)
    const env = buildChildProcessEnv({ DATA_DIR: join(folder, 'data') })
    for (const [script, cause] of Object.entries({
      'cat site.zip | "$@" /dev/stdin': /is a pipe/,
      '"$@" .': /is a folder/,
      '"$@" nested.zip': /holds 0 files called manifest\.json/,
      '"$@" two.zip': /holds 2 files called manifest\.json/,
      '"$@" bzip2.zip': /another method than Deflate/,
      '"$@" site.tar.gz': /is a gzip file/,
      '"$@" copy.db': /is a SQLite database/
    })) {
      const args = ['-c', script, 'sh', process.execPath, CLI_PATH, 'restore']
      const { status, stderr } = spawnSync('sh', args, { cwd: folder, env, encoding: 'utf8' })
      assert.match(stderr, cause)
      assert.doesNotMatch(stderr, /damaged/)
      assert.equal(status, 1)
    }
    assert.ok(!existsSync(String(env.DATA_DIR)))
  })

  for (const command of ['dump', 'backup', 'restore']) {
    test(`cannot be called - for ${command}`, async t => {
      const cwd = await createTempFolder(t)
      const env = buildChildProcessEnv(source.site.env)
      const { status, stderr } = spawnSync(process.execPath, [CLI_PATH, command, '-'], { cwd, env, encoding: 'utf8' })
      assert.match(stderr, /cannot use a pipe/)
      assert.equal(status, 2)
      assert.deepEqual(readdirSync(cwd), [])
    })
  }
})
