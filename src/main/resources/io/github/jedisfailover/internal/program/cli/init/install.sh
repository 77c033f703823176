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
server_unit="$server-$instance.service"
monitor_unit="jedis-failover-$instance.service"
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
  for file in "$server_unit" "$monitor_unit"; do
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
  own=$(uname -n | tr '[:upper:]' '[:lower:]')
  case $own in "$1" | "$1".* | "${1%%.*}") return 0 ;; esac
  [ "$(loopback_of "$1")" = 127.0.1.1 ] && [ "$(loopback_of "$own")" = 127.0.1.1 ]
}

node_responds() {
  set -- -h '{{host}}' -p {{port}} --user operator
{{?tls}}  set -- "$@" --tls --cacert "$here/tls/ca.crt" --cert "$here/tls/tls.crt" --key "$here/tls/tls.key"
  REDISCLI_AUTH=$(cat -- "$here/operator.password") timeout 10 "$server-cli" "$@" CLIENT INFO 2>/dev/null | grep -q ' user=operator '
}

unit_text() {
  cat -- "$here/$1" "/etc/systemd/system/$1.d"/*.conf 2>/dev/null || :
}

# Runs the program $2 from the PATH of the unit $1. If the unit was changed to find it elsewhere, this script's PATH applies.
run_as_in_unit() {
  path=$(systemctl show-environment 2>/dev/null | sed -n 's/^PATH=//p')
  ! unit_text "$1" | grep -Eq "PATH=|^(EnvironmentFile|ExecSearchPath)=|/$2( |\$)" || path=$PATH
  shift
  env PATH="${path:-/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin}" "$@" >/dev/null
}

# Tests whether the process $1 belongs to one of the following units. If either process is unknown, an active unit counts.
belongs() {
  pid=$1
  shift
  for unit; do
    main=$(systemctl show --property=MainPID --value "$unit" 2>/dev/null) || :
    case $pid:$main in
      :* | *:) ! systemctl is-active --quiet "$unit" || return 0 ;;
      *) [ "$pid" != "$main" ] && ! grep -qs "/$unit\$" "/proc/$pid/cgroup" || return 0 ;;
    esac
  done
  return 1
}

# Tests whether a socket at the address $1 keeps another from using $2. For ss, * means both IPv4 and IPv6.
overlaps() {
  case "$1 $2" in
    '* '* | "$2 $2" | '0.0.0.0 '*.* | *.*' 0.0.0.0' | ':: '*:* | *:*' ::') ;;
    *) return 1 ;;
  esac
}

# Fails unless this host has the address $2 of the option $1, and only the following units listen there on port $3.
check_socket() {
  option=$1 address=${2#-} optional=${2%%[!-]*} port=$3
  shift 3
  case $address in '*') address=0.0.0.0 ;; '::*') address=:: ;; esac
  case $address in *:*) family=6 ;; *) family=4 ;; esac
  case $optional$address in
    -* | 0.0.0.0 | :: | *[!0-9a-f:.]*) ;;
    *)
      if command -v ip >/dev/null && ! ip route get "$address" 2>/dev/null | grep -q '^local ' &&
        ! grep -qsx 1 "/proc/sys/net/ipv$family/ip_nonlocal_bind"; then
        fail "This host does not have the address $address. Nothing was changed.
Use this host's own directory, or run init with one address for each node in $option. Behind NAT, use 0.0.0.0."
      fi
      ;;
  esac
  ss -Hltnp "sport = :$port" 2>/dev/null | while read -r _ _ _ socket _ users; do
    holder=$(printf '%s\n' "$users" | sed -n 's/.*pid=\([0-9]*\).*/\1/p')
    bound=$(printf '%s\n' "${socket%:*}" | sed 's/%.*//; s/[][]//g; s/^::ffff://')
    if overlaps "$bound" "$address" && ! belongs "$holder" "$@"; then
      fail "Another process listens on $socket${users:+ ($users)}. Stop it, or run init with another port or $option. Nothing was changed."
    fi
  done
}

# Tests whether the configuration file $1 or a file that it includes loads a module. $2 counts the levels.
loads_modules() {
  ! grep -Eqis '^\s*loadmodule\s' -- "$1" || return 0
  [ "$2" -lt 5 ] || return 1
  for file in $(awk 'tolower($1) == "include" { gsub(/["\047\r]/, ""); print $2 }' "$1" 2>/dev/null); do
    ! (loads_modules "$file" $(($2 + 1))) || return 0
  done
  return 1
}

# A minimal Debian has bash, but neither curl nor wget.
monitor_responds() {
  case $http_host in 0.0.0.0) set -- 127.0.0.1 ;; ::) set -- ::1 ;; *) set -- "$http_host" ;; esac
  # shellcheck disable=SC2016
  timeout 10 bash -c 'exec 3<>"/dev/tcp/$0/$1" && printf "GET /livez HTTP/1.0\r\n\r\n" >&3 && head -n 1 <&3' "$1" "$http_port" 2>/dev/null |
    grep -q '^HTTP/1.. 200'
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
run_as_in_unit "$server_unit" "$server-server" --version ||
  fail "$server-server is not on systemd's PATH. Link it into /usr/local/bin. Nothing was changed."

# The package's own server occupies port 6379.
replaces_package={{replacesPackage}}
set -- "$server_unit"
! $replaces_package || set -- "$@" "$server-server.service"
set -f
for word in $(awk '$1 == "bind" { $1 = ""; gsub(/["\r]/, ""); last = $0 } END { print last }' "$here/node.conf"); do
  check_socket --bind "$word" {{port}} "$@"
done
set +f

http=''
if [ -n "$monitor" ]; then
  run_as_in_unit "$monitor_unit" java -jar "$here/jedis-failover-cli.jar" --version ||
    fail "The monitor does not start. It needs Java 17 or later on systemd's PATH, for example as a link in /usr/local/bin. Nothing was changed."
  http=$(unit_text "$monitor_unit" | grep '^ExecStart=' | sed -n '$s/.* --http[ =]\([^ ]*:[0-9][0-9]*\).*/\1/p' | tr -d '[]"')
  case $http in *[$%]*) http='' ;; esac # Only systemd can expand this address.
  http_host=${http%:*} http_port=${http##*:}
  [ -z "$http" ] || check_socket --http-bind "$http_host" "$http_port" "$monitor_unit"
fi

if loads_modules "/etc/$server/$server.conf" 0 && ! loads_modules "$here/redis.conf" 0 && ! loads_modules "$here/node.conf" 0; then
  echo "install.sh: Warning: /etc/$server/$server.conf loads modules, but this node does not." \
    'If you need them, copy the loadmodule lines into the redis.conf of every node.' >&2
fi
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
  sh "$here/check-import.sh" "$snapshot"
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
systemctl enable --now "$server_unit" ${monitor:+"$monitor_unit"}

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
deadline=$(($(date +%s) + 60))
until [ -z "$http" ] || monitor_responds; do
  [ "$(date +%s)" -lt "$deadline" ] || fail "The server runs, but the monitor does not respond. See: journalctl -u jedis-failover-$instance"
  sleep 1
done
echo '{{node}} is running.'
[ -z "$snapshot" ] || echo 'It has the imported data, so give {{node}} to the command "settle".'
