#!/bin/sh
# Starts a Redis server with a writable configuration file in /data.
#   REDIS_HOSTS           the host names of all servers, separated by spaces
#   REDIS_PASSWORD        the group's password
#   REDIS_EXTRA_PASSWORD  optional: a second password that the server accepts during a password change
set -eu
: "${REDIS_HOSTS:?}" "${REDIS_PASSWORD:?}"
scripts=${0%/*}
conf=/data/redis.conf
umask 077

quoted() {
  printf '"%s"' "$(printf %s "$1" | sed 's/["\\]/\\&/g')"
}

# Of the lines that CONFIG REWRITE has stored, only the election state is kept. "replicaof" has an outdated address,
# "user default" would override a new password, and "loadmodule" would load a module twice, which stops the server.
{
  cat "$scripts/redis.conf"
  printf '\nrequirepass %s\n' "$(quoted "$REDIS_PASSWORD")"
  printf 'masterauth %s\n' "$(quoted "$REDIS_PASSWORD")"
  if [ -n "${REDIS_EXTRA_PASSWORD:-}" ]; then
    printf 'user default on %s %s ~* &* +@all\n' "$(quoted ">$REDIS_PASSWORD")" "$(quoted ">$REDIS_EXTRA_PASSWORD")"
  fi
  if [ -e "$conf" ]; then
    sed -n '/^ignore-warnings .*jedis-failover:/p' "$conf"
  fi
} >"$conf.new"
sync "$conf.new"
mv "$conf.new" "$conf"

host=$(uname -n)
if [ "${host%%.*}" = "${REDIS_HOSTS%%[. ]*}" ]; then
  sh "$scripts/first-master.sh" &
fi

# The image's entry point adds the modules that come with Redis 8.
exec docker-entrypoint.sh redis-server "$conf"
