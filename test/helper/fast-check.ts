// Tests import fast-check from here, so that every property uses the run's seed. The linter enforces it.

// biome-ignore lint/style/noRestrictedImports: the one place that configures it
import fc from 'fast-check'
import { TEST_RANDOM_SEED } from './seed.ts'

fc.configureGlobal({ seed: TEST_RANDOM_SEED })

export { fc }
