import { createHmac, hkdfSync, timingSafeEqual } from 'node:crypto'

/** Each purpose has its own signing key, so that a signature for one is not valid for another. */
type SigningPurpose = 'session' | 'form' | 'flash' | 'known' | 'openid' | 'hint' | 'guest undo'

/** Derives one signing key per secret for this purpose. The first key signs, and all keys verify. */
export const deriveSigningKeys = (purpose: SigningPurpose, secrets: string[]): Buffer[] =>
  secrets.map(secret => Buffer.from(hkdfSync('sha256', secret, '', `carrinho ${purpose}`, 32)))

export interface HmacSigner {
  /** Returns a 43-character signature that is safe in cookies and URLs. */
  sign(text: string): string
  /**
   * Returns the index of the key that made the signature (0 is the current key), or undefined if the signature is
   * invalid.
   */
  findSigningKey(text: string, signature: string): number | undefined
}

export function createHmacSigner(keys: (string | Buffer)[]): HmacSigner {
  const [currentKey] = keys
  if (currentKey === undefined) throw new Error('no signing key')
  const computeSignature = (text: string, key: string | Buffer) =>
    createHmac('sha256', key).update(text).digest('base64url')
  return {
    sign: text => computeSignature(text, currentKey),
    findSigningKey(text, signature) {
      const bytes = Buffer.from(signature)
      const index = keys.findIndex(key => {
        const expected = Buffer.from(computeSignature(text, key))
        return expected.length === bytes.length && timingSafeEqual(expected, bytes)
      })
      return index < 0 ? undefined : index
    }
  }
}
