#!/bin/sh
# Starts glusterd, which runs the bricks. Its peer and volume state is stored beside the bricks, so that a recreated
# container keeps its identity. One server (FORMS=yes) creates the pool and the volumes, once.
set -eu

if [ ! -d /data/glusterd ]; then
  cp -a /var/lib/glusterd /data/glusterd.new
  mv /data/glusterd.new /data/glusterd
fi
rm -rf /var/lib/glusterd
ln -s /data/glusterd /var/lib/glusterd
mkdir -p /data/bricks
# Remove stale files of a killed container.
rm -rf /run/gluster && mkdir -p /run/gluster

# Detach in a subshell, because glusterd does not reap children that it did not start.
[ "${FORMS:-}" != yes ] || (form-volumes &)
(keep-bricks &)
# The bricks write their own log files; glusterd's log is the container's log.
exec glusterd --no-daemon --log-file=/dev/stderr --log-level=WARNING
