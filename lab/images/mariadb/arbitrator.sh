#!/bin/sh
# Runs the arbitrator, which votes and stores nothing, only while a data node is serving. Left alone, it would hold a
# Primary component that serves no queries and blocks a new bootstrap.
set -eu
mkdir -p /run/lab
phase() { echo "phase=$1" >/run/lab/phase.new && mv /run/lab/phase.new /run/lab/phase; }
say() { echo "arbitrator: $*"; }
phase waiting
AGENT=arbitrator perl /deploy/cluster/galera-agent &

garbd=
stop_garbd() {
  [ -n "$garbd" ] && kill -TERM "$garbd" 2>/dev/null && wait "$garbd" || true
  garbd=
  phase waiting
}
trap 'stop_garbd; exit 0' TERM INT

. galera-answers
# Succeeds if a data node is serving. A Primary node without data does not count: with only the arbitrator it would stay
# that way for ever, and keep out a node that has more.
serving_seen() {
  for node in $GALERA_NODES; do
    answer=$(ask "$node" 2>/dev/null) && serves "$answer" && return 0
  done
  return 1
}

# garbd knows only the options of group communication.
options=$(galera-options | tr ';' '\n' | grep -E '^(evs|gmcast)\.' | paste -s -d ';')
address=gcomm://$(echo "$GALERA_NODES" | tr ' ' ',')
misses=0
while :; do
  if serving_seen; then
    misses=0
    if [ -n "$garbd" ] && ! kill -0 "$garbd" 2>/dev/null; then say 'garbd ended'; garbd=; phase waiting; fi
    if [ -z "$garbd" ]; then
      say 'a data node serves: joining'
      garbd --group "$GALERA_CLUSTER" --address "$address" --name "$HOSTNAME" --options "$options" &
      garbd=$!
      phase running
    fi
  else
    misses=$((misses + 1))
    # Six seconds is longer than a membership change takes (evs.inactive_timeout plus install_timeout).
    if [ -n "$garbd" ] && [ $misses -ge 6 ]; then say 'no data node serves: leaving'; stop_garbd; fi
  fi
  sleep 1 & wait $!
done
