#!/bin/sh
# Installs packages with apt-get, as root. An argument can name alternatives: 'one | other'.
# Debian would start and enable their services, some of them on every interface. Planbase starts its own, so this
# leaves off each service that the installation adds, and doesn't change any other.
set -eu
export DEBIAN_FRONTEND=noninteractive PATH="$PATH:/usr/sbin:/sbin"
policy=/usr/sbin/policy-rc.d

list_enabled() {
  find /etc/systemd/system/*.wants /etc/rc2.d/S* -type l 2>/dev/null || true
}

disable_added() {
  for link in $(list_enabled | grep --invert-match --fixed-strings --line-regexp "$enabled"); do
    case $link in
      /etc/rc2.d/*) update-rc.d "${link#/etc/rc2.d/S??}" disable ;;
      # The machine's own policy may have let it start.
      *) systemctl disable --now "${link##*/}" 2>/dev/null || rm --force "$link" ;;
    esac
  done
}

# Another run would remove the policy while this one needs it.
exec 9> /run/planbase-apt-install.lock
flock 9

enabled=$(list_enabled)
trap 'exit 130' HUP INT TERM
if [ -e $policy ]; then
  trap disable_added EXIT
else
  trap 'rm $policy; disable_added' EXIT
  # invoke-rc.d(8): 101 forbids the action.
  printf '#!/bin/sh\nexit 101\n' > $policy
  chmod 755 $policy
fi

# A source that fails may be one that these packages don't come from.
apt-get --quiet update || true
apt-get --quiet --yes --no-install-recommends --no-remove --option DPkg::Lock::Timeout=600 satisfy "$@" 9>&-
