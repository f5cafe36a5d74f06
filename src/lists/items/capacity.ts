import { MAX_ITEMS_PER_LIST } from '../../model/limits.ts'
import { Rollback } from '../../store/errors.ts'

/** @throws `Rollback` with status `full` if a list of `itemCount` items cannot hold `addedCount` more */
export function assertCapacity(itemCount: number, addedCount: number): void {
  if (addedCount > 0 && itemCount + addedCount > MAX_ITEMS_PER_LIST) throw new Rollback({ status: 'full' })
}
