import { hash } from 'node:crypto'

/** A random number generator whose sequence depends only on its seed. */
export class SeededRandomGenerator {
  private readonly seed: string
  private count = 0

  constructor(seed: string | number) {
    this.seed = String(seed)
  }

  /** Returns a number from 0 up to, but not including, 1. */
  next(): number {
    return this.bytes(4).readUInt32BE() / 2 ** 32
  }

  /** Returns `length` random bytes, at most 32. */
  bytes(length: number): Buffer {
    return hash('sha256', `${this.seed} ${this.count++}`, 'buffer').subarray(0, length)
  }

  below(limit: number): number {
    return Math.floor(this.next() * limit)
  }

  chance(probability: number): boolean {
    return this.next() < probability
  }

  pick<T>(choices: readonly [T, ...T[]]): T
  pick<T>(choices: readonly T[]): T | undefined
  pick<T>(choices: readonly T[]): T | undefined {
    return choices[this.below(choices.length)]
  }
}
