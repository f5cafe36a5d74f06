import { hash, randomUUID } from 'node:crypto'

/** SHA-256 of the parts, told apart from each other, as 43 characters. */
export function digest(...parts: (string | number)[]): string {
  let text = String(parts[0])
  if (parts.length > 1) {
    text = ''
    for (const part of parts) text += `${Buffer.byteLength(String(part))}:${part}`
  }
  return hash('sha256', text, 'base64url')
}

/** A random key of 22 characters. It is made from a UUID because Node buffers the randomness for those. */
export const newKey = (): string => Buffer.from(randomUUID().replaceAll('-', ''), 'hex').toString('base64url')
