#!/bin/sh
# Installs and starts the proxy of the group {{name}}. It replaces the files of an earlier run, and closes that proxy's connections.
set -eu
cd "$(dirname "$0")"
etc='{{proxyEtc}}'
unit='haproxy-{{name}}.service'

fail() {
  echo "$1" >&2
  exit 1
}

[ "$(id -u)" = 0 ] || fail 'Run this script with sudo.'
[ -x /usr/sbin/haproxy ] || fail 'Install the package haproxy first.'

install -d -m 750 -g haproxy "$etc"
{{?tls}}install -d -m 750 -g haproxy "$etc/tls"
{{?tls}}install -m 640 -g haproxy tls/ca.crt tls/tls.crt tls/tls.key "$etc/tls"
/usr/sbin/haproxy -c -f haproxy.cfg || fail 'HAProxy rejects haproxy.cfg, so it was not installed.'
install -m 640 -g haproxy haproxy.cfg "$etc"
install -D -m 644 "$unit" "/etc/systemd/system/$unit"

systemctl daemon-reload
systemctl enable "$unit"
systemctl restart "$unit"
# A port that is in use ends the process just after its start.
sleep 1
systemctl is-active --quiet "$unit" || fail "The proxy has exited. Read its log with: journalctl -u $unit"
echo 'The proxy listens on {{listen}}.'
