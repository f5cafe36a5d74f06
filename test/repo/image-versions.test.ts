import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { REPO_ROOT } from '../helper.ts'

const dockerfile = readFileSync(join(REPO_ROOT, 'Dockerfile'), 'utf8')

test('the Dockerfile installs exact versions of Node and npm', () => {
  const requested = [...dockerfile.matchAll(/\b(node|npm)@([^\s"]+)/g)].map(([, name, version]) => `${name}@${version}`)
  assert.deepEqual(new Set(requested), new Set(['npm@$NPM_VERSION', 'node@$NODE_VERSION']))
  assert.match(dockerfile, /^ARG NODE_VERSION=\d+\.\d+\.\d+$/m)
  assert.match(dockerfile, /^ARG NPM_VERSION=\d+\.\d+\.\d+$/m)
})

test('the Dockerfile installs the libraries with npm ci, which cannot deviate from the lock file', () => {
  assert.match(dockerfile, /^ +npm ci /m)
  assert.doesNotMatch(dockerfile, /npm install (?!--global)/)
})
