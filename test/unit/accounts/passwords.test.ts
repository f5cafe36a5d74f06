import assert from 'node:assert/strict'
import { pbkdf2Sync, scryptSync } from 'node:crypto'
import { describe, test } from 'node:test'
import argon2 from 'argon2'
import { createPasswordHasher } from '../../../src/accounts/passwords/hashing.ts'

const passwords = createPasswordHasher(2)
const PASSWORD = 'uma palavra-passe'

const pbkdf2 = (iterations: number, method = `pbkdf2:sha256:${iterations}`) =>
  `${method}$c2FsdHNhbHQ$${pbkdf2Sync(PASSWORD, 'c2FsdHNhbHQ', iterations, 32, 'sha256').toString('hex')}`

test('a password is stored as argon2id with the parameters that OWASP recommends', async () => {
  const hash = await passwords.hash(PASSWORD)
  assert.match(hash, /^\$argon2id\$v=19\$m=19456,t=2,p=1\$/)
  assert.equal(await passwords.verify(hash, PASSWORD), true)
  assert.equal(await passwords.verify(hash, `${PASSWORD} `), false)
  assert.equal(passwords.needsUpgrade(hash), false)
})

test("Werkzeug's pbkdf2 and scrypt hashes verify and need an upgrade", async () => {
  const scrypt = `scrypt:32768:8:1$sal$${scryptSync(PASSWORD, 'sal', 64, { N: 32768, r: 8, p: 1, maxmem: 1 << 26 }).toString('hex')}`
  for (const hash of [pbkdf2(150_000), pbkdf2(260_000), pbkdf2(150_000, 'pbkdf2:sha256'), scrypt]) {
    assert.equal(await passwords.verify(hash, PASSWORD), true, hash)
    assert.equal(await passwords.verify(hash, 'another'), false, hash)
    assert.equal(passwords.needsUpgrade(hash), true, hash)
  }
})

test('fast hashes from early Werkzeug releases verify and need an upgrade', async () => {
  // Generated with generate_password_hash('uma palavra-passe', method=…), one of them with salt_length=0.
  const hashes = [
    'sha256$aB3dEf9h$830a0f81a8beea3cf4773f58f302d91a15c62670031a1ecd7a4dfecfb2be85a3',
    'sha1$aB3dEf9h$54f7072c738003a3c57db62499483c075d222888',
    'md5$aB3dEf9h$fe7d4422090bd9da471dd7c862f10c03',
    'sha512$aB3dEf9h$c76041fd35920a2c01c23b2cbf5e2320a94fbf08b85e10334e088500a933e097ec5e3bd18e26d40b892ef5740dd5c17a02aa0c48baef90933715f46585d1cf32',
    'sha256$$6c1df5254f686d52263a6bb1fbdfdb5caab4e30454faa623ef3ad5bdea027a0e',
    'pbkdf2:sha1:1000$aB3dEf9h$440ceed6159ffc6798e9903674c6427d4c9dfe10'
  ]
  for (const hash of hashes) {
    assert.equal(await passwords.verify(hash, PASSWORD), true, hash)
    assert.equal(await passwords.verify(hash, 'another'), false, hash)
    assert.equal(await passwords.verify(hash, hash), false, hash)
    assert.equal(passwords.needsUpgrade(hash), true, hash)
  }
})

test('a plaintext or malformed stored hash never verifies, even against its own text', async () => {
  const invalidHashes = [
    'passwordsegura',
    '',
    '!',
    'plain$$passwordsegura',
    'plain$salt$passwordsegura',
    `sha256$salt$${PASSWORD}`,
    'sha256$salt$00112233445566778899aabbccddeeff',
    'sha257$salt$00112233445566778899aabbccddeeff',
    'pbkdf2:sha256:150000$salt$',
    'pbkdf2:nonsense:1000$salt$00112233445566778899aabbccddeeff',
    'pbkdf2:sha256:999999999999$salt$00112233445566778899aabbccddeeff',
    'scrypt:1:8:1$salt$00112233445566778899aabbccddeeff'
  ]
  for (const stored of invalidHashes) assert.equal(await passwords.verify(stored, stored || PASSWORD), false, stored)
})

test('a wrong password costs one full argon2 check, also for an unknown account or a cheap legacy hash', async t => {
  const hash = await passwords.hash(PASSWORD)
  const getParameters = (stored: string) => stored.split('$').slice(1, 4).join()
  const verify = t.mock.method(argon2, 'verify')
  for (const stored of [hash, undefined, `md5$$${'0'.repeat(32)}`, '!']) {
    verify.mock.resetCalls()
    assert.equal(await passwords.verify(stored, 'another'), false)
    const checks = verify.mock.calls.map(({ arguments: [digest, password] }) => [getParameters(digest), password])
    assert.deepEqual(checks, [[getParameters(hash), 'another']], String(stored))
  }
})

test('an unknown account can be checked again after the first check was rejected as busy', async t => {
  const hasher = createPasswordHasher(1)
  let finishHashing = (_hash: string) => {}
  const slowHash = new Promise<string>(resolve => {
    finishHashing = resolve
  })
  const hash = t.mock.method(argon2, 'hash', () => slowHash)
  // One hash runs, and 200 fill the queue.
  const signUps = Array.from({ length: 201 }, () => hasher.hash(PASSWORD))
  await assert.rejects(hasher.verify(undefined, PASSWORD), { code: 'busy' })
  finishHashing('')
  await Promise.all(signUps)
  hash.mock.restore()
  assert.equal(await hasher.verify(undefined, PASSWORD), false)
  assert.equal(await hasher.verify(pbkdf2(1000), PASSWORD), true)
})

describe('a password with accents', () => {
  const password = 'pão com maçã'

  test('verifies in composed form, in decomposed form and with pasted invisible characters', async () => {
    for (const form of ['NFC', 'NFD'] as const) {
      const stored = await passwords.hash(password.normalize(form))
      for (const entered of [password.normalize('NFC'), password.normalize('NFD'), `\u200e${password}\u200b`]) {
        assert.ok(await passwords.verify(stored, entered), `${form} ${JSON.stringify(entered)}`)
      }
      assert.ok(!(await passwords.verify(stored, 'pao com maca')))
    }
  })

  test('verifies in any normal form against a legacy hash of the unnormalised text', async () => {
    for (const original of [password.normalize('NFD'), password.normalize('NFC'), 'pala\u200bvra passe']) {
      const stored = await argon2.hash(original, {
        type: argon2.argon2id,
        memoryCost: 19_456,
        timeCost: 2,
        parallelism: 1
      })
      for (const entered of new Set([original, original.normalize('NFC'), original.normalize('NFD')])) {
        assert.ok(await passwords.verify(stored, entered), JSON.stringify([original, entered]))
      }
    }
  })
})
