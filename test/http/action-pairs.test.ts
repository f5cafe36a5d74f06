import { test } from 'node:test'
import { checkActionPairs, listActionPairs, PAIR_LIMITS } from '../helper/action-pairs.ts'
import { createSeededTestRandom } from '../helper/seed.ts'
import { forEachEngine, reduceCaseCountInQuickRun, setUpSuiteSite } from '../helper.ts'

forEachEngine('two people who act on one row', engine => {
  const site = setUpSuiteSite(engine, { env: PAIR_LIMITS })

  test('a sample of all pairs of actions agrees with a ledger', t => {
    const [pairs, random] = [listActionPairs(), createSeededTestRandom(`action pairs on ${engine}`)]
    const length = reduceCaseCountInQuickRun(engine === 'sqlite' ? 120 : 20)
    return checkActionPairs(
      t,
      site,
      Array.from({ length }).flatMap(() => pairs.splice(Math.floor(random() * pairs.length), 1))
    )
  })
})
