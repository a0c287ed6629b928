#!/usr/bin/env bash
# Makes $1 the root file system of its namespaces, says so, and waits. All mounts and processes end with it:
#   unshare --mount --pid --fork --kill-child boot.sh ROOT
set -euo pipefail
mount --bind "$1" "$1"
cd "$1"
mount -t proc proc proc
mount --rbind /dev dev
mkdir .old
pivot_root . .old
umount -l /.old
echo booted
# Not with exec: this shell collects the processes whose parents have ended.
sleep infinity &
wait
