import { querySelectorOrThrow, setElementTextIfChanged } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'
import { createServerBadgeAssigner, indexToBadgeLetter, indexToBadgeNumber } from './badge-assignment.ts'
import type { ClusterPageFault } from './fault-list.ts'
import { integerFormatter } from './formats.ts'
import { createProbeOutageDetector, createServerAbsenceDetector, type ProbeOutagePeriod } from './outage-detection.ts'
import { type ClusterProbeRecord, type RespondingClusterHosts, startClusterPageProbes } from './prober.ts'

/** The response time above which a probe counts as part of a gap, because a user notices it. */
const SLOW_RESPONSE_MS = 600
/** Gaps less than this apart count as one fault. */
const MERGE_GAPS_WITHIN_MS = 1_500

interface DisplayedProbe extends ClusterProbeRecord {
  cell?: Element
}

interface GapFault extends ClusterPageFault {
  toMs: number
  ms: number
  failures: number
  cell: Element | undefined
}

const GAP_MESSAGE_KEYS = { gap: 'cluster.js.gap', 'gap database': 'cluster.js.databaseGap' } as const

/** A host's web server and database node may have the same name. */
const PRESENCE_MESSAGE_KEYS = {
  web: { gone: 'cluster.js.gone', back: 'cluster.js.back' },
  database: { gone: 'cluster.js.nodeGone', back: 'cluster.js.nodeBack' }
} as const
/** The database counts as down after this many consecutive responses without it. */
const DATABASE_DOWN_AFTER_RESPONSES = 3

/** The root element of the cluster page: probes which servers respond, and passes the results to the panels. */
class ClusterWatch extends HTMLElement {
  private readonly getServerMark = createServerBadgeAssigner(indexToBadgeLetter)
  private readonly getNodeMark = createServerBadgeAssigner(indexToBadgeNumber)
  private readonly webGaps = createProbeOutageDetector<DisplayedProbe>(
    ({ identity }) => identity !== undefined,
    SLOW_RESPONSE_MS
  )
  private readonly databaseGaps = createProbeOutageDetector<DisplayedProbe>(
    ({ identity }) => identity?.node !== undefined,
    SLOW_RESPONSE_MS
  )
  private readonly absences = { web: createServerAbsenceDetector(), database: createServerAbsenceDetector() }
  private failures = 0
  private responsesWithoutDatabase = 0
  private lastGoodAt: number | undefined
  /** The load balancer that holds the virtual IP address. */
  private activeBalancer: string | undefined
  private isPaused = false

  connectedCallback(): void {
    // Runs once the page is complete: shows the parts that need scripts, and hides the notices that scripts are off.
    for (const id of ['pause', 'restart', 'answers', 'faults', 'counts', 'ledger'])
      querySelectorOrThrow(this, `#${id}`).hidden = false
    for (const element of this.querySelectorAll<HTMLElement>('[data-without-scripts]')) element.hidden = true

    const prober = startClusterPageProbes({
      onSent: probe => this.onSent(probe),
      onSettled: probe => this.onSettled(probe),
      onInterrupted: () => this.resetTiming()
    })
    querySelectorOrThrow(this, '#pause').addEventListener('click', ({ currentTarget }) => {
      this.isPaused = !this.isPaused
      prober.pause(this.isPaused)
      setElementTextIfChanged(currentTarget as Element, t(this.isPaused ? 'cluster.js.resume' : 'cluster.js.pause'))
      this.showStatus()
    })
    querySelectorOrThrow(this, '#restart').addEventListener('click', () => {
      prober.pause(this.isPaused)
      this.restart()
    })
    this.addEventListener('faults-compared', () => this.panel('fault-list').draw())
    this.addEventListener('news', event => this.announce((event as CustomEvent<string>).detail))
    setInterval(() => this.showStatus(), 250)
  }

  private panel<Tag extends keyof HTMLElementTagNameMap>(tag: Tag): HTMLElementTagNameMap[Tag] {
    return querySelectorOrThrow<HTMLElementTagNameMap[Tag]>(this, tag)
  }

  /** Announces an event to screen readers. Individual responses are not announced. */
  private announce(text: string): void {
    setElementTextIfChanged(querySelectorOrThrow(this, '#announce'), text)
  }

  private onSent(probe: DisplayedProbe): void {
    probe.cell = this.panel('answer-strip').takeCell()
    this.webGaps.add(probe)
    this.databaseGaps.add(probe)
  }

  private onSettled({ identity, cell, arrivedAt }: DisplayedProbe): void {
    if (identity && cell) this.showResponse(identity, cell, arrivedAt ?? 0)
    else {
      this.failures += 1
      if (cell) this.panel('answer-strip').showFailure(cell)
    }
    const gaps = this.webGaps.takeEnded()
    for (const gap of gaps) this.recordGap('gap', gap)
    for (const gap of this.databaseGaps.takeEnded()) {
      // A web server gap is also a database gap, so it is reported only once.
      if (!gaps.some(({ toMs }) => Math.abs(toMs - gap.toMs) < 50)) this.recordGap('gap database', gap)
    }
    this.panel('answer-shares').draw()
  }

