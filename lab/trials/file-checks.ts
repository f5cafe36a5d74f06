import type { FileDurabilityReport } from '../checker/file-durability.ts'
import type { ScenarioContext } from '../runner/context.ts'

/**
 * Checks that every acknowledged file is intact and was read correctly.
 * @param usesRename whether files were written under a temporary name and then renamed. Without that, an interrupted
 * write leaves a partial file
 */
export function checkNoFileLost(
  context: ScenarioContext,
  label: string,
  ledger: FileDurabilityReport,
  usesRename = true
): void {
  const { acknowledged, unknown, lost, corrupted, partial, badReads, reads } = ledger
  const violations = [...lost, ...corrupted, ...(usesRename ? partial : [])]
  context.checkInvariant(
    `${label}: every acknowledged file exists on every host, byte for byte${usesRename ? ', and none is half written' : ''}`,
    acknowledged > 50 && reads > 50 && violations.length === 0,
    `${acknowledged} acknowledged, ${unknown} ended with an error; ${lost.length} lost, ${corrupted.length} with other bytes, ${partial.length} half written. ${violations.slice(0, 5).join('; ')}`.trim()
  )
  context.checkInvariant(
    `${label}: a file acknowledged on one web server is readable on another`,
    badReads === 0,
    `${badReads} of ${reads} reads found it missing or corrupted`
  )
}
