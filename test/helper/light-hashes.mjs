// Preloaded by the web servers of `npm test`, to run argon2 at its minimum cost. Nearly every test signs up a user, and
// full-cost hashing would take a fifth of the CPU time. The servers of `npm run test:all` hash as in production.

import argon2 from 'argon2'

const { hash, needsRehash } = argon2
const MINIMUM_COST = { memoryCost: 8, timeCost: 1 }

argon2.hash = (password, options) => hash(password, { ...options, ...MINIMUM_COST })
argon2.needsRehash = (stored, options) => needsRehash(stored, { ...options, ...MINIMUM_COST })