  private showResponse(identity: RespondingClusterHosts, cell: Element, arrivedAt: number): void {
    const server = this.getServerMark(identity.server)
    const node = identity.node ? this.getNodeMark(identity.node) : undefined
    const shares = this.panel('answer-shares')
    shares.count(server, false)
    if (node) shares.count(node, true)
    this.panel('answer-strip').showResponse(cell, server, node)
    this.panel('request-path').show(identity, server, node)
    this.lastGoodAt = Math.max(this.lastGoodAt ?? 0, arrivedAt)
    this.responsesWithoutDatabase = node ? 0 : this.responsesWithoutDatabase + 1
    this.detectTopologyChanges(identity)
  }

  private detectTopologyChanges({ server, node, balancer, address }: RespondingClusterHosts): void {
    this.recordPresence('web', server)
    if (node) this.recordPresence('database', node)
    if (!address || !balancer) return
    if (this.activeBalancer && this.activeBalancer !== balancer) {
      this.recordFault({ kind: 'holder', at: Date.now(), text: t('cluster.js.holder', { name: balancer }) })
    }
    this.activeBalancer = balancer
  }

  private recordPresence(tier: keyof typeof PRESENCE_MESSAGE_KEYS, responder: string): void {
    for (const { change, name } of this.absences[tier].recordResponse(responder)) {
      this.recordFault({ kind: change, at: Date.now(), text: t(PRESENCE_MESSAGE_KEYS[tier][change], { name }) })
    }
  }

  private recordFault(fault: ClusterPageFault): void {
    this.announce(fault.text)
    this.panel('fault-list').add(fault)
    this.panel('ledger-panel').compareSoon(fault)
  }

  private recordGap(
    kind: keyof typeof GAP_MESSAGE_KEYS,
    { fromMs, toMs, ms, failures, probe }: ProbeOutagePeriod<DisplayedProbe>
  ): void {
    const { cell, at } = probe
    const strip = this.panel('answer-strip')
    if (cell) strip.setLabel(cell, t('cluster.js.gapMark', { ms: integerFormatter.format(ms) }))
    const isSameKind = (fault: ClusterPageFault): fault is GapFault => fault.kind === kind
    const last = this.panel('fault-list').find(isSameKind)
    if (!last || fromMs - last.toMs >= MERGE_GAPS_WITHIN_MS) {
      const gap: GapFault = { kind, at, text: describeGap(kind, ms, failures), toMs, ms, failures, cell }
      this.recordFault(gap)
      return
    }
    const [longer, shorter] = ms >= last.ms ? [cell, last.cell] : [last.cell, cell]
    if (shorter) strip.removeLabel(shorter)
    Object.assign(last, { cell: longer, ms: Math.max(ms, last.ms), failures: last.failures + failures, toMs })
    last.text = describeGap(kind, last.ms, last.failures)
    this.panel('fault-list').draw()
    this.panel('ledger-panel').compareSoon(last)
  }

  /**
   * Resets the timing after an interruption. The list of responding servers is kept, so that one that died meanwhile is
   * noticed.
   */
  private resetTiming(): void {
    this.panel('answer-strip').cancelPending()
    for (const detector of [this.webGaps, this.databaseGaps]) detector.reset()
    this.lastGoodAt = undefined
    this.activeBalancer = undefined
  }

  private restart(): void {
    for (const detector of [this.absences.web, this.absences.database]) detector.reset()
    this.panel('answer-strip').clear()
    this.panel('answer-shares').clear()
    this.panel('fault-list').clear()
    this.failures = 0
  }

  private showStatus(): void {
    this.panel('answer-pulse').show({
      isPaused: this.isPaused,
      msSinceSuccess: this.lastGoodAt === undefined ? undefined : performance.now() - this.lastGoodAt,
      outageAfterMs: SLOW_RESPONSE_MS,
      isDatabaseDown: this.responsesWithoutDatabase >= DATABASE_DOWN_AFTER_RESPONSES,
      isHostMissing: this.panel('slow-nodes').isHostMissing,
      good: this.panel('answer-shares').responseCount,
      failed: this.failures
    })
  }
}

function describeGap(kind: keyof typeof GAP_MESSAGE_KEYS, ms: number, failures: number): string {
  const failureText = failures > 0 ? `, ${t('cluster.js.failures', { count: failures })}` : ''
  return t(GAP_MESSAGE_KEYS[kind], { ms: integerFormatter.format(ms) }) + failureText
}

customElements.define('cluster-watch', ClusterWatch)
