import type { Database } from '../store/database.ts'
import { createBackgroundCache } from './background-cache.ts'

interface SlowDbNodeReport {
  /** The nodes that delay all writes. */
  slowNodes: string[]
  /** The nodes that are out of service, and that commits no longer wait for. */
  nodesOut: string[]
}

const EMPTY_REPORT: SlowDbNodeReport = { slowNodes: [], nodesOut: [] }

/** Queries the nodes, which takes a second or more. A failed query, as without the privilege, gives an empty array. */
export async function fetchSlowDbNodeReport({ dialect }: Pick<Database, 'dialect'>): Promise<SlowDbNodeReport> {
  return {
    slowNodes: await dialect.findSlowNodes().catch(() => []),
    nodesOut: (await dialect.findNodesOut?.().catch(() => [])) ?? []
  }
}

export const createSlowDbNodeFinder = (database: Database, maxAgeMs: number): (() => SlowDbNodeReport) =>
  createBackgroundCache(() => fetchSlowDbNodeReport(database), EMPTY_REPORT, maxAgeMs)
