// Compares the web servers' session secrets through the database. A stored hash of a secret would let any reader of a
// backup test guesses. So each pair of processes agrees on a key (ECDH), which exists only in their memory, and both
// store HMACs of their secrets under that key. Anyone can compare these fingerprints, but nobody else can compute one.

import { createECDH, createHmac } from 'node:crypto'
import type { WebServerDetails } from './queries.ts'

type ServerKey = Pick<WebServerDetails, 'id' | 'publicKey'>
type ServerFingerprints = Pick<WebServerDetails, 'id' | 'fingerprints'>
/** By a peer's id, the fingerprints of a server's secrets, the signing one first. */
type FingerprintsByPeer = Record<string, string[]>

const FINGERPRINT_LENGTH = 8

interface SecretFingerprinter {
  publicKey: string
  /** Returns the value of this server's column `fingerprints`. It is the same for the same peers, in any order. */
  computeFor(peers: readonly ServerKey[]): string
}

export function createSecretFingerprinter(secrets: readonly string[]): SecretFingerprinter {
  const keyPair = createECDH('prime256v1')
  return {
    publicKey: keyPair.generateKeys('base64', 'compressed'),

    computeFor(peers) {
      const byPeer: FingerprintsByPeer = {}
      for (const { id, publicKey } of peers.toSorted((a, b) => a.id.localeCompare(b.id))) {
        if (publicKey === null) continue
        const sharedKey = keyPair.computeSecret(publicKey, 'base64')
        byPeer[id] = secrets.map(secret =>
          createHmac('sha256', sharedKey).update(secret).digest('base64url').slice(0, FINGERPRINT_LENGTH)
        )
      }
      return JSON.stringify(byPeer)
    }
  }
}

const readFingerprints = (server: ServerFingerprints, peer: ServerFingerprints): string[] =>
  (JSON.parse(server.fingerprints ?? '{}') as FingerprintsByPeer)[peer.id] ?? []

/**
 * Returns `match` if each of two servers verifies what the other signs, as at every step of a rotation. The result is
 * `unknown` until they have seen each other.
 */
export function compareSessionSecrets(a: ServerFingerprints, b: ServerFingerprints): 'match' | 'mismatch' | 'unknown' {
  const ofA = readFingerprints(a, b)
  const ofB = readFingerprints(b, a)
  if (ofA[0] === undefined || ofB[0] === undefined) return 'unknown'
  return ofB.includes(ofA[0]) && ofA.includes(ofB[0]) ? 'match' : 'mismatch'
}
