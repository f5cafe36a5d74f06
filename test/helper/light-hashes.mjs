// What web servers of `npm test` load first: argon2 with the least work it takes, as nearly each test signs somebody up, and the work
// that keeps attackers away would be a fifth of the processor's time. Those of `npm run test:all` hash as people's servers do.

import argon2 from 'argon2'

const { hash, needsRehash } = argon2
const MINIMUM_COST = { memoryCost: 8, timeCost: 1 }

argon2.hash = (password, options) => hash(password, { ...options, ...MINIMUM_COST })
argon2.needsRehash = (stored, options) => needsRehash(stored, { ...options, ...MINIMUM_COST })
