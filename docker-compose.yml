# The lab: the report's machines as containers. `docker compose up` starts the final architecture (scenario 04), and
# `docker compose --env-file lab/scenarios/NN.env up` another scenario. Each host is a profile. A scenario's file lists
# its hosts in COMPOSE_PROFILES, and the settings in which it differs. See lab/README.md.
#
# Hosts of one kind share an image. Only one service builds it, and that service is in every scenario that uses the
# image. Compose labels an image with its service, so each further `build` would create another image and leave the
# previous one untagged.
name: ${LAB_NAME:-carrinho}

x-host: &host
  restart: unless-stopped
  # Reaps orphaned processes of the entrypoint scripts.
  init: true
  stop_grace_period: 20s

x-health: &health
  interval: 10s
  timeout: 4s
  retries: 3
  start_period: 60s

x-balancer: &balancer
  <<: *host
  image: carrinho-balancer
  pull_policy: never
  # SYS_NICE lets Keepalived raise its priority, so that its adverts are on time.
  cap_add: [NET_ADMIN, NET_RAW, SYS_NICE]
  # Lets HAProxy bind the virtual IP before this host holds it.
  sysctls: [net.ipv4.ip_nonlocal_bind=1]
  volumes: [./lab/config:/etc/lab:ro, ./deploy/cluster:/deploy/cluster:ro]
  healthcheck:
    <<: *health
    test: service haproxy status && { [ -z "$$KEEPALIVED_CONFIG" ] || pgrep -x keepalived; }

x-web-balancer: &web-balancer
  LAB_NET: &net ${LAB_NET:-172.30.1}
  HAPROXY_CONFIG: ${WEB_HAPROXY_CONFIG:-web.cfg}
  KEEPALIVED_CONFIG: ${WEB_KEEPALIVED_CONFIG-lab.conf}
  WATCH: ${WATCH:-process}
  ROUTER_ID: 11
  VIRTUAL_IP: ${LAB_NET:-172.30.1}.200
  # The balancer's certificate also covers this IP address.
  LAB_ADDRESS: ${LAB_ADDRESS:-127.0.0.1}
  # The address that the report's configuration binds: the host's own in experiment 1, the virtual IP from experiment 2
  # on.
  BIND: ${LAB_NET:-172.30.1}.${SITE_OCTET:-200}
  BALANCE: ${BALANCE:-roundrobin}
  WEIGHT1: ${WEIGHT1:-1}
  WEIGHT2: ${WEIGHT2:-1}
  WEIGHT3: ${WEIGHT3:-1}

x-db-balancer: &db-balancer
  LAB_NET: *net
  HAPROXY_CONFIG: ${DB_HAPROXY_CONFIG:-db.cfg}
  KEEPALIVED_CONFIG: ${DB_KEEPALIVED_CONFIG-lab.conf}
  WATCH: ${WATCH:-process}
  # The report gives both pairs the id 11. Set DB_ROUTER_ID=11 to see what each then logs about the other's adverts.
  ROUTER_ID: ${DB_ROUTER_ID:-12}
  VIRTUAL_IP: ${LAB_NET:-172.30.1}.250

x-web: &web
  <<: *host
  image: ${WEB_IMAGE:-carrinho-web}
  pull_policy: never
  # Scenario 09 and lab/faults/migration-rollout.ts run the command in another release's folder.
  entrypoint: ["${WEB_ENTRYPOINT:-env}"]
  # The image's command, which `entrypoint` resets.
  command: node --max-semi-space-size=8 dist/cli.js serve
  # Needed to mount the shared storage in scenario 09. The defaults grant nothing extra.
  user: ${WEB_USER:-nobody}
  cap_add: ["${WEB_CAPABILITY:-CHOWN}"]
  devices: ["${WEB_DEVICE:-/dev/null}"]
  security_opt: ["${WEB_SECURITY:-no-new-privileges:false}"]
  volumes: [./lab/workload:/lab/workload:ro, ./lab/next:/lab/next:ro, ./lab/images/shared:/usr/local/sbin:ro]
  # Otherwise each container would leave an unused volume behind.
  tmpfs: [/data]
  healthcheck: { <<: *health, test: [CMD, /lab/workload/check-health, "http://127.0.0.1:5000/health/ready"] }

