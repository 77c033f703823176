#!/bin/sh
# Assigns the roles in a new group, in which no server has data or election state. Every server runs this script once at its start.
# There is no timeout, because a server that does not answer may have the only copy of the data.
set -u
export REDISCLI_AUTH="$REDIS_PASSWORD"

# Sends the commands $2 to the host $1, and waits for at most 5 s. BusyBox's timeout would leave a zombie process in each call.
send() {
  printf '%b\n' "$2" | redis-cli -h "$1" 2>&1 &
  tenths=0
  while sleep 0.1 && kill -0 $! 2>/dev/null; do
    [ $((tenths += 1)) -lt 50 ] || { kill $!; break; }
  done
  wait
}

has() {
  printf '%s\n' "$reply" | grep -Eq "$1"
}

is_in_group() {
  [ -z "${REDIS_REPLICATION_USER:-}" ] || printf '%s\n' "$reply" | grep -Fqx -- "$REDIS_REPLICATION_USER"
}

leave() {
  echo "The group already exists, because $1."
  exit 0
}

# Sets the addresses of all servers and of the master. Sets "obstacle" if the script must wait.
survey() {
  addresses='' master='' obstacle='' linked='' seen=''
  for host in $REDIS_HOSTS; do
    reply=$(send "$host" 'INFO\nCONFIG GET ignore-warnings\nACL USERS\nCLIENT INFO')
    id=$(printf '%s\n' "$reply" | grep '^run_id:')
    address=$(printf '%s\n' "$reply" | sed -n 's/^id=.* laddr=\[\{0,1\}\([^] ]*\)\]\{0,1\}:6379 .*/\1/p')
    if has 'AUTH failed' || ! has '^loading:0' || ! has '^ignore-warnings' || [ -z "$address" ]; then
      obstacle=${obstacle:-"$host, which is unreachable, is loading or rejects the password"}
    elif ! is_in_group; then # An outdated DNS answer can lead to any server.
      obstacle=${obstacle:-"$host, which lacks the group's replication user"}
    elif has '^db[0-9]+:|^number_of_libraries:[1-9]|jedis-failover:'; then
      leave "$host has data or election state"
    elif [ "${seen#*"$id"}" != "$seen" ]; then
      obstacle=${obstacle:-"$host, which resolves to the same server as another name"}
    elif has '^role:master'; then
      [ -z "$master" ] || leave "$host is a second master"
      master=$address
    elif has '^master_link_status:up|^master_sync_in_progress:1'; then
      linked="$host, which replicates from a server that is not listed"
    fi
    addresses="$addresses $address" seen="$seen $id"
  done
  # A former master that still runs could accept writes.
  [ -n "$master" ] || obstacle=${obstacle:-$linked}
}

replicaof() {
  send "$1" "REPLICAOF $2 $3" | grep -q '^OK'
}

# The scripts of all servers choose the same master, so they can run at the same time.
assign_roles() {
  for address in $addresses; do
    if [ -z "$master" ]; then
      master=$address
      replicaof "$address" NO ONE || return
    elif [ "$address" != "$master" ]; then
      replicaof "$address" "$master" 6379 || return
    fi
  done
}

reported=
until survey && [ -z "$obstacle" ] && assign_roles; do
  obstacle=${obstacle:-"$address, which has not accepted its role"}
  [ "$obstacle" = "$reported" ] || echo "Waiting for $obstacle."
  reported=$obstacle
  sleep 1
done
echo "The group is new, and its master is $master."
