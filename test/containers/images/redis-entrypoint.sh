#!/bin/bash
# Like the official image: runs Redis without root, gives it a configuration file only if nothing else is in that
# folder, and adds a module to a server's command line.
set -euo pipefail
if [ -f "${2:-}" ] && [ "$(ls -A "$(dirname "$2")")" = "$(basename "$2")" ]; then chown redis "$2"; fi
[[ " $* " == *' --sentinel '* ]] || set -- "$@" --loadmodule /usr/local/lib/module.so
exec gosu redis "$@"
