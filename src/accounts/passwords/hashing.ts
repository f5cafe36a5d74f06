import { createHash, createHmac, pbkdf2, scrypt, timingSafeEqual } from 'node:crypto'
import { promisify } from 'node:util'
import argon2 from 'argon2'
import { PASSWORD_HASH_CONCURRENCY } from '../../config/config.ts'
import { createFairQueue } from './fair-queue.ts'

/** OWASP's first choice for argon2id: 19 MiB, two passes, one lane. */
const ARGON2_OPTIONS = { type: argon2.argon2id, memoryCost: 19_456, timeCost: 2, parallelism: 1 }

export type PasswordHasher = ReturnType<typeof createPasswordHasher>

/**
 * Hashing, at most `lanes` at a time: each hash takes a processor for some 30 ms, and pages must be answered meanwhile.
 * Verifying takes argon2id's time at least, also when the account's hash is a quick one, or there is no account at all.
 */
export function createPasswordHasher(concurrency = PASSWORD_HASH_CONCURRENCY) {
  const queue = createFairQueue(concurrency)
  const runQueued = <R>(work: () => Promise<R>): Promise<R> => queue('hash', work)
  // Made at first use; nobody knows its password.
  let decoyHash: Promise<string> | undefined

  const hash = (password: string): Promise<string> =>
    runQueued(() => argon2.hash(password.normalize('NFC'), ARGON2_OPTIONS))

  const createVerifier = async (stored: string | undefined): Promise<(password: string) => Promise<boolean>> => {
    if (stored?.startsWith('$argon2id$')) return password => argon2.verify(stored, password)
    const werkzeug = stored === undefined ? undefined : parseWerkzeug(stored)
    decoyHash ??= hash(crypto.randomUUID())
    const decoy = await decoyHash
    return async password => {
      await argon2.verify(decoy, password)
      return werkzeug !== undefined && verifyWerkzeug(werkzeug, password)
    }
  }

  return {
    /** Of the password as composed characters (NFC), however it was typed. @throws AppError busy */
    hash,

    /**
     * Whether `password` is what `stored` was made from. A plaintext, as the guide's INSERT has it, is never accepted.
     * @throws AppError busy
     */
    async verify(stored: string | undefined, password: string): Promise<boolean> {
      const verifier = await createVerifier(stored)
      for (const variant of getPasswordVariants(password)) if (await runQueued(() => verifier(variant))) return true
      return false
    },

    /** True for hashes that are not what `hash` makes today. */
    needsUpgrade: (stored: string): boolean =>
      !stored.startsWith('$argon2id$') || argon2.needsRehash(stored, ARGON2_OPTIONS)
  }
}

const INVISIBLE = /[\p{Cf}\p{Default_Ignorable_Code_Point}]/gu

/**
 * What a password that was typed may have been hashed as: composed; as it came, in older hashes; decomposed, in those of
 * people who chose it on a Mac; and without what came along when it was pasted. One, unless it holds such characters.
 */
function getPasswordVariants(password: string): Set<string> {
  const visible = password.replace(INVISIBLE, '')
  return new Set([password.normalize('NFC'), visible.normalize('NFC'), password, password.normalize('NFD')])
}

interface WerkzeugHash {
  method: string
  args: string[]
  salt: string
  digest: Buffer
}

/**
 * What Werkzeug's generate_password_hash writes: `scrypt:32768:8:1$salt$hex`, `pbkdf2:sha256:150000$salt$hex`, and until
 * release 3 also `sha256$salt$hex` and the like. Its `plain$$password` is no hash.
 */
function parseWerkzeug(stored: string): WerkzeugHash | undefined {
  const match = /^(pbkdf2|scrypt|md5|sha(?:1|224|256|384|512))((?::[\w-]+)*)\$([^$]*)\$([0-9a-f]{32,128})$/.exec(stored)
  if (!match) return undefined
  const [, method = '', args = '', salt = '', hex = ''] = match
  return { method, args: args.split(':').slice(1), salt, digest: Buffer.from(hex, 'hex') }
}

const derivePbkdf2 = promisify(pbkdf2)
const deriveScrypt = promisify<string, string, number, object, Buffer>(scrypt)

async function verifyWerkzeug(hash: WerkzeugHash, password: string): Promise<boolean> {
  try {
    return timingSafeEqual(await derive(hash, password), hash.digest)
  } catch {
    return false // a digest or cost that Node does not know: the same as a wrong password
  }
}

async function derive({ method, args, salt, digest }: WerkzeugHash, password: string): Promise<Buffer> {
  if (method === 'scrypt') return deriveScrypt(password, salt, digest.length, parseScryptCost(args))
  if (method === 'pbkdf2') {
    const [name = 'sha256', iterations = '150000'] = args
    return derivePbkdf2(password, salt, parseCost(iterations, 10_000_000), digest.length, name)
  }
  return (salt === '' ? createHash(method) : createHmac(method, salt)).update(password).digest()
}

function parseScryptCost([n = '32768', r = '8', p = '1']: string[]) {
  const N = parseCost(n, 1 << 20)
  const blocks = parseCost(r, 32)
  return { N, r: blocks, p: parseCost(p, 16), maxmem: 256 * N * blocks }
}

/** A damaged row must not keep a processor busy for an hour. */
function parseCost(text: string, max: number): number {
  const value = Number(text)
  if (!Number.isInteger(value) || value < 1 || value > max) throw new RangeError(`invalid hash cost: ${text}`)
  return value
}
