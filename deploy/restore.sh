#!/bin/sh
# restore.sh FILE: replaces the site's data with a file of backup.sh, and starts the site. The replaced data stays in
# the volume. A damaged file changes nothing.
set -eu
[ $# -eq 1 ] || { echo "usage: $0 FILE.tar.gz" >&2; exit 2; }
[ -f "$1" ] && [ -r "$1" ] || { echo "$1 is not a readable file" >&2; exit 1; }
exec 3<"$1" </dev/null
cd "$(dirname "$0")"

run_in_volume() { docker compose run --rm --no-deps -T --workdir /data carrinho sh -ec "$1"; }

run_in_volume '
  if [ -n "${DB_HOST:-}${DB_HOST_FILE:-}" ]; then
    echo "this script is for the embedded database, and DB_HOST names a server; nothing was changed" >&2
    exit 1
  fi
  rm -rf restoring
  mkdir restoring
  if tar -xzf - -C restoring && [ -s restoring/carrinho.db ] && DATA_DIR=restoring carrinho migrate --after-restore; then exit; fi
  rm -r restoring
  echo "this file cannot be restored; nothing was changed" >&2
  exit 1
' <&3

docker compose stop carrinho
run_in_volume '
  replaced=replaced-$(date +%Y%m%d-%H%M%S)
  mkdir $replaced
  for name in carrinho.db* files session-secret; do
    if [ -e $name ]; then mv $name $replaced; fi
  done
  mv restoring/* .
  rm -r restoring
  rmdir $replaced 2>/dev/null || echo "the replaced data is in /data/$replaced"
'
docker compose up -d --wait
echo "restored $1"
