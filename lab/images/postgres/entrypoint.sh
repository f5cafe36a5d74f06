#!/bin/sh
# Starts a PostgreSQL host, and decides at every start whether it is the primary or a standby:
#  - A standby starts as a standby. Its primary_conninfo lists all hosts, so it finds the primary by itself. If it is
#    ahead of the point at which the new primary was promoted, it rewinds first.
#  - A former primary starts as primary only if another host responds, none is primary, and none has a later timeline.
#    If another was promoted meanwhile, it rewinds and becomes that host's standby. If no host has copied its database
#    yet, it skips the check: no other can have been promoted, and the empty hosts are waiting for it.
#  - If these rules make all hosts wait, no server is running to query. The former primary with the latest timeline
#    starts.
#  - An empty host copies the primary. The first of PG_NODES creates a new database if no other host has one.
set -eu
data=/var/lib/postgresql/data
me=$PG_ADDRESS
# This marker file exists until another host has copied the database.
uncopied=/var/lib/postgresql/uncopied
# This one exists during a rewind. An interrupted rewind leaves a database that only a new copy repairs.
rewinding=/var/lib/postgresql/rewinding
first=${PG_NODES%% *}
say() { echo "host: $*"; }
# TCP keepalives detect a half-open connection, which would otherwise hang for ever.
alive='keepalives_idle=3 keepalives_interval=1 keepalives_count=3'
as_postgres() { setpriv --reuid postgres --regid postgres --init-groups "$@"; }
# The socket folder is normally created at boot, which a container does not have.
install -d -o postgres -g postgres /run/postgresql /var/lib/postgresql
cd /var/lib/postgresql
export PGCONNECT_TIMEOUT=1

server=
trap 'trap "" TERM INT; [ -n "$server" ] && kill -INT "$server" 2>/dev/null && wait "$server"; exit 0' TERM INT

ask() { psql -U postgres -h "$1" -d postgres -AXtqc "$2" 2>/dev/null; }

# Prints a host's role ("primary" or "standby") and timeline, or nothing if it does not respond. The timeline is the
# latest that it knows of: the control file has only the last checkpoint's, which may lag a promotion by minutes.
look() {
  ask "$1" "select case when pg_is_in_recovery() then 'standby' else 'primary' end || ' ' || greatest(timeline_id,
    (select max(('x' || left(name, 8))::bit(32)::int) from pg_ls_waldir() where name like '%.history')) from pg_control_checkpoint()"
}

# Sets primary, answering and latest (the highest timeline seen) from the other hosts.
look_around() {
  primary= answering=0 latest=0
  for node in $PG_NODES; do
    [ "$node" = "$me" ] && continue
    seen=$(look "$node") || continue
    answering=$((answering + 1))
    [ "${seen#* }" -gt "$latest" ] && latest=${seen#* }
    case $seen in primary*) primary=$node ;; esac
  done
}

# Prints this host's latest timeline, whether or not its server is running.
timeline() {
  checkpoint=$(as_postgres pg_controldata "$data" | sed -n "s/^Latest checkpoint's TimeLineID: *//p")
  heard=$(ls "$data/pg_wal" | sed -n 's/^\([0-9A-F]\{8\}\)\.history$/\1/p' | sort | tail -n 1)
  heard=$(printf '%d' "0x${heard:-0}")
  [ "$heard" -gt "$checkpoint" ] && echo "$heard" || echo "$checkpoint"
}

position() { echo $((0x${1%/*} << 32 | 0x${1#*/})); }

