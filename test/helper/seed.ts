import { hash } from 'node:crypto'

/** The seed of all generated test inputs. It is fixed unless CARRINHO_TEST_SEED is set, as `.ci/full` does. */
export const TEST_RANDOM_SEED = Number(process.env.CARRINHO_TEST_SEED ?? 1)
if (!Number.isSafeInteger(TEST_RANDOM_SEED)) throw new Error('CARRINHO_TEST_SEED: expects an integer')

/** Returns a replacement for `Math.random` whose sequence depends only on the seed and `name`. */
export function createSeededTestRandom(name: string): () => number {
  let count = 0
  return () => hash('sha256', `${TEST_RANDOM_SEED} ${name} ${count++}`, 'buffer').readUInt32BE() / 2 ** 32
}
