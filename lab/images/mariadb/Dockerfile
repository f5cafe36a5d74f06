# MariaDB with Galera, and the arbitrator (the same packages, another entrypoint). The build context is lab/images.
FROM debian:trixie-slim
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      mariadb-server mariadb-backup galera-4 galera-arbitrator-4 socat rsync iproute2 procps libdbi-perl libdbd-mariadb-perl \
 && rm -rf /var/lib/apt/lists/* /var/lib/mysql/* \
 && mkdir -p /run/mysqld && chown mysql:mysql /run/mysqld
COPY common/render common/ask common/slow-relay /usr/local/bin/
COPY mariadb/position mariadb/galera-options mariadb/galera-answers mariadb/decide mariadb/restore-quorum /usr/local/bin/
COPY mariadb/watch-slow-node mariadb/SlowNodeRules.pm mariadb/SpeedTest.pm mariadb/throttle-disk /usr/local/bin/
COPY mariadb/entrypoint.sh /usr/local/bin/entrypoint
COPY mariadb/arbitrator.sh /usr/local/bin/arbitrator
ENV RUNTIME_DIRECTORY=/run/lab
ENTRYPOINT ["entrypoint"]
