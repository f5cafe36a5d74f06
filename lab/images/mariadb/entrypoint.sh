#!/bin/sh
# Starts a database node: initialises an empty data folder, agrees with the peers on which node bootstraps the cluster,
# and runs the server.
#
# `decide` replaces a manual galera_new_cluster. `restore-quorum` handles a server that is running but not serving.
set -eu
data=/var/lib/mysql
run=/run/lab
mkdir -p "$run"
say() { echo "node: $*"; }
phase() { printf '%s\n' "$@" >"$run/phase.new" && mv "$run/phase.new" "$run/phase"; }

server=
leave() {
  trap '' TERM INT
  # Fail the balancers' checks first, which run several times a second, so that new queries go elsewhere before the
  # server stops.
  phase phase=leaving
  sleep "${LEAVE_SECONDS:-1}"
  [ -n "$server" ] && kill -TERM "$server" 2>/dev/null && wait "$server" || true
  exit 0
}
trap leave TERM INT

GALERA_OPTIONS=$(galera-options)
export GALERA_OPTIONS
render "/etc/lab/mariadb/$MARIADB_CONFIG" >/etc/mysql/mariadb.conf.d/99-lab.cnf
chown mysql:mysql "$data" /run/mysqld
phase phase=starting
perl /deploy/cluster/galera-agent &

# The application's database is created last, so a folder without it is empty or only partly initialised.
if [ ! -d "$data/$DB_NAME" ]; then
  say 'preparing an empty data folder'
  find "$data" -mindepth 1 -delete
  mariadb-install-db --user=mysql --skip-test-db --auth-root-authentication-method=socket >/dev/null
  mariadbd --user=mysql --bootstrap --wsrep-on=OFF <<SQL
flush privileges;
create user '$DB_USER'@'%' identified by '$DB_PW';
grant all on $DB_NAME.* to '$DB_USER'@'%';
create user 'sst'@'localhost' identified by 'sst';
grant reload, process, lock tables, binlog monitor, replica monitor on *.* to 'sst'@'localhost';
create database $DB_NAME character set utf8mb4;
SQL
fi

. galera-answers

arguments= start=
if [ "${GALERA:-on}" = on ]; then
  position=$(position)
  uuid=$(value uuid "$position") seqno=$(value seqno "$position") safe=$(value safe "$position")
  # With its start position, a crashed node catches up from the write sets it missed instead of a full copy.
  [ "$seqno" -ge 0 ] && start="--wsrep-start-position=$uuid:$seqno"
  phase phase=lobby "$position"
  say "my position is $uuid:$seqno, safe_to_bootstrap $safe"
  said=
  while :; do
    # An operator who knows that no other node is ahead may set this flag while the node waits.
    grep -q '^safe_to_bootstrap: 1' "$data/grastate.dat" 2>/dev/null && safe=1
    decision=$(decide "$uuid" "$seqno" "$safe")
    [ "$decision" != "$said" ] && say "$decision" && said=$decision
    case $decision in
      join) break ;;
      bootstrap)
        rm -f "$data/gvwstate.dat"
        [ -e "$data/grastate.dat" ] && sed -i 's/^safe_to_bootstrap:.*/safe_to_bootstrap: 1/' "$data/grastate.dat"
        arguments=--wsrep-new-cluster
        break ;;
    esac
    sleep 0.5 & wait $!
  done
fi

# Until the server responds, the agent reports its position and whether it is bootstrapping (forms=yes).
phase phase=running ${position:+"$position"} ${arguments:+forms=yes}
mariadbd --user=mysql $arguments $start &
server=$!
[ "${GALERA:-on}" = on ] && restore-quorum "$server" &
# Restart the watcher if it dies, or the node could stay out of service for ever.
[ "${GALERA:-on}" = on ] && while :; do watch-slow-node || sleep 1; done &
wait "$server"
