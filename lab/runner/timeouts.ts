// The lab's timeouts. LAB_TIME_FACTOR multiplies them for a slow or busy machine. Measurements are never scaled, and
// latency targets do not belong in this file.

const factor = Number(process.env.LAB_TIME_FACTOR ?? 1)
if (!(factor >= 0.5 && factor <= 10)) throw new Error('LAB_TIME_FACTOR: expects a number from 0.5 to 10')

const scaleTimeout = (value: number) => value * factor

/**
 * The time allowed for a scenario's hosts to start, form a cluster, migrate the schema and report the site as ready.
 */
export const LAB_STARTUP_TIMEOUT_MS = scaleTimeout(120_000)
/** The time allowed for a broken host to return to service. */
export const HOST_RECOVERY_TIMEOUT_MS = scaleTimeout(60_000)
/** The time allowed for one health check command inside a host, on a machine that all hosts share. */
export const LAB_HEALTH_CHECK_TIMEOUT_MS = scaleTimeout(5_000)
/** The time allowed for all customers of the workload to sign in. */
export const WORKLOAD_SIGN_IN_TIMEOUT_MS = scaleTimeout(45_000)
/** The time allowed for the workload to finish its pending actions and read the final lists. */
export const WORKLOAD_END_TIMEOUT_MS = scaleTimeout(75_000)
/** The time allowed for a state that a scenario waits for, such as a virtual IP address moving to another host. */
export const CLUSTER_STATE_WAIT_TIMEOUT_MS = scaleTimeout(20_000)
/**
 * The time allowed until every list has been written through both web servers and both database nodes. After a node
 * outage, all pooled connections go to the other node until they are replaced, within 37.5 s. A customer may also be
 * offline for 30 s.
 */
export const WRITES_VIA_ALL_HOSTS_TIMEOUT_MS = scaleTimeout(120_000)
/** The time allowed for one command inside a host. */
export const LAB_COMMAND_TIMEOUT_MS = scaleTimeout(20_000)
/** The time allowed for deleting the files of earlier runs from shared storage: tens of thousands, one at a time. */
export const LAB_FILE_CLEANUP_TIMEOUT_MS = scaleTimeout(240_000)
/** The time allowed for building images and starting containers. */
export const DOCKER_COMPOSE_TIMEOUT_MS = scaleTimeout(900_000)
/** The time allowed for one run of a playbook. */
export const PLAYBOOK_TIMEOUT_MS = scaleTimeout(600_000)
/** The time allowed for tcpdump to start listening. */
export const TCPDUMP_START_TIMEOUT_MS = scaleTimeout(15_000)
/** The time allowed for tcpdump to write its last packet. */
export const TCPDUMP_STOP_TIMEOUT_MS = scaleTimeout(5_000)
