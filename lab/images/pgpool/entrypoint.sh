#!/bin/sh
set -eu
mkdir -p /run/postgresql /run/pgpool
# Keepalived moves the virtual IP. Without a Keepalived configuration, pgpool does.
DELEGATE_IP=
[ -n "${KEEPALIVED_CONFIG:-}" ] || DELEGATE_IP=$VIRTUAL_IP
export DELEGATE_IP
render /etc/lab/pgpool/pgpool.conf >/etc/pgpool2/pgpool.conf
echo "$PGPOOL_ID" >/etc/pgpool2/pgpool_node_id
# Stale files of a killed pgpool would prevent this one from starting, or make it trust an outdated state.
rm -f /run/pgpool/* /run/postgresql/.s.* /tmp/.s.* /run/keepalived.pid /run/vrrp.pid

# Prints the current primary's node id, as in pgpool.conf. Fails unless exactly one host responds as primary.
primary_number() {
  number=0 found=
  for node in $PG_NODES; do
    if [ "$(PGCONNECT_TIMEOUT=1 timeout 3 psql -U postgres -h "$node" -d postgres -AXtqc 'select pg_is_in_recovery()' 2>/dev/null)" = f ]; then
      [ -z "$found" ] || return 1
      found=$number
    fi
    number=$((number + 1))
  done
  [ -n "$found" ] && echo "$found"
}

# Reattaches a primary that pgpool marked down but did not replace. auto_failback never does, because it handles only
# streaming standbys. This happens after all hosts were down at once, or when a frozen primary resumes just before a
# promotion. The attach applies to the whole watchdog cluster. It waits for the third poll that finds a host down,
# because every extra process slows a failover in progress.
attach_primary() {
  looks=0
  while sleep 5; do
    nodes=$(pcp_node_info -h /run/pgpool -U lab -w -a 2>/dev/null) || continue
    case $nodes in *' down '*) looks=$((looks + 1)) ;; *) looks=0 ;; esac
    [ "$looks" -ge 3 ] || continue
    number=$(primary_number) || continue
    case $(echo "$nodes" | sed -n "$((number + 1))p") in *' down '*) ;; *) continue ;; esac
    echo "host: host $number is primary, and taken for gone: attaching it"
    pcp_attach_node -h /run/pgpool -U lab -w -n "$number" || echo "host: it could not be attached, and is tried again"
  done
}

# Wait for the primary, or pgpool would mark all hosts down.
for try in $(seq 90); do primary_number >/dev/null && break; sleep 1; done

# pgpool's admin interface (PCP) is local only, with a random password.
secret=$(head -c 24 /dev/urandom | base64)
echo "lab:$(printf %s "$secret" | md5sum | cut -d ' ' -f 1)" >/etc/pgpool2/pcp.conf
(umask 077; echo "*:*:lab:$secret" >/root/.pcppass)
attach_primary &
while :; do watch-hosts $PG_NODES || :; sleep 1; done &
# pgpool 4.6.1 listens for its peers' heartbeats only on 127.0.0.1, so it received none and never detected a frozen or
# partitioned peer. Forward them to that address.
while :; do socat -u "UDP-RECV:9694,bind=$(hostname -i)" UDP-SENDTO:127.0.0.1:9694 || :; sleep 1; done &
[ -n "${KEEPALIVED_CONFIG:-}" ] || exec pgpool -n -D -f /etc/pgpool2/pgpool.conf

pgpool -n -D -f /etc/pgpool2/pgpool.conf & pgpool=$!

# Only a pgpool that is serving may hold the virtual IP. When pgpool exits, so does the container, including Keepalived.
render "/etc/lab/keepalived/$KEEPALIVED_CONFIG" >/etc/keepalived/keepalived.conf
chmod 644 /etc/keepalived/keepalived.conf
# Keepalived runs only scripts that root owns.
install /deploy/cluster/drop-connections /usr/local/bin/
keep_keepalived() {
  until pgpool-ready; do sleep 0.5; done
  while :; do keepalived --dont-fork --log-console --log-detail || :; sleep 0.1; done
}
keep_keepalived & keeper=$!

leave() {
  # Release the virtual IP first: new connections go elsewhere, and old ones are reset half a second later. Then stop
  # pgpool with INT, as it would otherwise wait for its last client to disconnect.
  kill "$keeper" 2>/dev/null || :
  [ -e /run/keepalived.pid ] && kill "$(cat /run/keepalived.pid)" 2>/dev/null || :
  sleep 1
  kill -INT "$pgpool" 2>/dev/null || :
  wait "$pgpool" || :
  exit 0
}
trap leave TERM INT
wait "$pgpool"