# Prints the location at which the latest known timeline forked from this one, or nothing if it did not.
fork_of() {
  history=$(ls "$data"/pg_wal/*.history 2>/dev/null | sort | tail -n 1)
  [ -z "$history" ] || awk -v timeline="$1" '$1 == timeline { print $2 }' "$history"
}

# Succeeds if this standby is past the point at which the new primary's timeline forked, because it alone received the
# old primary's last record. PostgreSQL would not start it ("requested timeline is not a child of this server's
# history").
diverged() {
  control=$(as_postgres pg_controldata "$data")
  field() { echo "$control" | sed -n "s/^$1: *//p"; }
  # A checkpoint's location is the start of its record, so a checkpoint exactly at the fork is already past it.
  fork=$(fork_of "$(field "Latest checkpoint's TimeLineID")")
  [ -n "$fork" ] && [ "$(position "$(field 'Latest checkpoint location')")" -ge "$(position "$fork")" ] && return
  fork=$(fork_of "$(field "Min recovery ending loc's timeline")")
  [ -n "$fork" ] && [ "$(position "$(field 'Minimum recovery ending location')")" -gt "$(position "$fork")" ]
}

# The same for a running standby. It would request its old timeline for ever, and acknowledge no commit.
diverged_while_running() {
  receiver=$(ask 127.0.0.1 "select received_tli || ' ' || pg_last_wal_replay_lsn() from pg_stat_wal_receiver")
  [ -n "$receiver" ] || return 1
  fork=$(fork_of "${receiver% *}")
  [ -n "$fork" ] && [ "$(position "${receiver#* }")" -gt "$(position "$fork")" ]
}

# A waiting host has no server running, so it announces on this port the timeline on which it was primary, or 0.
waiting_port=5431
announcer=
announce_waiting() { socat -U "TCP-LISTEN:$waiting_port,fork,reuseaddr" "EXEC:echo $1" & announcer=$!; }

all_others_wait_behind() {
  for node in $PG_NODES; do
    [ "$node" = "$me" ] && continue
    theirs=$(socat -u -T 1 "TCP:$node:$waiting_port,connect-timeout=1" - 2>/dev/null) || return 1
    [ -n "$theirs" ] && [ "$theirs" -lt "$(timeline)" ] || return 1
  done
}

rewind() {
  if [ -e "$rewinding" ]; then
    copy_primary || return 1
  else
    say "$primary was promoted meanwhile: rewinding to its history"
    touch "$rewinding"
    as_postgres pg_rewind --target-pgdata "$data" --config-file /etc/postgresql/lab.conf \
      --source-server "host=$primary user=postgres dbname=postgres $alive" || copy_primary || return 1
  fi
  as_postgres touch "$data/standby.signal"
  rm "$rewinding"
}

render /etc/lab/postgres/postgresql.conf >/etc/postgresql/lab.conf
render /etc/lab/postgres/pg_hba.conf >/etc/postgresql/lab_hba.conf

# A database is created or copied in a temporary folder and renamed when complete, so a partial one is never started.
begin_database() {
  say 'nobody has a database: beginning one'
  rm -rf "$data" "$data.new"
  as_postgres initdb -D "$data.new" --encoding UTF8 --locale C.UTF-8 --data-checksums --auth trust -U postgres >/dev/null
  as_postgres pg_ctl -D "$data.new" -w -s -o "-c listen_addresses=''" start
  as_postgres psql -q -U postgres -c "create role replication with replication login" \
    -c "create role $DB_USER login password '$DB_PW'" -c "create database $DB_NAME owner $DB_USER"
  as_postgres pg_ctl -D "$data.new" -w -s stop
  touch "$uncopied"
  mv "$data.new" "$data"
}

copy_primary() {
  say "copying $primary"
  rm -rf "$data.new"
  as_postgres pg_basebackup -d "host=$primary user=replication $alive" -D "$data.new" -c fast -X stream || return 1
  as_postgres touch "$data.new/standby.signal"
  # From now on this host can be promoted, so remove the primary's marker file.
  ask "$primary" "copy (select 1) to program 'rm -f $uncopied'" || return 1
  rm -rf "$data"
  mv "$data.new" "$data"
}

if [ -e "$rewinding" ] || { [ -e "$data/standby.signal" ] && diverged; }; then
  announce_waiting 0
  until look_around && [ -n "$primary" ] && rewind; do sleep 1 & wait $!; done
elif [ ! -s "$data/PG_VERSION" ]; then
  tries=0
  while :; do
    look_around
    if [ -n "$primary" ]; then copy_primary && break; fi
    tries=$((tries + 1))
    # No response in five attempts: the other hosts are empty too, and are waiting for the first.
    if [ "$me" = "$first" ] && [ $answering = 0 ] && [ $tries -ge 5 ]; then begin_database; break; fi
    sleep 1 & wait $!
  done
elif [ ! -e "$data/standby.signal" ] && [ ! -e "$uncopied" ]; then
  said=
  announce_waiting "$(timeline)"
  while :; do
    look_around
    if [ -n "$primary" ]; then
      rewind || { sleep 1; continue; }
      break
    fi
    if [ $answering -gt 0 ] && [ "$latest" -le "$(timeline)" ]; then say 'nobody was promoted: primary as before'; break; fi
    if all_others_wait_behind; then say 'all hosts wait, and this one was promoted last: primary as before'; break; fi
    now="waiting: $answering of the others answer, latest timeline $latest, mine $(timeline)"
    [ "$now" != "$said" ] && say "$now" && said=$now
    sleep 1 & wait $!
  done
fi
[ -z "$announcer" ] || kill "$announcer"

# Remove the host order that `failover` set. It applied to an earlier failover, or was copied from another host.
sed -i '/^primary_conninfo/d' "$data/postgresql.auto.conf"
# Do not use as_postgres: $! would be a subshell that ignores INT, so the server would never get the signal.
setpriv --reuid postgres --regid postgres --init-groups postgres -D "$data" -c config_file=/etc/postgresql/lab.conf &
server=$!
# Re-executes instead of exiting: after a container restart, new connections to the primary were reset and the copy hung.
start_again() {
  say "$1: ending"
  kill -INT "$server"
  wait "$server" || true
  exec "$0"
}

# A primary that finds another with a later timeline was partitioned during a promotion. It stops, rewinds and restarts as a
# standby, and so does a standby that has diverged.
while kill -0 "$server" 2>/dev/null; do
  sleep 4 & wait $!
  case $(look 127.0.0.1) in
    primary*)
      look_around
      if [ -n "$primary" ] && [ "$latest" -gt "$(timeline)" ]; then start_again "$primary is primary with timeline $latest"; fi
      ;;
    standby*) if diverged_while_running; then start_again 'this standby is ahead of the promoted one'; fi ;;
  esac
done
wait "$server"