x-app: &app
  # No TLS, because the relay of the fault `slow-database` has to read the statements.
  DB_HOST: ${DB_SCHEME:-mysql}://carrinho:toor@${LAB_NET:-172.30.1}.${DB_OCTET:-250}:${DB_PORT:-3306}/carrinho?ssl-mode=disable
  # The credentials in this file are public. Use them only in the lab.
  DB_POOL: ${DB_POOL:-10}
  DB_CONNECT_MS: ${DB_CONNECT_MS:-1000}
  SESSION_SECRET: ${SESSION_SECRET:-only-good-enough-for-the-lab}
  TRUST_PROXY: ${LAB_NET:-172.30.1}.0/24
  # Browsers apply HSTS to all ports of a host: after https://localhost:8443 they would refuse http://localhost:8080.
  HSTS: "off"
  LOG_LEVEL: ${LOG_LEVEL:-info}
  # Shows the responding server at the bottom of each page, so that a reload demonstrates the balancing.
  SERVER_LINE: "on"
  # The customers of all runs share one IP address.
  SIGNUP_LIMIT: 10000
  LOGIN_LIMIT: 10000
  # The workloads write much faster than a person, and a 429 would count as a failed request.
  WRITE_LIMIT: 1000000
  HISTORY_LIMIT_MB: 0
  # Only the stale-reads scenarios turn this off, to measure its benefit and cost.
  CAUSAL_READS: ${CAUSAL_READS:-on}
  # Scenario 09: the shared storage servers, and the folder for pictures.
  GLUSTER_NODES: &gluster-nodes ${LAB_NET:-172.30.1}.201 ${LAB_NET:-172.30.1}.202 ${LAB_NET:-172.30.1}.203
  NFS_SERVER: ${LAB_NET:-172.30.1}.204
  FILES_DIR: ${FILES_DIR:-}
  NEXT_RELEASE: ${NEXT_RELEASE:-99.0.0}

x-mariadb: &mariadb
  <<: *host
  image: carrinho-mariadb
  pull_policy: never
  # For the fault `mute`, which misroutes the host's packets to its peers.
  cap_add: [NET_ADMIN]
  # The agent's state files must not wait for a slow disk, or outlive the server.
  tmpfs: [/run/lab]
  healthcheck:
    <<: *health
    test: ask 127.0.0.1 | grep -q ^phase=running && ask 127.0.0.1 | grep -q -e ^wsrep_local_state=4 -e ^wsrep_cluster_status=Disconnected

x-galera: &galera
  LAB_NET: *net
  GALERA: ${GALERA:-on}
  GALERA_CLUSTER: mariadb-galera-cluster
  GALERA_NODES: ${LAB_NET:-172.30.1}.182 ${LAB_NET:-172.30.1}.186
  GALERA_ARBITRATOR: ${LAB_NET:-172.30.1}.189
  GALERA_OPTIONS_FILE: ${GALERA_OPTIONS_FILE:-/deploy/cluster/galera.options}
  # A slow node takes itself out of service; meanwhile a commit is on one disk only. See lab/REFERENCE.md.
  SLOW_NODE_REMOVAL: ${SLOW_NODE_REMOVAL:-on}
  MARIADB_CONFIG: ${MARIADB_CONFIG:-galera.cnf}
  DB_NAME: carrinho
  DB_USER: carrinho
  DB_PW: toor

x-postgres: &postgres
  <<: *host
  image: carrinho-postgres
  pull_policy: never
  # For the faults `slow-database`, which redirects new connections to a relay, and `mute`.
  cap_add: [NET_ADMIN]
  healthcheck: { <<: *health, test: pg-ready }

