/** The last octet of each host's IP address, matching the report that the lab reproduces. */
export const LAST_IP_OCTET_BY_HOST = {
  web01: 180,
  web02: 181,
  web03: 188,
  mariadb01: 182,
  mariadb02: 186,
  arbitrator: 189,
  haproxy01: 183,
  haproxy02: 184,
  haproxy03: 185,
  haproxy04: 187,
  pg01: 190,
  pg02: 191,
  pg03: 192,
  pgpool01: 193,
  pgpool02: 194,
  pgpool03: 195,
  apache01: 196,
  apache02: 197,
  gluster01: 201,
  gluster02: 202,
  gluster03: 203,
  nfs01: 204,
  client: 10,
  door: 5
} as const

export type LabHostName = keyof typeof LAST_IP_OCTET_BY_HOST

export const WEB_VIRTUAL_IP_OCTET = 200
export const DATABASE_VIRTUAL_IP_OCTET = 250

export const isLabHostName = (name: string): name is LabHostName => Object.hasOwn(LAST_IP_OCTET_BY_HOST, name)

/** No host has this address, so packets that are sent to it are lost without an error. */
export const UNUSED_MAC_ADDRESS = '02:00:00:00:00:01'
