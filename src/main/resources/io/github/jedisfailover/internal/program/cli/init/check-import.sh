#!/bin/sh
# Loads a copy of a snapshot in a temporary server with this node's settings, and fails if the node could not serve it.
# install.sh runs this script for --import. The server listens only on a socket in a private directory.
set -eu
server='{{server}}'
data='{{data}}'
snapshot=$1
here=$(dirname -- "$0")

fail() {
  printf 'install.sh: %s\nNothing was changed.\n' "$1" >&2
  exit 1
}

pid='' work=''
clean_up() {
  trap '' HUP INT PIPE TERM
  if [ -n "$pid" ]; then
    kill -KILL "$pid" || :
    wait "$pid" || :
  fi 2>/dev/null
  [ -z "$work" ] || rm -rf -- "$work"
}
trap clean_up EXIT
trap 'exit 1' HUP INT PIPE TERM

# The copy goes to the file system that must have room for the data anyway.
[ -d "$data" ] || data=${data%/*}
# install.sh has not yet given an existing directory, such as a mount point, to the server's user.
setpriv --reuid "$server" --regid "$server" --init-groups test -x "$data" || data=${data%/*}
work=$(mktemp -d "$data/import-check.XXXXXX")
install -m 644 -- "$snapshot" "$work/dump.rdb" || fail "Cannot copy $snapshot to $data."

# The later lines also override the settings of included files.
{
  grep -aEhiv '^\s*(dir|logfile|rename-command|tls-\S+)\s' -- "$here/redis.conf" "$here/node.conf"
  printf '%s\n' "dir $work" 'port 0' 'unixsocket socket' 'unixsocketperm 700' 'aclfile ""' 'requirepass ""' \
    'replicaof no one' 'min-replicas-to-write 0' 'appendonly no' 'save ""' \
    'daemonize no' 'supervised no' 'pidfile ""' 'logfile ""' 'loglevel notice' 'syslog-enabled no' 'oom-score-adj no'
  ! "$server-cli" --help 2>&1 | grep -q -- --tls || echo 'tls-port 0'
} >"$work/check.conf"
chmod 644 "$work/check.conf"
exec 3>"$work/log"
install -d -m 700 -o "$server" -g "$server" "$work"
cd "$work"

# The kernel ends the server if this script is killed, and before any other process if memory runs out.
(
  echo 1000 >/proc/self/oom_score_adj || :
  exec setpriv --reuid "$server" --regid "$server" --init-groups --pdeathsig KILL "$server-server" "$work/check.conf"
) >&3 2>&3 &
pid=$!

ask() {
  env -u REDISCLI_AUTH -u VALKEYCLI_AUTH timeout 60 "$server-cli" -s socket "$@" 2>/dev/null | tr -d '\r'
}

field() {
  printf '%s\n' "$info" | sed -n "s/^$1://p"
}

too_large() {
  fail "The data of $snapshot need at least $(field used_memory_human), but maxmemory is $(field maxmemory_human), so all writes would fail.
Raise maxmemory in the redis.conf of every node."
}

# Loading may take five minutes, and one more second for each megabyte.
deadline=$(($(date +%s) + 300 + $(wc -c <dump.rdb) / 1000000))
while :; do
  if ! kill -0 "$pid" 2>/dev/null; then
    pid=''
    errors=$(sed -n '/Loading RDB/,$s/^[0-9]*:M [^#*]* # //p' log)
    fail "A server with this node's settings cannot load $snapshot:
${errors:-$(tail -n 8 log)}
If the data need a module or more databases, add loadmodule or databases to the redis.conf of every node."
  fi
  info=$(ask INFO)
  used=$(field used_memory) limit=$(field maxmemory)
  [ "$(field loading)" != 0 ] || break
  if [ "$(field maxmemory_policy)" = noeviction ] && [ "$limit" -gt 0 ] && [ $((used / 2)) -gt "$limit" ]; then
    too_large
  fi
  [ "$(date +%s)" -lt "$deadline" ] || fail "A temporary server did not finish loading $snapshot."
  sleep 0.2
done

grep -q 'DB loaded from disk' log || fail 'The node would ignore the snapshot. Remove dbfilename from redis.conf.'
case $(ask SET jedis-failover-import-check 1) in *OOM*) too_large ;; esac
backlog=$(field repl_backlog_size)
if [ "$limit" -gt 0 ] && [ $((used + backlog)) -gt "$limit" ]; then
  echo "install.sh: Warning: The data ($(field used_memory_human)) and the replication backlog exceed maxmemory ($(field maxmemory_human))." \
    'Raise it in the redis.conf of every node, or the master will evict keys or reject writes.' >&2
fi