x-pgpool: &pgpool
  <<: *host
  image: carrinho-pgpool
  pull_policy: never
  # For moving the virtual IP; SYS_NICE as for the balancers.
  cap_add: [NET_ADMIN, NET_RAW, SYS_NICE]
  volumes: [./lab/config:/etc/lab:ro, ./deploy/cluster:/deploy/cluster:ro]
  healthcheck: { <<: *health, test: pgpool-ready }

x-pg-nodes: &pg-nodes
  LAB_NET: *net
  PG_NODES: ${LAB_NET:-172.30.1}.190 ${LAB_NET:-172.30.1}.191 ${LAB_NET:-172.30.1}.192
  DB_NAME: carrinho
  DB_USER: carrinho
  DB_PW: toor

x-pgpool-nodes: &pgpool-nodes
  <<: *pg-nodes
  # If empty, pgpool's watchdog moves the virtual IP, as in the document.
  KEEPALIVED_CONFIG: ${POOL_KEEPALIVED_CONFIG-lab.conf}
  ROUTER_ID: 13
  VIRTUAL_IP: ${LAB_NET:-172.30.1}.250

x-gluster: &gluster
  <<: *host
  image: carrinho-gluster
  pull_policy: never
  # A brick stores metadata in extended attributes that only SYS_ADMIN may write.
  cap_add: [SYS_ADMIN]
  # Bricks listen on ports from 49152 up, so keep outgoing connections out of that range.
  sysctls: [net.ipv4.ip_local_port_range=32768 49151]
  healthcheck: { <<: *health, test: gluster-ready }

x-apache: &apache
  <<: *host
  image: carrinho-apache
  pull_policy: never
  cap_add: [NET_ADMIN, NET_RAW]
  volumes: [./lab/config:/etc/lab:ro]
  healthcheck: { <<: *health, test: service apache2 status && pgrep -x keepalived }

x-apache-balancer: &apache-balancer
  LAB_NET: *net
  APACHE_CONFIG: balancer.conf
  KEEPALIVED_CONFIG: apache.conf
  VIRTUAL_IP: ${LAB_NET:-172.30.1}.200
  STICKY: ${STICKY-stickysession=carrinho_session}

x-debian-host: &debian-host
  image: carrinho-debian-host
  pull_policy: never
  # For systemd, the virtual IP, the firewall, and GlusterFS with its mount.
  cap_add: [SYS_ADMIN, NET_ADMIN, NET_RAW, SYS_NICE]
  cgroup: private
  devices: [/dev/fuse]
  security_opt: ["apparmor:unconfined"]
  tmpfs: [/run, /run/lock]
  stop_grace_period: 60s
  volumes: [./lab/workload:/lab/workload:ro, operator-keys:/root/.ssh:ro, "${LAB_CA_FILE:-./lab/images/no-ca.pem}:/etc/lab-ca.pem:ro"]

