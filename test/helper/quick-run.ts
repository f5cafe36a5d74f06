/** `npm test`, which leaves out what only `npm run test:all` runs: by which rules, is in docs/tests.md. */
export const isQuickRun = Boolean(process.env.CARRINHO_TEST_FAST)

/** Options of a test that it leaves out. */
const skipInQuickRun = (reason: string) => ({ skip: isQuickRun && `only with npm run test:all: ${reason}` })

/** Of one that starts a process for itself alone: a server with other settings, a second one, a command. */
export const needsOwnProcess = skipInQuickRun('it starts a process of its own')

/** Of one that fills a database with more than a family has. */
export const needsManyRows = skipInQuickRun('it writes many rows')

/** How many cases of a kind are tried, made up at random: with `npm test` a tenth. */
export const scaledCaseCount = (count: number): number => (isQuickRun ? Math.ceil(count / 10) : count)
