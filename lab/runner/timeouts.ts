// The lab's timeouts. LAB_TIME_FACTOR multiplies them for a slow or busy machine. Measurements are never scaled, and
// latency targets do not belong in this file.

const factor = Number(process.env.LAB_TIME_FACTOR ?? 1)
if (!(factor >= 0.5 && factor <= 10)) throw new Error('LAB_TIME_FACTOR: expects a number from 0.5 to 10')

const scaleTimeout = (value: number) => value * factor

/**
 * The time allowed for a scenario's hosts to start, form a cluster, migrate the schema and report the site as ready.
 */
export const SITE_READY_TIMEOUT_MS = scaleTimeout(120_000)
/** The time allowed for a broken host to return to service. */
export const HEAL_TIMEOUT_MS = scaleTimeout(60_000)
/** The time allowed for one health check command inside a host, on a machine that all hosts share. */
export const HEALTH_CHECK_TIMEOUT_MS = scaleTimeout(5_000)
/** The time allowed for all customers of the workload to sign in. */
export const CUSTOMERS_READY_TIMEOUT_MS = scaleTimeout(45_000)
/** The time allowed for the workload to finish its pending actions and read the final lists. */
export const WORKLOAD_END_TIMEOUT_MS = scaleTimeout(75_000)
/** The time allowed for a state that a scenario waits for, such as a virtual IP address moving to another host. */
export const STATE_TIMEOUT_MS = scaleTimeout(20_000)
/**
 * The time allowed until every list has been written through both web servers and both database nodes. After a node
 * outage, all pooled connections go to the other node until they are replaced, within 37.5 s. A customer may also be
 * offline for 30 s.
 */
export const WRITES_SPREAD_TIMEOUT_MS = scaleTimeout(120_000)
/** The time allowed for one command inside a host. */
export const COMMAND_TIMEOUT_MS = scaleTimeout(20_000)
/** The time allowed for deleting the files of earlier runs from shared storage: tens of thousands, one at a time. */
export const STORAGE_CLEANUP_TIMEOUT_MS = scaleTimeout(240_000)
/** The time allowed for building images and starting containers. */
export const COMPOSE_TIMEOUT_MS = scaleTimeout(900_000)
/** The time allowed for tcpdump to start listening. */
export const CAPTURE_START_TIMEOUT_MS = scaleTimeout(15_000)
/** The time allowed for tcpdump to write its last packet. */
export const CAPTURE_END_TIMEOUT_MS = scaleTimeout(5_000)
