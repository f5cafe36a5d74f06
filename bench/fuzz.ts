/**
 * `node --import ./scripts/typescript.mjs bench/fuzz.ts [MINUTES]`: fuzzes the parsers of files and typed lines. It fails
 * if one throws, returns an invalid item, or takes more than linear time. CARRINHO_TEST_SEED selects the inputs.
 */

import assert from 'node:assert/strict'
import { writeXlsx } from 'hucre/xlsx'
import { decodeImportFileToText } from '../src/formats/parsers/decode.ts'
import { parseImportText } from '../src/formats/parsers/parse.ts'
import { parsePastedText } from '../src/formats/parsers/pasted-text.ts'
import { fc } from '../test/helper/fast-check.ts'
import {
  arbitraryDamagedWorkbook,
  arbitraryImportText,
  arbitrarySheetRows,
  arbitraryToken,
  assertParsesToValidResult
} from '../test/helper/parser-fuzz.ts'
import { measureOwnCpuMs } from './cpu.ts'

const SMALL_LENGTH = 8000
const SIZE_FACTOR = 8
/** Linear time grows by SIZE_FACTOR, and quadratic time by its square. */
const MAX_TIME_FACTOR = 3 * SIZE_FACTOR
/** Below this, the ratio of two times is mostly noise. */
const MIN_SIGNIFICANT_MS = 50
/** A suspicious measurement is repeated, because garbage collection and compilation can inflate it. */
const MAX_MEASUREMENTS = 4

const measureParsingMs = (text: string): Promise<number> =>
  measureOwnCpuMs(() => {
    parseImportText(text)
    parsePastedText(text)
    parsePastedText(`Zutaten:\n${text}`, { language: 'de' })
  })

/** Repeats a piece inside a text, and compares the time of two sizes. */
async function assertLinearTime(text: string, place: number, piece: string): Promise<void> {
  const start = place % (text.length + 1)
  const grow = (length: number) => text.slice(0, start) + piece.repeat(length / piece.length) + text.slice(start)
  let [smallMs, largeMs] = [0, Number.POSITIVE_INFINITY]
  for (let count = 0; count < MAX_MEASUREMENTS; count += 1) {
    largeMs = Math.min(largeMs, await measureParsingMs(grow(SMALL_LENGTH * SIZE_FACTOR)))
    if (largeMs < MIN_SIGNIFICANT_MS) return
    smallMs = Math.max(smallMs, await measureParsingMs(grow(SMALL_LENGTH)))
    if (largeMs < MAX_TIME_FACTOR * smallMs) return
  }
  assert.fail(`${SIZE_FACTOR} times the size takes ${largeMs} ms instead of ${smallMs} ms`)
}

async function assertDecodesToValidResult(bytes: Uint8Array): Promise<void> {
  const decoded = await decodeImportFileToText(bytes)
  if (decoded.status === 'decoded') assertParsesToValidResult(decoded.text)
}

const arbitraryPiece = fc.array(arbitraryToken, { minLength: 1, maxLength: 4 }).map(tokens => tokens.join(''))

const PROPERTIES = {
  texts: fc.asyncProperty(arbitraryImportText, async text => assertParsesToValidResult(text)),
  encodings: fc.asyncProperty(
    arbitraryImportText,
    fc.constantFrom<BufferEncoding>('latin1', 'utf16le'),
    (text, encoding) => assertDecodesToValidResult(Buffer.from(text, encoding))
  ),
  workbooks: fc.asyncProperty(arbitrarySheetRows, async rows =>
    assertDecodesToValidResult(await writeXlsx({ sheets: [{ name: 'Casa', rows }] }))
  ),
  'damaged workbooks': fc.asyncProperty(arbitraryDamagedWorkbook, assertDecodesToValidResult),
  'growth of time': fc.asyncProperty(arbitraryImportText, fc.nat(), arbitraryPiece, assertLinearTime)
}

const minutes = Number(process.argv[2] ?? 10)
for (const [name, property] of Object.entries(PROPERTIES)) {
  const details = await fc.check(property as fc.IAsyncProperty<unknown>, {
    numRuns: Number.MAX_SAFE_INTEGER,
    interruptAfterTimeLimit: (minutes * 60_000) / Object.keys(PROPERTIES).length
  })
  console.log(`${name}: ${details.numRuns} inputs, ${details.failed ? 'FAILED' : 'passed'}`)
  if (!details.failed) continue
  console.log(JSON.stringify(details.counterexample), details.errorInstance)
  process.exitCode = 1
}
