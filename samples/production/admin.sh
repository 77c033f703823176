#!/bin/sh
# Runs a command as the user "operator" of the group shop.
#   jedis-failover-shop status|doctor|switchover|settle|pause|resume [ARGUMENT]...
#   jedis-failover-shop redis-cli [ARGUMENT]...    (connects to this host's server)
set -eu
etc='/etc/jedis-failover/shop'
jar='/usr/local/lib/jedis-failover/shop/jedis-failover-cli.jar'
nodes='redis-0:6379,redis-1:6379,redis-2:6379'

# A backup has all of the group's data.
umask 077

if [ ! -r "$etc/operator.password" ]; then
  echo "Cannot read $etc/operator.password. Run this command with sudo." >&2
  exit 2
fi

case ${1:--} in
  redis-cli | valkey-cli)
    shift
    REDISCLI_AUTH=$(tr -d '\r' <"$etc/operator.password")
    export REDISCLI_AUTH
    # The node's name can resolve to 127.0.1.1 here, where the server may not listen.
    address=$(awk '$1 == "bind" { first = $2 } END { gsub(/^-|["\r]/, "", first); print first }' "$etc/node.conf")
    case $address in
      '' | '*' | 0.0.0.0) address=127.0.0.1 ;;
      '::*' | ::) address=::1 ;;
    esac
    set -- --tls --cacert "$etc/tls/ca.crt" --cert "$etc/tls/tls.crt" --key "$etc/tls/tls.key" "$@"
    exec redis-cli -h "$address" -p 6379 --user operator "$@"
    ;;
  -* | init | monitor) ;;
  *)
    # An option on the command line takes precedence, so that the commands in messages work as printed.
    given=" $* "
    for option in "--nodes=$nodes" '--master-name=shop' --user=operator \
      --tls "--trust-store=$etc/tls/ca.crt" "--key-store=$etc/tls/tls.crt" "--key-file=$etc/tls/tls.key" \
      "--password-file=$etc/operator.password"; do
      case $option$given in
        *" ${option%%=*}"[\ =]* | --nodes=*' -n'* | --master-name=*' -m'*) ;;
        *) set -- "$@" "$option" ;;
      esac
    done
    ;;
esac
exec java '-Djedisfailover.program=sudo jedis-failover-shop' -jar "$jar" "$@"