services:
  web01:
    <<: *web
    profiles: [web01]
    hostname: web01
    environment: { <<: *app, SERVER_ROUTE: r0 }
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.180" } }

  web02:
    <<: *web
    profiles: [web02]
    hostname: web02
    environment: { <<: *app, SERVER_ROUTE: r1 }
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.181" } }

  web03:
    <<: *web
    profiles: [web03]
    hostname: web03
    environment: { <<: *app, SERVER_ROUTE: r2 }
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.188" } }

  # Migrates the schema, once per start. The web servers are not ready until it has finished.
  migrate:
    <<: *web
    image: carrinho-web
    build: { context: ., secrets: [npm_ca] }
    profiles: [migrate]
    hostname: migrate
    restart: "no"
    healthcheck: { disable: true }
    environment: *app
    entrypoint: [sh, -c]
    command:
      - for try in $$(seq 90); do node dist/cli.js migrate && exit 0; sleep 2; done; exit 1
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.12" } }

  # The next release, for rollouts beside this one. Its commands are run with `compose run`.
  next:
    <<: *web
    profiles: [next]
    hostname: next
    restart: "no"
    healthcheck: { disable: true }
    environment: *app
    entrypoint: [/lab/next/entrypoint.sh]
    command: [node, dist/cli.js, migrate]
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.13" } }

  # Scenario 09: writes the release to the web servers' shared storage, once per start.
  deploy:
    <<: *web
    image: carrinho-web-shared
    build: { context: ., secrets: [npm_ca], args: { EXTRA_PACKAGES: glusterfs-client libnfs-utils nfs-common procps } }
    profiles: [deploy]
    hostname: deploy
    restart: "no"
    healthcheck: { disable: true }
    environment: *app
    entrypoint: [deploy]
    command: []
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.14" } }

  haproxy01:
    <<: *balancer
    profiles: [haproxy01]
    hostname: haproxy01
    environment: { <<: *web-balancer, OWN_IP: "${LAB_NET:-172.30.1}.183", STATE: MASTER, PRIORITY: 101, CHECK_INTERVAL: 1 }
    volumes: [./lab/config:/etc/lab:ro, ./deploy/cluster:/deploy/cluster:ro, authority:/var/lib/lab]
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.183" } }

  haproxy02:
    <<: *balancer
    profiles: [haproxy02]
    hostname: haproxy02
    environment: { <<: *web-balancer, OWN_IP: "${LAB_NET:-172.30.1}.184", STATE: BACKUP, PRIORITY: 100, CHECK_INTERVAL: 1 }
    volumes: [./lab/config:/etc/lab:ro, ./deploy/cluster:/deploy/cluster:ro, authority:/var/lib/lab]
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.184" } }

  haproxy03:
    <<: *balancer
    profiles: [haproxy03]
    hostname: haproxy03
    environment: { <<: *db-balancer, STATE: MASTER, PRIORITY: 101, CHECK_INTERVAL: 1 }
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.185" } }

  haproxy04:
    <<: *balancer
    profiles: [haproxy04]
    hostname: haproxy04
    environment: { <<: *db-balancer, STATE: BACKUP, PRIORITY: 100, CHECK_INTERVAL: 2 }
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.187" } }

  mariadb01:
    <<: *mariadb
    build: { context: lab/images, dockerfile: mariadb/Dockerfile }
    profiles: [mariadb01]
    hostname: mariadb01
    environment: { <<: *galera, GALERA_ADDRESS: "${LAB_NET:-172.30.1}.182" }
    volumes: [./lab/config:/etc/lab:ro, ./deploy/cluster:/deploy/cluster:ro, mariadb01:/var/lib/mysql]
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.182" } }

  mariadb02:
    <<: *mariadb
    profiles: [mariadb02]
    hostname: mariadb02
    environment: { <<: *galera, GALERA_ADDRESS: "${LAB_NET:-172.30.1}.186" }
    volumes: [./lab/config:/etc/lab:ro, ./deploy/cluster:/deploy/cluster:ro, mariadb02:/var/lib/mysql]
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.186" } }

  # The third vote in a cluster of two data nodes, so that a crash of either leaves a majority.
  arbitrator:
    <<: *mariadb
    profiles: [arbitrator]
    hostname: arbitrator
    entrypoint: [arbitrator]
    environment: *galera
    volumes: [./lab/config:/etc/lab:ro, ./deploy/cluster:/deploy/cluster:ro]
    healthcheck: { <<: *health, test: ask 127.0.0.1 | grep -q ^phase=running }
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.189" } }

  pg01:
    <<: *postgres
    build: { context: lab/images, dockerfile: postgres/Dockerfile }
    profiles: [pg01]
    hostname: pg01
    environment: { <<: *pg-nodes, PG_ADDRESS: "${LAB_NET:-172.30.1}.190" }
    volumes: [./lab/config:/etc/lab:ro, pg01:/var/lib/postgresql]
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.190" } }

  pg02:
    <<: *postgres
    profiles: [pg02]
    hostname: pg02
    environment: { <<: *pg-nodes, PG_ADDRESS: "${LAB_NET:-172.30.1}.191" }
    volumes: [./lab/config:/etc/lab:ro, pg02:/var/lib/postgresql]
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.191" } }

  pg03:
    <<: *postgres
    profiles: [pg03]
    hostname: pg03
    environment: { <<: *pg-nodes, PG_ADDRESS: "${LAB_NET:-172.30.1}.192" }
    volumes: [./lab/config:/etc/lab:ro, pg03:/var/lib/postgresql]
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.192" } }

  pgpool01:
    <<: *pgpool
    build: { context: lab/images, dockerfile: pgpool/Dockerfile }
    profiles: [pgpool01]
    hostname: pgpool01
    environment: { <<: *pgpool-nodes, PGPOOL_ID: 0, PRIORITY: 102 }
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.193" } }

  pgpool02:
    <<: *pgpool
    profiles: [pgpool02]
    hostname: pgpool02
    environment: { <<: *pgpool-nodes, PGPOOL_ID: 1, PRIORITY: 101 }
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.194" } }

  pgpool03:
    <<: *pgpool
    profiles: [pgpool03]
    hostname: pgpool03
    environment: { <<: *pgpool-nodes, PGPOOL_ID: 2, PRIORITY: 100 }
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.195" } }

  apache01:
    <<: *apache
    build: { context: lab/images, dockerfile: apache/Dockerfile }
    profiles: [apache01]
    hostname: apache01
    environment: { <<: *apache-balancer, STATE: MASTER, PRIORITY: 51 }
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.196" } }

  apache02:
    <<: *apache
    profiles: [apache02]
    hostname: apache02
    environment: { <<: *apache-balancer, STATE: BACKUP, PRIORITY: 50 }
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.197" } }

  gluster01:
    <<: *gluster
    build: { context: lab/images, dockerfile: gluster/Dockerfile }
    profiles: [gluster01]
    hostname: gluster01
    environment: { GLUSTER_NODES: *gluster-nodes, FORMS: "yes" }
    volumes: [./deploy/cluster:/deploy/cluster:ro, gluster01:/data]
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.201" } }

  gluster02:
    <<: *gluster
    profiles: [gluster02]
    hostname: gluster02
    environment: { GLUSTER_NODES: *gluster-nodes }
    volumes: [gluster02:/data]
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.202" } }

  gluster03:
    <<: *gluster
    profiles: [gluster03]
    hostname: gluster03
    environment: { GLUSTER_NODES: *gluster-nodes }
    volumes: [gluster03:/data]
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.203" } }

  # The shared storage of the three Apache servers lab. One server, and so a single point of failure.
  nfs01:
    <<: *host
    profiles: [nfs01]
    hostname: nfs01
    image: carrinho-nfs
    build: { context: lab/images, dockerfile: nfs/Dockerfile }
    pull_policy: never
    # Needed to open files by handle, as a kernel NFS server does.
    cap_add: [SYS_ADMIN, DAC_READ_SEARCH]
    volumes: [./lab/config:/etc/lab:ro, nfs01:/export]
    healthcheck: { <<: *health, test: nfs-ready }
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.204" } }

  host01:
    <<: *debian-host
    build:
      context: lab/images
      dockerfile: debian-host/Dockerfile
      args: { PREINSTALLED: "${PREINSTALLED-glusterfs-server mariadb-server mariadb-backup npm}" }
    profiles: [host01]
    hostname: host01
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.211" } }

  host02:
    <<: *debian-host
    profiles: [host02]
    hostname: host02
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.212" } }

  host03:
    <<: *debian-host
    profiles: [host03]
    hostname: host03
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.213" } }

  # The computer from which the playbook is run.
  operator:
    <<: *host
    profiles: [operator]
    hostname: operator
    image: carrinho-operator
    build: { context: lab/images, dockerfile: operator/Dockerfile }
    pull_policy: never
    volumes: [./lab/next:/lab/next:ro, operator-keys:/root/.ssh]
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.11" } }

  # A shopper's machine: enters the sample data through the site's forms, runs the workload, and captures packets.
  client:
    <<: *host
    profiles: [client]
    hostname: client
    image: carrinho-client
    build: { context: ., secrets: [npm_ca], args: { EXTRA_PACKAGES: tcpdump iproute2 iputils-ping } }
    user: root
    tmpfs: [/data]
    cap_add: [NET_ADMIN, NET_RAW]
    environment:
      SITE: http://${LAB_NET:-172.30.1}.${SITE_OCTET:-200}
    volumes: [./lab:/lab:ro]
    command: [sh, -c, node /lab/workload/sample.ts; exec sleep infinity]
    stop_grace_period: 1s
    # Healthy while the site responds.
    healthcheck: { <<: *health, test: /lab/workload/check-health $$SITE/health/live }
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.10" } }

  # http://localhost:8080, https://localhost:8443 and http://localhost:9999/stats (user haproxy, password haproxy)
  door:
    <<: *host
    profiles: [door]
    hostname: door
    image: carrinho-balancer
    build: { context: lab/images, dockerfile: balancer/Dockerfile }
    environment:
      HAPROXY_CONFIG: door.cfg
      SITE_IP: ${LAB_NET:-172.30.1}.${SITE_OCTET:-200}
      WELCOME: "the site: http://${LAB_ADDRESS:-localhost}:${LAB_PORT:-8080} · HAProxy's statistics: http://localhost:${LAB_STATS_PORT:-9999}/stats (user haproxy, password haproxy)"
    volumes: [./lab/config:/etc/lab:ro]
    ports:
      # Set LAB_ADDRESS to this computer's IP address on the local network, so that phones there can reach the site.
      - "${LAB_ADDRESS:-127.0.0.1}:${LAB_PORT:-8080}:8080"
      - "${LAB_ADDRESS:-127.0.0.1}:${LAB_HTTPS_PORT:-8443}:8443"
      - "127.0.0.1:${LAB_STATS_PORT:-9999}:9999"
    healthcheck: { <<: *health, test: service haproxy status }
    networks: { lab: { ipv4_address: "${LAB_NET:-172.30.1}.5" } }

