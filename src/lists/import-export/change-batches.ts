import type { ImportExportItem } from '../../formats/types.ts'

/** The size of the items that one change adds. MariaDB's packets and `changes.detail` are limited to 16 MB. */
const MAX_CHANGE_BYTES = 12 * 1024 * 1024
/** An allowance for what a change stores about an item besides its texts. */
const ITEM_OVERHEAD_BYTES = 250
/** What a character counts for if SQL escapes it. This is generous, because escaping also takes memory. */
const ESCAPE_BYTES = 16

function estimateBytes({ name, shop, note }: ImportExportItem): number {
  const texts = JSON.stringify(name + shop + note)
  return Buffer.byteLength(texts) + ESCAPE_BYTES * (texts.match(/["'\\]/g)?.length ?? 0) + ITEM_OVERHEAD_BYTES
}

/** Divides items into batches that one change can record. Only a list of very long texts needs more than one. */
export function splitIntoChanges<I extends ImportExportItem>(items: readonly I[]): I[][] {
  const batches: I[][] = []
  let bytes = Number.POSITIVE_INFINITY
  for (const item of items) {
    const itemBytes = estimateBytes(item)
    if (bytes + itemBytes > MAX_CHANGE_BYTES) {
      batches.push([])
      bytes = 0
    }
    batches.at(-1)?.push(item)
    bytes += itemBytes
  }
  return batches
}
