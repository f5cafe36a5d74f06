import { hash, hkdfSync, randomBytes, randomUUID } from 'node:crypto'

/**
 * Returns the SHA-256 of the parts as 43 base64url characters. Several parts are length-prefixed, so that their
 * boundaries matter.
 */
export function computeSha256Digest(...parts: (string | number)[]): string {
  let text = String(parts[0])
  if (parts.length > 1) {
    text = ''
    for (const part of parts) text += `${Buffer.byteLength(String(part))}:${part}`
  }
  return hash('sha256', text, 'base64url')
}

/**
 * Generates a unique key of 22 characters, such as a form's idempotency key. It is made from a UUID because Node
 * buffers the randomness for those.
 */
export const generateRandomId = (): string => Buffer.from(randomUUID().replaceAll('-', ''), 'hex').toString('base64url')

/** Generates a secret, such as a link's token: 128 random bits as 22 characters. A UUID has only 122. */
export const generateSecretToken = (): string => randomBytes(16).toString('base64url')

/**
 * Derives a secret from each of the site's secrets, the current one first. This lets a retried request get the same
 * secret again, although only its hash is stored. `seed` must include something that is not stored.
 */
export const deriveSecretsFromSeed = (
  purpose: string,
  secrets: readonly string[],
  seed: string,
  bytes: number
): Buffer[] => secrets.map(secret => Buffer.from(hkdfSync('sha256', secret, seed, `carrinho ${purpose}`, bytes)))
