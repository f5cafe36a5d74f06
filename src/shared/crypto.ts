import { hash, hkdfSync, randomBytes, randomUUID } from 'node:crypto'

/** SHA-256 of the parts, told apart from each other, as 43 characters. */
export function computeDigest(...parts: (string | number)[]): string {
  let text = String(parts[0])
  if (parts.length > 1) {
    text = ''
    for (const part of parts) text += `${Buffer.byteLength(String(part))}:${part}`
  }
  return hash('sha256', text, 'base64url')
}

/** A unique key of 22 characters, as every form has one. It is made from a UUID because Node buffers the randomness for those. */
export const generateUniqueKey = (): string =>
  Buffer.from(randomUUID().replaceAll('-', ''), 'hex').toString('base64url')

/** A secret, such as that of a link: 128 random bits as 22 characters. A UUID has only 122. */
export const generateSecret = (): string => randomBytes(16).toString('base64url')

/**
 * Derives a secret from each of the site's secrets, the current one first. A repeated request can so be shown the same secret
 * again, although only its hash is stored. `seed` must include something that is not stored.
 */
export const deriveSecrets = (purpose: string, secrets: readonly string[], seed: string, bytes: number): Buffer[] =>
  secrets.map(secret => Buffer.from(hkdfSync('sha256', secret, seed, `carrinho ${purpose}`, bytes)))
