import { findLongestStorageOutage, groupFileOperations } from '../checker/file-durability.ts'
import type { RequestRecord } from '../workload/history.ts'
import type { FileOperationRecord } from '../workload/storage.ts'
import type { FaultImpactRecord } from './result.ts'
import { escapeXml, PLOT_COLOURS, PLOT_FAILURE_COLOUR, roundToTenth } from './svg.ts'

const WIDTH = 1200
const LEFT_MARGIN = 130
const ROW_HEIGHT = 12
const MARK_HEIGHT = 8
/** The shortest gap that the plot shades. Shorter gaps are caused by the probe interval or by a busy machine. */
const MIN_SHADED_GAP_MS = 100

interface PlotWindow {
  fromMs: number
  toMs: number
  title: string
}

/**
 * Renders a run's probes as an SVG timeline. Each probe is a mark in the row of the web server that responded and in
 * the row of its database node; failures have their own row. The first panel shows the whole run, and the others zoom
 * in on each fault or on its worst round. Faults are vertical lines, and the longest gap of each is shaded and
 * labelled. Each file writer and reader also gets a row, with its failures and its own gap.
 */
export function renderScenarioTimelineSvg(
  history: readonly RequestRecord[],
  startedAtMs: number,
  faults: readonly FaultImpactRecord[],
  files: readonly FileOperationRecord[] = []
): string {
  const tracks = groupFileOperations(files)
  const probes = history
    .filter(request => request.what === 'probe')
    .map(request => ({ ...request, doneMs: request.at + request.ms - startedAtMs }))
    .sort((a, b) => a.doneMs - b.doneMs)
  const getNames = (field: 'server' | 'node') => [...new Set(probes.flatMap(request => request[field] ?? []))].sort()
  const servers = getNames('server')
  const nodes = getNames('node')
  const rows = [
    ...servers.map(name => ({ field: 'server' as const, name })),
    ...nodes.map(name => ({ field: 'node' as const, name }))
  ]
  const first = probes[0]?.doneMs ?? 0
  const last = probes.at(-1)?.doneMs ?? 1
  const windows: PlotWindow[] = [{ fromMs: first, toMs: Math.max(last, first + 1), title: 'the whole run' }]
  for (const fault of selectWorstFaults(faults)) {
    if (fault.longestGapMs === null || fault.gapAtMs === null) continue
    const databaseAtMs = fault.databaseGapAtMs ?? fault.gapAtMs
    const fromMs = Math.min(fault.atMs, fault.gapAtMs, databaseAtMs) - 500
    const gapsEndMs = Math.max(fault.gapAtMs + fault.longestGapMs, databaseAtMs + (fault.longestDatabaseGapMs ?? 0))
    const filesEndMs = tracks.map(({ operations }) => {
      const gap = findLongestStorageOutage(operations, startedAtMs + fault.atMs, startedAtMs + fault.untilMs)
      return gap && startsDuringFault(gap, fault, startedAtMs) ? gap.toMs - startedAtMs : 0
    })
    const toMs = Math.max(fromMs + 4_000, gapsEndMs + 1_000, ...filesEndMs.map(ms => ms + 1_000))
    windows.push({ fromMs, toMs, title: fault.name })
  }

  const filesTop = (rows.length + 1) * ROW_HEIGHT + (tracks.length > 0 ? 4 : 0)
  const rowsHeight = filesTop + tracks.length * ROW_HEIGHT
  const panelHeight = 30 + rowsHeight + 26
  const panels = windows.map((window, index) => {
    const scale = (WIDTH - LEFT_MARGIN - 20) / (window.toMs - window.fromMs)
    const x = (ms: number) => roundToTenth(LEFT_MARGIN + (ms - window.fromMs) * scale)
    const isInWindow = (ms: number) => ms >= window.fromMs && ms <= window.toMs
    const top = index * panelHeight
    const bottom = top + 30 + rowsHeight
    const probesBottom = top + 30 + (rows.length + 1) * ROW_HEIGHT
    const parts: string[] = [`<text x="4" y="${top + 14}" class="title">${escapeXml(window.title)}</text>`]

    for (const fault of faults) {
      const nodesTop = top + 30 + servers.length * ROW_HEIGHT
      for (const [atMs, lengthMs, from, label] of [
        [fault.gapAtMs, fault.longestGapMs, top + 20, ''],
        [fault.databaseGapAtMs, fault.longestDatabaseGapMs, nodesTop, ' without a database']
      ] as const) {
        if (atMs === null || lengthMs === null || lengthMs < MIN_SHADED_GAP_MS) continue
        // Skip a database gap that is about the same as the gap already shaded.
        if (label && fault.longestGapMs !== null && lengthMs < fault.longestGapMs * 1.2) continue
        const start = Math.max(atMs, window.fromMs)
        const end = Math.min(atMs + lengthMs, window.toMs)
        if (end <= start) continue
        parts.push(
          `<rect x="${x(start)}" y="${from}" width="${roundToTenth(Math.max(1, (end - start) * scale))}" height="${probesBottom - from}" fill="${PLOT_FAILURE_COLOUR}" opacity=".14"/>`,
          `<text x="${x(start) + 2}" y="${probesBottom + (label ? -3 : tracks.length > 0 ? -2 : 11)}" style="fill:${PLOT_FAILURE_COLOUR};font-weight:600">${lengthMs} ms${label}</text>`
        )
      }
      for (const [ms, label, dash] of [
        [fault.atMs, 'fault', ''],
        [fault.healingMs, 'heal', '3 2']
      ] as const) {
        if (!isInWindow(ms)) continue
        parts.push(
          `<line x1="${x(ms)}" x2="${x(ms)}" y1="${top + 18}" y2="${bottom}" stroke="#333" stroke-dasharray="${dash}"/>`,
          `<text x="${x(ms) + 2}" y="${top + 26}" class="small">${label}</text>`
        )
      }
    }

    rows.forEach(({ field, name }, rowIndex) => {
      const y = top + 30 + rowIndex * ROW_HEIGHT
      const colour =
        PLOT_COLOURS[
          (field === 'server' ? servers.indexOf(name) : servers.length + nodes.indexOf(name)) % PLOT_COLOURS.length
        ]
      const marks = probes.filter(
        request => request.outcome === 'ok' && request[field] === name && isInWindow(request.doneMs)
      )
      parts.push(
        `<text x="4" y="${y + MARK_HEIGHT}">${escapeXml(name)}</text>`,
        `<path d="${marks.map(request => `M${x(request.doneMs)} ${y}v${MARK_HEIGHT}`).join('')}" stroke="${colour}" stroke-width="1.4"/>`
      )
    })
    const failedY = top + 30 + rows.length * ROW_HEIGHT
    const failed = probes.filter(request => request.outcome !== 'ok' && isInWindow(request.at - startedAtMs))
    parts.push(
      `<text x="4" y="${failedY + MARK_HEIGHT}">failed</text>`,
      // Plot failures at the time they were sent, because a probe that times out ends seconds later.
      `<path d="${failed.map(request => `M${x(request.at - startedAtMs)} ${failedY}l4 ${MARK_HEIGHT}m0 -${MARK_HEIGHT}l-4 ${MARK_HEIGHT}`).join('')}" stroke="${PLOT_FAILURE_COLOUR}" fill="none"/>`
    )
    tracks.forEach(({ name, operations }, trackIndex) => {
      const y = top + 30 + filesTop + trackIndex * ROW_HEIGHT
      const marks = operations
        .map(operation => ({ ...operation, doneMs: operation.at + operation.ms - startedAtMs }))
        .filter(operation => isInWindow(operation.doneMs))
      const draw = (isOk: boolean) =>
        marks
          .filter(({ outcome }) => (outcome === 'ok') === isOk)
          .map(({ doneMs }) => `M${x(doneMs)} ${y}v${MARK_HEIGHT}`)
          .join('')
      // Tracks of another storage have no marks in this window.
      if (marks.length === 0) return
      const colour = PLOT_COLOURS[(rows.length + trackIndex) % PLOT_COLOURS.length]
      parts.push(
        `<text x="4" y="${y + MARK_HEIGHT}">${escapeXml(name)}</text>`,
        `<path d="${draw(true)}" stroke="${colour}" stroke-width="1.4"/>`,
        `<path d="${draw(false)}" stroke="${PLOT_FAILURE_COLOUR}" stroke-width="1"/>`
      )
      for (const fault of faults) {
        const gap = findLongestStorageOutage(operations, startedAtMs + fault.atMs, startedAtMs + fault.untilMs)
        if (!gap || gap.ms < MIN_SHADED_GAP_MS * 2 || !startsDuringFault(gap, fault, startedAtMs)) continue
        const start = Math.max(gap.fromMs - startedAtMs, window.fromMs)
        const end = Math.min(gap.toMs - startedAtMs, window.toMs)
        if (end <= start) continue
        parts.push(
          `<rect x="${x(start)}" y="${y - 1}" width="${roundToTenth((end - start) * scale)}" height="${ROW_HEIGHT - 1}" fill="${PLOT_FAILURE_COLOUR}" opacity=".14"/>`,
          `<text x="${x(start) + 2}" y="${y + MARK_HEIGHT}" style="fill:${PLOT_FAILURE_COLOUR};font-weight:600">${gap.ms} ms</text>`
        )
      }
    })
    const stepMs = chooseAxisStep((window.toMs - window.fromMs) / 10)
    for (let ms = Math.ceil(window.fromMs / stepMs) * stepMs; ms <= window.toMs; ms += stepMs) {
      parts.push(`<text x="${x(ms)}" y="${bottom + 22}" class="small axis">${roundToTenth(ms / 1000)} s</text>`)
    }
    return parts.join('\n')
  })
  const height = windows.length * panelHeight + 4
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" role="img" aria-label="Probes of the run by web server and database node">
<style>text{font:11px system-ui,sans-serif;fill:#222}.title{font-weight:600;font-size:13px}.small{font-size:9px;fill:#666}.axis{text-anchor:middle}</style>
<rect width="100%" height="100%" fill="#fff"/>
${panels.join('\n')}
</svg>
`
}

/**
 * Returns the faults that get a panel, in run order: all of them if there are at most 14, otherwise the round with the
 * longest gap of each.
 */
function selectWorstFaults(faults: readonly FaultImpactRecord[]): FaultImpactRecord[] {
  const getLongestGapMs = (fault: FaultImpactRecord) =>
    Math.max(fault.longestGapMs ?? 0, fault.longestDatabaseGapMs ?? 0)
  const worst = new Map<string, FaultImpactRecord>()
  for (const fault of faults) {
    const current = worst.get(fault.name)
    if (!current || getLongestGapMs(fault) > getLongestGapMs(current)) worst.set(fault.name, fault)
  }
  return faults.length <= 14 ? [...faults] : [...worst.values()].sort((a, b) => a.atMs - b.atMs)
}

/**
 * Returns whether a gap starts within the fault's observation window. This excludes the time before a track's first
 * operation and after its last.
 */
const startsDuringFault = (gap: { fromMs: number }, fault: FaultImpactRecord, startedAtMs: number) =>
  gap.fromMs - startedAtMs >= fault.atMs - 1_000 && gap.fromMs - startedAtMs <= fault.untilMs

function chooseAxisStep(ms: number): number {
  const power = 10 ** Math.floor(Math.log10(ms))
  return ([1, 2, 5, 10].find(factor => factor * power >= ms) ?? 10) * power
}
