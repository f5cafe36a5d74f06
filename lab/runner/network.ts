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
  host01: 211,
  host02: 212,
  host03: 213,
  operator: 11,
  client: 10,
  door: 5
} as const

export type LabHostName = keyof typeof LAST_IP_OCTET_BY_HOST

/** The hosts on which the playbook runs. Each has a balancer, a web server, a database node and a brick. */
export const PLAYBOOK_HOSTS = ['host01', 'host02', 'host03'] as const

export const WEB_VIRTUAL_IP_OCTET = 200
export const DATABASE_VIRTUAL_IP_OCTET = 250

export const isLabHostName = (name: string): name is LabHostName => Object.hasOwn(LAST_IP_OCTET_BY_HOST, name)

/** No host has this address, so packets that are sent to it are lost without an error. */
export const UNUSED_MAC_ADDRESS = '02:00:00:00:00:01'
