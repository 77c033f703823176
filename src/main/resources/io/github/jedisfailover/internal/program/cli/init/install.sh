#!/bin/sh
# Installs and starts {{node}} of the group {{name}}. It overwrites no file, and can be run again after an error.
set -eu
usage='Usage: sudo sh install.sh [--no-monitor] [--import SNAPSHOT | --start-empty]'
server='{{server}}'
instance='{{instance}}'
etc='{{etc}}'
data='{{data}}'
lib='{{lib}}'
admin="/usr/local/sbin/jedis-failover-$instance"
here=$(dirname -- "$0")
umask 022

fail() {
  printf 'install.sh: %s\n' "$1" >&2
  exit 1
}

monitor=yes snapshot='' decided=''
while [ $# -gt 0 ]; do
  case $1 in
    --no-monitor) monitor='' ;;
    --start-empty) decided=yes ;;
    --import)
      [ -n "${2:-}" ] || fail "$usage"
      snapshot=$2 decided=yes
      shift
      ;;
    *) fail "$usage" ;;
  esac
  shift
done

# Calls $1 with the source, target, mode and group of each file.
each_file() {
  for file in redis.conf node.conf users.acl start.sh monitor.yml dns.security; do
    "$1" "$here/$file" "$etc/$file" 640 "$server"
  done
{{?tls}}  for file in ca.crt tls.crt tls.key; do
{{?tls}}    "$1" "$here/tls/$file" "$etc/tls/$file" 640 "$server"
{{?tls}}  done
  for file in "$server-$instance.service" "jedis-failover-$instance.service"; do
    "$1" "$here/$file" "/etc/systemd/system/$file" 644 root
  done
  "$1" "$here/operator.password" "$etc/operator.password" 600 root
  "$1" "$here/admin.sh" "$admin" 755 root
  "$1" "$here/jedis-failover-cli.jar" "$lib/jedis-failover-cli.jar" 644 root
}

check() {
  [ -r "$1" ] || fail "$1 is missing."
  [ ! -e "$2" ] || cmp -s -- "$1" "$2" || fail "$2 already exists with other content. Nothing was changed."
}

copy() {
  if [ ! -e "$2" ]; then
    install -D -m "$3" -g "$4" -- "$1" "$2.new"
    sync "$2.new"
    mv "$2.new" "$2"
  fi
}

package_runs() {
  systemctl is-active --quiet "$server-server.service"
}

# A server that cannot be queried counts as one with data.
package_is_empty() {
  if package_runs; then
    [ "$("$server-cli" -p {{port}} INFO keyspace 2>&1 | tr -d '\r\n')" = '# Keyspace' ] || return 1
  fi
  for file in "/var/lib/$server"/*.aof "/var/lib/$server"/*/*.manifest; do
    [ ! -e "$file" ] || return 1
  done
  for file in "/var/lib/$server"/*.rdb; do
    [ ! -e "$file" ] || "$server-check-rdb" "$file" | grep -q ' 0 keys read' || return 1
  done
}

loopback_of() {
  getent ahosts "$1" | awk '$1 ~ /^(127\.|::1$)/ { print $1; exit }'
}

is_loopback() {
  [ -n "$(loopback_of "$1")" ]
}

# Debian resolves a host's own name to 127.0.1.1, and the monitors replace that address with the network address.
is_own_name() {
  case $1 in localhost | *:*) return 1 ;; *[!0-9.]*) ;; *) return 1 ;; esac
  [ "$(loopback_of "$1")" = "$(loopback_of "$(uname -n)")" ]
}

node_responds() {
  set -- -h '{{host}}' -p {{port}} --user operator
{{?tls}}  set -- "$@" --tls --cacert "$here/tls/ca.crt" --cert "$here/tls/tls.crt" --key "$here/tls/tls.key"
  REDISCLI_AUTH=$(cat -- "$here/operator.password") timeout 10 "$server-cli" "$@" CLIENT INFO 2>/dev/null | grep -q ' user=operator '
}

[ "$(id -u)" = 0 ] || fail "This script needs root. $usage"
for program in systemctl "$server-server" "$server-cli" ${monitor:+java}; do
  command -v "$program" >/dev/null || fail "$program is not installed."
done
id "$server" >/dev/null || fail "The user $server does not exist. Install the package $server-server."
case $("$server-server" --version) in
  *' v='[1-6].*) fail 'These files need Redis 7.0 or later, or Valkey.' ;;
esac
each_file check
if is_loopback '{{host}}' && ! is_own_name '{{host}}'; then
  for other in {{hosts}}; do
    is_loopback "$other" || fail "{{host}} resolves to a loopback address here, which the other nodes cannot use, and is not this host's own name. Nothing was changed.
Give the name this host's network address in /etc/hosts, or run init with another name."
  done
fi
if [ ! -e "$etc/node.conf" ]; then
  ! node_responds || fail "{{node}} already runs on another host. Use this host's own directory. Nothing was changed."
  for file in /etc/jedis-failover/*/node.conf; do
    if grep -Eqsx '(tls-)?port {{port}}' "$file" && grep -Fqx 'bind {{bind}}' "$file"; then
      fail "$file already uses port {{port}}. Run init with another port. Nothing was changed."
    fi
  done
fi
if [ -n "$monitor" ]; then
  java -jar "$here/jedis-failover-cli.jar" --version >/dev/null || fail 'The monitor does not start. It needs Java 17 or later.'
fi

# The package's own server occupies port 6379.
replaces_package={{replacesPackage}}
if $replaces_package && [ -z "$decided" ] && [ ! -e "$data/state.conf" ] && ! package_is_empty; then
  fail "This node replaces $server-server.service, which may have data. Nothing was changed.
To keep the data, stop its clients, run SAVE, stop the service, and add: --import /var/lib/$server/dump.rdb
To stop the service and leave its files in /var/lib/$server unused, add: --start-empty"
fi
if [ -n "$snapshot" ]; then
  if $replaces_package && package_runs; then
    fail "Run SAVE and stop $server-server.service first, so that the snapshot has all writes."
  fi
  [ ! -e "$data/appendonlydir" ] || fail "$data already has an append-only file, so the snapshot cannot be imported."
  check "$snapshot" "$data/dump.rdb"
  "$server-check-rdb" "$snapshot" >/dev/null || fail "This server cannot read the snapshot $snapshot."
fi

each_file copy
install -d -m 700 -o "$server" -g "$server" "$data"
[ -z "$snapshot" ] || copy "$snapshot" "$data/dump.rdb" 640 "$server"

# The mask also keeps a package upgrade from starting the service again.
if $replaces_package; then
  if systemctl cat "$server-server.service" >/dev/null 2>&1; then
    systemctl disable --now "$server-server.service"
  fi
  systemctl mask "$server-server.service"
fi
systemctl daemon-reload
systemctl enable --now "$server-$instance.service" ${monitor:+"jedis-failover-$instance.service"}

# A reply at the node's name also shows that this is the right host.
set --
is_loopback '{{host}}' || set -- -h '{{host}}'
deadline=$(($(date +%s) + 60))
while :; do
  reply=$(timeout 10 "$admin" redis-cli "$@" PING 2>&1) || :
  case $reply in PONG | LOADING* | MASTERDOWN*) break ;; esac
  [ "$(date +%s)" -lt "$deadline" ] || fail "The server does not respond ($reply). See: journalctl -u $server-$instance"
  sleep 1
done
echo '{{node}} is running.'
[ -z "$snapshot" ] || echo 'It has the imported data, so give {{node}} to the command "settle".'
