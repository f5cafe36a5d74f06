#!/bin/sh
# base-image.sh: ensures that the image debian:trixie-slim exists. Pulls it if a container registry is reachable.
# Otherwise builds a substitute of the same name with debootstrap, so that the same Dockerfiles work in both cases.
set -eu

image=debian:trixie-slim
say() { echo "base image: $*"; }

if docker image inspect "$image" >/dev/null 2>&1; then
  say "$image is there"
  exit 0
fi
if timeout 30 docker pull -q "$image" >/dev/null 2>&1; then
  say "$image pulled"
  exit 0
fi

say "no container registry: building $image from Debian's packages"
command -v debootstrap >/dev/null || {
  apt_get=$(dirname "$0")/../../scripts/apt-get.sh
  "$apt_get" update
  "$apt_get" install -y --no-install-recommends debootstrap
}
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Label: Debian' | head -n 1)
dir=$(mktemp -d /var/tmp/carrinho-lab-base.XXXXXX)
trap 'rm -rf "$dir"' EXIT INT TERM
debootstrap --variant=minbase trixie "$dir/root" "$mirror" >"$dir/log" 2>&1 || { tail -n 20 "$dir/log"; exit 1; }
# Like the public slim image, omit package lists, cached packages and documentation.
rm -rf "$dir"/root/var/lib/apt/lists/* "$dir"/root/var/cache/apt/*.bin "$dir"/root/var/cache/apt/archives/*.deb \
  "$dir"/root/usr/share/doc/* "$dir"/root/usr/share/man/* "$dir"/root/usr/share/locale/*
tar -C "$dir/root" -c . | docker import - "$image" >/dev/null
say "$image built"
