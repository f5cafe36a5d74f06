import { type RawScenarioRunData, type ScenarioRunSummary, summarizeScenarioRun } from '../../lab/report/result.ts'

/** Returns the result of a lab run in which nothing happened but what `overrides` says. */
export const createLabResult = (overrides: Partial<RawScenarioRunData>): ScenarioRunSummary =>
  summarizeScenarioRun({
    scenario: '04',
    title: 'A balancer dies',
    source: 'This test',
    startedAtMs: 0,
    endedAtMs: 10_000,
    history: [],
    files: [],
    faults: [],
    figures: [],
    tables: [],
    claims: [],
    asked: '',
    release: '1.2.0',
    machine: '2 CPUs, 4 GB',
    enforceLatency: false,
    ...overrides
  })
