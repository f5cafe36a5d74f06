/** `npm test`, which leaves out what only `npm run test:all` runs: by which rules, is in docs/tests.md. */
export const isFast = Boolean(process.env.CARRINHO_TEST_FAST)

/** Options of a test that it leaves out. */
const notFast = (reason: string) => ({ skip: isFast && `only with npm run test:all: ${reason}` })

/** Of one that starts a process for itself alone: a server with other settings, a second one, a command. */
export const ownProcess = notFast('it starts a process of its own')

/** Of one that fills a database with more than a family has. */
export const manyRows = notFast('it writes many rows')

/** How many cases of a kind are tried, made up at random: with `npm test` a tenth. */
export const cases = (count: number): number => (isFast ? Math.ceil(count / 10) : count)
