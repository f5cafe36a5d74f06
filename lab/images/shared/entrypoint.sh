#!/bin/sh
# Starts a web server from shared storage: mounts it, and runs the release that the symlink `current` points to. The
# server keeps that release until it is restarted.
set -eu
mount-storage
until [ -e /srv/web/current/dist/cli.js ]; do sleep 0.5; done
cd /srv/web/current
echo "release $(basename "$(pwd -P)")"
# Mounting needs root; the application runs unprivileged. Its packages are in the image, as Apache and PHP are on the
# documents' servers.
exec setpriv --reuid=nobody --regid=nogroup --clear-groups "$@"
