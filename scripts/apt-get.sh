#!/bin/sh
# apt-get.sh ARGUMENT…: runs apt-get, waiting up to ten minutes for another apt-get to finish, and prints its output
# only on failure. apt-get's own DPkg::Lock::Timeout does not cover the locks for downloading lists or packages.
set -eu
export LC_ALL=C DEBIAN_FRONTEND=noninteractive

waited=0
until said=$(apt-get -qq -o Acquire::Retries=3 "$@" 2>&1); do
  case $said in
    *'Could not get lock'*) [ $waited -lt 600 ] || { echo "$said" >&2; exit 1; } ;;
    *) echo "$said" >&2; exit 1 ;;
  esac
  [ $waited -gt 0 ] || echo 'waiting for another apt-get to end' >&2
  waited=$((waited + 1))
  sleep 1
done
