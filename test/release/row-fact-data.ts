// Writes the facts that release 1.4 stores with a row into a dump, and checks that a later release still acts on them.

import assert from 'node:assert/strict'
import { cookNew, describeRows, takeOff } from '../helper/recipes.ts'
import { createTestList, TestList, type TestUser } from '../helper.ts'

/** Stored in the dumps: do not rename the members. */
export interface DumpedRowFacts {
  list: string
  /** The id of a recipe that has added to the flour and the eggs. */
  cake: string
}

export async function createRowFactData(owner: TestUser): Promise<DumpedRowFacts> {
  const list = await createTestList(owner)
  await list.type('flour £1.20\n4 eggs\nyoghurt £2')
  return { list: list.id, cake: await cookNew(list, 'Cake', '25 g flour', '2 eggs') }
}

export async function assertRowFactDataWorks(owner: TestUser, dumped: DumpedRowFacts): Promise<void> {
  const list = new TestList(owner, dumped.list)
  assert.deepEqual(await describeRows(list), ['1 flour (+ 25 g) = 1.2', '1 yoghurt = 2', '6 eggs'])

  await takeOff(list, dumped.cake)
  assert.deepEqual(await describeRows(list), ['1 flour = 1.2', '1 yoghurt = 2', '4 eggs'], 'the shares apply')

  await list.type('500 g yoghurt')
  await list.edit('yoghurt', { quantity: 1500 })
  assert.equal((await list.getItem('yoghurt')).total, 2, 'no amount was stated, so the price is a pack’s')
}
