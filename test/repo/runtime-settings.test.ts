import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { PRODUCTION_RUNTIME, readNpmStartRuntime } from '../../bench/processes.ts'
import { REPO_ROOT } from '../helper.ts'

const read = (path: string) => readFileSync(join(REPO_ROOT, path), 'utf8')

for (const path of ['Dockerfile', 'deploy/carrinho.service', 'docker-compose.yml']) {
  test(`${path} starts the server with the V8 flags of the published figures`, () => {
    const command = /^(?:CMD|ExecStart=| +command: node).*serve.*$/m.exec(read(path))?.[0] ?? ''
    assert.deepEqual(command.match(/--[\w=-]+/g), PRODUCTION_RUNTIME.flags)
  })
}

test('npm start has the V8 flags of the image', () => {
  assert.deepEqual(readNpmStartRuntime().flags, PRODUCTION_RUNTIME.flags)
})

for (const path of ['Dockerfile', 'deploy/carrinho.service']) {
  test(`${path} has the glibc settings of the published figures`, () => {
    const settings = [...read(path).matchAll(/\b((?:MALLOC|GLIBC)_\w+)=(\S+)/g)].map(([, name, value]) => [name, value])
    assert.deepEqual(Object.fromEntries(settings), PRODUCTION_RUNTIME.env)
  })
}