networks:
  lab:
    driver: bridge
    ipam: { config: [{ subnet: "${LAB_NET:-172.30.1}.0/24" }] }

# Each scenario has its own data, because a standalone server's data must not join a cluster.
volumes:
  # All scenarios share the CA, because phones have to trust it.
  authority: { name: "${LAB_NAME:-carrinho}-authority" }
  mariadb01: { name: "${LAB_NAME:-carrinho}-${SCENARIO:-04}-mariadb01" }
  mariadb02: { name: "${LAB_NAME:-carrinho}-${SCENARIO:-04}-mariadb02" }
  pg01: { name: "${LAB_NAME:-carrinho}-${SCENARIO:-04}-pg01" }
  pg02: { name: "${LAB_NAME:-carrinho}-${SCENARIO:-04}-pg02" }
  pg03: { name: "${LAB_NAME:-carrinho}-${SCENARIO:-04}-pg03" }
  gluster01: { name: "${LAB_NAME:-carrinho}-${SCENARIO:-04}-gluster01" }
  gluster02: { name: "${LAB_NAME:-carrinho}-${SCENARIO:-04}-gluster02" }
  gluster03: { name: "${LAB_NAME:-carrinho}-${SCENARIO:-04}-gluster03" }
  nfs01: { name: "${LAB_NAME:-carrinho}-${SCENARIO:-04}-nfs01" }
  operator-keys: { name: "${LAB_NAME:-carrinho}-operator-keys" }

secrets:
  # Behind a proxy with its own CA, set LAB_CA_FILE to its certificate. The default is an empty file.
  npm_ca: { file: "${LAB_CA_FILE:-./lab/images/no-ca.pem}" }
