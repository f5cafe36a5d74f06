#!/bin/sh
# Boots systemd, which needs a writable cgroup v2 hierarchy, even if this machine uses v1. The container has its own cgroup namespace.
set -eu
[ ! -s /etc/lab-ca.pem ] || echo cafile=/etc/lab-ca.pem >/root/.npmrc
umount --recursive /sys/fs/cgroup
mount -t cgroup2 cgroup2 /sys/fs/cgroup
# Outside a container systemd does this itself, so that a running service sees later mounts.
mount --make-rshared /
exec /sbin/init
