/** True under `npm test`, which skips the tests that only `npm run test:all` runs. docs/tests.md has the criteria. */
export const isQuickTestRun = Boolean(process.env.CARRINHO_TEST_FAST)

/** Returns test options that skip the test under `npm test`. */
const skipInQuickRun = (reason: string) => ({ skip: isQuickTestRun && `only with npm run test:all: ${reason}` })

/**
 * Test options that limit a test to `npm run test:all` because it starts its own process: an extra server or a CLI
 * command.
 */
export const needsOwnProcess = skipInQuickRun('it starts a process of its own')

/** Test options that limit a test to `npm run test:all` because it writes more rows than a household would have. */
export const needsManyRows = skipInQuickRun('it writes many rows')

/** Returns how many random cases to generate: `count` in a full run, a tenth of it under `npm test`. */
export const reduceCaseCountInQuickRun = (count: number): number => (isQuickTestRun ? Math.ceil(count / 10) : count)
