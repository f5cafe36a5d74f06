// Every time the lab allows itself, in milliseconds. LAB_TIME_FACTOR stretches them on a slow or busy machine; what is
// measured is never stretched, and no figure of a claim is in here.

const factor = Number(process.env.LAB_TIME_FACTOR ?? 1)
if (!(factor >= 0.5 && factor <= 10)) throw new Error('LAB_TIME_FACTOR: expects a number from 0.5 to 10')

const scaleTimeout = (value: number) => value * factor

/** All hosts of a scenario up, a cluster formed, the schema there and the site ready. */
export const SITE_READY_TIMEOUT_MS = scaleTimeout(120_000)
/** A host that was broken is back in service. */
export const HEAL_TIMEOUT_MS = scaleTimeout(60_000)
/** One look at whether a host is in service: a command in it, on a machine that all the hosts share. */
export const HEALTH_CHECK_TIMEOUT_MS = scaleTimeout(5_000)
/** Every customer of the workload has signed in. */
export const CUSTOMERS_READY_TIMEOUT_MS = scaleTimeout(45_000)
/** The workload ends: actions under way are finished, the final lists read. */
export const WORKLOAD_END_TIMEOUT_MS = scaleTimeout(75_000)
/** A state that a scenario waits for, such as an address that moves. */
export const STATE_TIMEOUT_MS = scaleTimeout(20_000)
/**
 * Every list was written through both web servers and both database nodes. After a node was away, all pooled connections lead to
 * the other one until they are replaced, within 37.5 s; and a customer may be without a signal for 30 s.
 */
export const WRITES_SPREAD_TIMEOUT_MS = scaleTimeout(120_000)
/** One command inside a host. */
export const COMMAND_TIMEOUT_MS = scaleTimeout(20_000)
/** What earlier runs wrote on the shared storage is deleted: tens of thousands of files, one after the other. */
export const STORAGE_CLEANUP_TIMEOUT_MS = scaleTimeout(240_000)
/** Building images and starting containers. */
export const COMPOSE_TIMEOUT_MS = scaleTimeout(900_000)
/** tcpdump listens. */
export const CAPTURE_START_TIMEOUT_MS = scaleTimeout(15_000)
/** tcpdump has written its last packet. */
export const CAPTURE_END_TIMEOUT_MS = scaleTimeout(5_000)
