import { NoHttpResponseError, type SimulatedBrowserResponse } from './browser.ts'
import {
  isWorkloadWriteKind,
  type RequestRecord,
  type WorkloadRequestKind,
  type WorkloadRequestOutcome
} from './history.ts'

/** The only statuses that mean that a write was applied. */
const SUCCESS_STATUSES = new Set([200, 201, 204, 302, 303])

/** Classifies a response, or the lack of one, as `ok`, `fail` or `unknown`. */
export function classifyRequestOutcome(
  isWrite: boolean,
  result: SimulatedBrowserResponse | NoHttpResponseError
): WorkloadRequestOutcome {
  if (result instanceof NoHttpResponseError) return isWrite && result.sent ? 'unknown' : 'fail'
  if (SUCCESS_STATUSES.has(result.status)) return 'ok'
  // A balancer or server that returns 5xx may have lost the response to a write that was applied.
  return isWrite && result.status >= 500 ? 'unknown' : 'fail'
}

interface RequestRecordWithResponse {
  record: RequestRecord
  response: SimulatedBrowserResponse | undefined
}

const getHeader = (response: SimulatedBrowserResponse, name: string) => {
  const value = response.headers[name]
  return Array.isArray(value) ? value[0] : value
}

/** Sends a request once and passes its record to `onRecord`, whether or not it got a response. */
export async function sendAndRecordRequest(
  onRecord: (record: RequestRecord) => void,
  fields: { who: string; what: WorkloadRequestKind } & Partial<RequestRecord>,
  send: () => Promise<SimulatedBrowserResponse>,
  onResponse?: (response: SimulatedBrowserResponse, record: RequestRecord) => void
): Promise<RequestRecordWithResponse> {
  const at = performance.timeOrigin + performance.now()
  let result: SimulatedBrowserResponse | NoHttpResponseError
  try {
    result = await send()
  } catch (error) {
    if (!(error instanceof NoHttpResponseError)) throw error
    result = error
  }
  const record: RequestRecord = {
    at: roundToTenth(at),
    ms: roundToTenth(performance.timeOrigin + performance.now() - at),
    ...fields,
    outcome: classifyRequestOutcome(isWorkloadWriteKind(fields.what), result)
  }
  const response = result instanceof NoHttpResponseError ? undefined : result
  if (result instanceof NoHttpResponseError) record.error = result.code
  else {
    record.status = result.status
    const server = getHeader(result, 'x-served-by')
    const node = getHeader(result, 'x-database-node')
    const balancer = getHeader(result, 'x-balancer')
    if (server) record.server = server
    if (node) record.node = node
    if (balancer) record.balancer = balancer
    const timing = /^db;dur=([\d.]+);desc="(\d+) round trips"/.exec(getHeader(result, 'server-timing') ?? '')
    if (timing) Object.assign(record, { databaseMs: Number(timing[1]), roundTrips: Number(timing[2]) })
    onResponse?.(result, record)
  }
  onRecord(record)
  return { record, response }
}

const roundToTenth = (ms: number) => Math.round(ms * 10) / 10
