#!/bin/sh
# Assigns the roles in a new group, in which no server has data or election state. Every server runs this script once at its start.
# There is no timeout, because a server that does not answer may have the only copy of the data.
set -u
export REDISCLI_AUTH="$REDIS_PASSWORD"

# Sends the commands $2 to the host $1 with the option $3, and waits for at most 5 s. BusyBox's timeout would leave a zombie process in each call.
send() {
  printf '%b\n' "$2" | redis-cli -h "$1" ${3:+"$3"} 2>&1 &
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

# Prints one word that changes with the server's process, role or master.
role() {
  printf '%s\n' "$reply" | sed -nE 's/^(run_id|role|master_host|master_port):([[:alnum:].:_-]*).*/\2/p' | while read -r part; do
    printf '/%s' "$part"
  done
}

leave() {
  echo "The group already exists, because $1."
  exit 0
}

# Sets the address and role of each server, and the address of the master. Sets "obstacle" if the script must wait.
survey() {
  servers='' master='' obstacle='' linked='' seen=''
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
    servers="$servers $address$(role)" seen="$seen $id"
  done
  # A former master that still runs could accept writes.
  [ -n "$master" ] || obstacle=${obstacle:-$linked}
}

# Reads the current role of the server at $address.
refresh() {
  reply=$(send "$address" INFO)
  current=$address$(role)
}

is_attached() {
  [ "${current%"/slave/$master/6379"}" != "$current" ]
}

# Sets "now" in hundredths of a second.
clock() {
  read -r now _ </proc/uptime
  now=$((${now%.*} * 100 + 1${now#*.} - 100))
}

# The scripts of all servers choose the same master, so they can run at the same time.
# Reads all roles again, the first server's last, and promotes that server only if they are unchanged and recent.
promote() {
  first=${servers# } first=${first%% *}
  clock
  deadline=$((now + allowance))
  for server in ${servers#" $first"} $first; do
    address=${server%%/*} deadline=$((deadline + 30))
    refresh
    [ "$current" = "$server" ] || return 0
  done
  clock
  if [ "$now" -gt "$deadline" ]; then
    obstacle='faster replies from the servers'
    # A server with a low CPU limit may never be faster.
    [ "$allowance" -ge 1600 ] || allowance=$((allowance * 2))
  else
    send "$address" 'REPLICAOF NO ONE' | grep -q '^OK'
  fi
}

# Leaves a server alone if its role has changed since the survey.
attach() {
  for server in $servers; do
    current=$server address=${server%%/*}
    if [ "$address" = "$master" ] || is_attached; then
      continue
    fi
    refresh
    if [ "$current" = "$server" ]; then
      # Redis runs both commands without a pause. WAIT fails on a replica and blocks on a master, which therefore is never demoted.
      send "$address" "WAIT 1000000 0\nREPLICAOF $master 6379" --pipe >/dev/null
      refresh
    fi
    is_attached || return
  done
}

reported='' previous='' allowance=100
while :; do
  survey
  # A survey reads one server after another, so only two equal ones show roles that existed at the same time.
  if [ -z "$obstacle" ] && [ "$servers" = "$previous" ]; then
    if [ -z "$master" ]; then
      promote || obstacle="$address, which has not accepted its role"
    elif attach; then
      break
    else
      obstacle="$address, which has not accepted its role"
    fi
  fi
  previous=$servers
  if [ -n "$obstacle" ]; then
    [ "$obstacle" = "$reported" ] || echo "Waiting for $obstacle."
    reported=$obstacle previous=''
    sleep 1
  fi
done
echo "The group is new, and its master is $master."
