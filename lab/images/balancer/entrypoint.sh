#!/bin/sh
# Renders the configuration and starts HAProxy as a service, so that `service haproxy stop` works as in the report. Also
# starts Keepalived if this host has a configuration for it. A crashed HAProxy is restarted, as systemd does with
# Restart=always on the documents' machines; a stopped one stays stopped.
#
# WATCH=report   Keepalived detects HAProxy's exit through its check script.
# WATCH=process  this script detects it within 50 ms and stops Keepalived cleanly. The last advert has priority 0, so
#                the peer takes the virtual IP after only its skew time. This also applies to a crash, because a
#                restart takes longer.
set -eu
etc=/etc/lab

render "$etc/haproxy/$HAPROXY_CONFIG" >/etc/haproxy/haproxy.cfg
if grep -q 'ssl crt' /etc/haproxy/haproxy.cfg; then
  make-certificate /var/lib/lab /etc/haproxy/lab.pem DNS:localhost IP:127.0.0.1 "IP:$VIRTUAL_IP" "IP:$OWN_IP" "IP:$LAB_ADDRESS"
fi
haproxy -c -q -f /etc/haproxy/haproxy.cfg
mkdir -p /run/haproxy
service haproxy start

# Only the service `door` sets WELCOME. It shows a new user the URLs in the output of `docker compose up`.
[ -z "${WELCOME:-}" ] || echo "$WELCOME"

haproxy_runs() { service haproxy status >/dev/null 2>&1; }

# Run in the background and wait, because a trap runs only between commands.
rest() { sleep "$1" & wait $!; }
until_haproxy_ends() { tail -s 0.05 --pid="$(head -n 1 /run/haproxy.pid)" -f /dev/null & wait $!; }

# The init script stops HAProxy and then removes the pid file. After a crash the file exists and no init script is
# running.
was_stopped() { pgrep -f '/init\.d/haproxy (stop|restart)' >/dev/null || [ ! -e /run/haproxy.pid ]; }

# Restarts HAProxy after each crash: after 0.1 s, as systemd does, with exponential backoff if it does not stay up.
RESTART_AFTER=0.1
STAYS_UP=10
keep_haproxy() {
  pause=$RESTART_AFTER
  while :; do
    began=$(date +%s)
    until_haproxy_ends
    # A reload replaced the process.
    ! haproxy_runs || continue
    if was_stopped; then
      echo 'HAProxy was stopped'
      give_up_address
      until haproxy_runs; do rest 0.2; done
    else
      echo 'HAProxy crashed: starting it again'
      give_up_address
      [ $(($(date +%s) - began)) -lt $STAYS_UP ] || pause=$RESTART_AFTER
      until haproxy_runs; do
        rest $pause
        service haproxy start || true
        pause=$(echo "$pause" | awk '{ print $1 < 2 ? $1 * 2 : 4 }')
      done
    fi
    echo 'HAProxy is back'
    rm -f /run/haproxy-gone
  done
}

if [ -z "${KEEPALIVED_CONFIG:-}" ]; then
  # Without Keepalived there is no virtual IP to release.
  give_up_address() { :; }
  trap 'service haproxy stop; exit 0' TERM INT
  keep_haproxy
fi

render "$etc/keepalived/$KEEPALIVED_CONFIG" >/etc/keepalived/keepalived.conf
chmod 644 /etc/keepalived/keepalived.conf
# Keepalived runs only scripts that root owns.
install /deploy/cluster/drop-connections /usr/local/bin/
# Remove stale files of a killed container.
rm -f /run/keepalived.pid /run/vrrp.pid /run/haproxy-gone /run/no-keepalived

# Keeps Keepalived running, unless HAProxy is down or a fault has stopped Keepalived on purpose (no-keepalived).
keep_keepalived() {
  while :; do
    if [ -e /run/haproxy-gone ] || [ -e /run/no-keepalived ]; then sleep 0.1; continue; fi
    keepalived --dont-fork --log-console --log-detail || true
    sleep 0.1
  done
}
resign() {
  touch /run/haproxy-gone
  [ -e /run/keepalived.pid ] && kill -TERM "$(cat /run/keepalived.pid)" 2>/dev/null || true
}
give_up_address() { [ "${WATCH:-process}" = report ] || resign; }

leave() {
  # Release the virtual IP first, so that new connections go to the peer. Then let HAProxy finish its requests.
  resign
  sleep 0.3
  [ -e /run/haproxy.pid ] && kill -USR1 $(cat /run/haproxy.pid) 2>/dev/null && sleep 1
  exit 0
}
trap leave TERM INT

keep_keepalived &
keep_haproxy
