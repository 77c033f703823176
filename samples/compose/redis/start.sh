#!/bin/sh
# Starts a Redis server with a writable configuration file in /data.
#   REDIS_HOSTS             the host names of all servers, separated by spaces
#   REDIS_PASSWORD          the group's password
#   REDIS_EXTRA_PASSWORD    optional: a second password that the server accepts during a password change
#   REDIS_REPLICATION_USER  optional: a user for replicas, with these passwords and a name that no other group uses
#   REDIS_MASTERUSER        optional: the user as which this server replicates. Every server must already have it.
set -eu
: "${REDIS_HOSTS:?}" "${REDIS_PASSWORD:?}"
scripts=${0%/*}
conf=/data/redis.conf
checker=$(command -v valkey-check-rdb || echo redis-check-rdb)
umask 077

quoted() {
  printf '"%s"' "$(printf %s "$1" | sed 's/["\\]/\\&/g')"
}

fail() {
  printf 'start.sh: %s\n' "$1" >&2
  exit 1
}

# Prints the last value of the setting $1 in the file $2 and in the files that it includes.
setting() {
  grep -aiE "^[[:space:]]*($1|include)[[:space:]]" "$2" | sed 's/[[:space:]]*$//' | while read -r name value; do
    value=${value#[\"\']} value=${value%[\"\']}
    case $name in
      [Ii]*) for file in $value; do [ ! -e "$file" ] || setting "$1" "$file"; done ;;
      *) printf '%s\n' "$value" ;;
    esac
  done | sed -n '$p'
}

# Succeeds if the snapshot or append-only file $1 certainly has no keys. Commands follow a SELECT, and the checker ignores them.
is_empty() {
  [ -s "$1" ] || return 0
  [ -n "$(find -H "$1" -size -16)" ] && ! grep -q SELECT "$1" && report=$("$checker" "$1" 2>&1) &&
    printf '%s\n' "$report" | grep -q ' 0 keys read'
}

# Redis ignores a snapshot beside an append-only file, and later overwrites it. The arguments are the append-only file's parts.
protect_snapshot() {
  [ -s "$snapshot" ] || return 0
  empty=yes newer='' public=''
  for file; do
    case $file in *.manifest) continue ;; esac
    [ -f "$file" ] || continue
    is_empty "$file" || empty=''
    [ -z "$(find -H "$file" -newer "$snapshot")" ] || newer=yes
    [ -z "$(find -H "$file" -perm -004)" ] || public=yes
  done
  if [ "$had_aof" = no ] && [ -z "$newer" ]; then
    fail "The server last ran with appendonly off, and $snapshot is newer than $found. To load the snapshot, move $found away. Otherwise, move the snapshot away."
  fi
  ! is_empty "$snapshot" || return 0
  # Times prove nothing, because an interrupted initial sync also leaves a newer snapshot. But with this script's umask,
  # Redis writes no file that all users can read. If the append-only file has that mode too, the mode was changed later.
  added=$(find -H "$snapshot" -perm -004) || :
  if [ -n "$added" ] && [ -n "$empty" ] && [ -z "$newer$public" ] && [ "$had_aof" = yes ]; then
    fail "$snapshot was added beside an empty append-only file, so Redis would start empty. To load the snapshot, which can replace the other nodes' data, move $found away and rename the snapshot to $aof. Otherwise, move the snapshot away."
  elif [ -n "$added$empty" ]; then
    if { rm -f "$snapshot.ignored" && ln "$snapshot" "$snapshot.ignored"; } || mv "$snapshot" "$snapshot.ignored"; then
      echo "Redis loads the append-only file and ignores $snapshot, which is kept as $snapshot.ignored. Delete that file if you do not need it."
    else
      echo "Redis loads the append-only file, and will overwrite $snapshot, which cannot be kept under another name."
    fi
  fi
}

# A damaged copy would take precedence over a corrected snapshot.
check_snapshot() {
  if ! command -v "$checker" >/dev/null; then
    echo "$snapshot is not checked, because $checker is missing."
  elif ! "$checker" "$snapshot" >&2; then
    fail "$snapshot is damaged or comes from a newer server. Replace it, or move it away."
  fi
}

# Fails if this server cannot read the format of the file $1. Redis would fail too, but it may call the file damaged and advise a repair
# that empties it. The checker gets only the header, because it would take as long for the whole file as the server does.
check_format() {
  [ -f "$1" ] && ! setting rdb-version-check "$scripts/redis.conf" | grep -qix relaxed || return 0
  LC_ALL=C sed -nE 's/^(REDIS[0-9]{4}|VALKEY[0-9]{3}).*/\1/p; q' "$1" >"$conf.new"
  report=$([ ! -s "$conf.new" ] || "$checker" "$conf.new" 2>&1) || :
  rm "$conf.new"
  case $report in
    *"RDB format version"* | *"RDB version"* | *"Wrong signature"*)
      writer=$(LC_ALL=C sed -nE 's/.*redis-ver.([0-9.]+).*/Redis \1/p; s/.*valkey-ver.([0-9.]+).*/Valkey \1/p; 2q' "$1")
      fail "This server cannot read the format of $1, which was written by ${writer:-another version}. No file was changed. Do not repair or delete it. Start an image of that version or a later one. With Helm, set image.repository and image.tag."
      ;;
  esac
}

# Redis loads either the append-only file or the snapshot, and ignores the other one even if only that has the data.
check_data() {
  dir=$(setting dir "$1") aof=$(setting appendfilename "$1") parts=$(setting appenddirname "$1")
  snapshot=$(setting dbfilename "$1")
  aof=${aof:-appendonly.aof} parts=${dir:-$PWD}/${parts:-appendonlydir} snapshot=${dir:-$PWD}/${snapshot:-dump.rdb}
  found=
  [ ! -e "${dir:-$PWD}/$aof" ] || found=${dir:-$PWD}/$aof
  loaded=${found:-$snapshot}
  if [ -e "$parts/$aof.manifest" ]; then
    found=$parts loaded=$parts/$(sed -nE 's/^file "?([^"]*)"? seq [0-9]+ type b.*/\1/p' "$parts/$aof.manifest")
  fi
  setting appendonly "$1" | grep -qix yes || loaded=$snapshot
  check_format "$loaded"
  if ! setting appendonly "$1" | grep -qix yes; then
    [ -z "$found" ] || [ "$had_aof" = no ] || fail "appendonly is off, so Redis would ignore the data in $found. Restore 'appendonly yes'. To turn it off after that, remove shutdown-on-sigterm, run SAVE, stop the server, and move $found away."
  elif [ -z "$found" ] && [ -s "$snapshot" ]; then
    for file in "$parts/$aof"*; do
      [ ! -s "$file" ] || fail "$parts has data but no manifest. Restore the manifest, or move the directory away."
    done
    [ "$had_aof" != yes ] || fail "The append-only file is missing, and $snapshot may be outdated. If another node has the data, move the snapshot away. To load it, which can replace the other nodes' data, rename it to $aof."
    check_snapshot
    # A snapshot is a valid append-only file.
    aof=${dir:-$PWD}/$aof
    echo "There is no append-only file, so it is created from $snapshot."
    if ! { cat "$snapshot" >"$aof.new" && sync "$aof.new" && mv "$aof.new" "$aof" && sync "${aof%/*}/"; }; then
      rm -f "$aof.new"
      fail "Cannot copy $snapshot to $aof. Check the free space and the permissions."
    fi
  elif [ -n "$found" ]; then
    protect_snapshot "${dir:-$PWD}/$aof" "$parts/$aof"*
  fi
}

case $REDIS_PASSWORD in
  *'
'*) fail "REDIS_PASSWORD contains a line break. If the Secret was made from a file, remove the file's final line break." ;;
esac

had_aof=unknown
if [ -e "$conf" ]; then
  had_aof=no
  ! setting appendonly "$conf" | grep -qix yes || had_aof=yes
fi
check_data "$scripts/redis.conf"

passwords=$(quoted ">$REDIS_PASSWORD")
if [ -n "${REDIS_EXTRA_PASSWORD:-}" ]; then
  passwords="$passwords $(quoted ">$REDIS_EXTRA_PASSWORD")"
fi

# Of the lines that CONFIG REWRITE has stored, only the election state is kept. "replicaof" has an outdated address,
# "user" would override a new password, and "loadmodule" would load a module twice, which stops the server.
saved=
if [ -e "$conf" ]; then
  saved=$(sed -n '/^ignore-warnings .*jedis-failover:/p' "$conf")
fi
configured=$(sed -n '/^ignore-warnings /p' "$scripts/redis.conf")
words=$(printf '%s\n' "${saved:-$configured}" | sed -n "s/^ignore-warnings *[\"']*//; s/[\"' ]*\$//; \$p")

# Because "loadmodule" is dropped, the leader may save the election state although the server has modules.
case " $words " in
  *" jedis-failover-rewrite=yes "*) ;;
  *) words="${words:+$words }jedis-failover-rewrite=yes" ;;
esac

# Redis 6.2 has no shutdown-on-sigterm, and skips the final snapshot only if it has no save points.
case $(redis-server --version) in
  *" v=6."*) adapt='s/^shutdown-on-sigterm nosave$/save ""/' ;;
  *) adapt= ;;
esac

{
  sed "$adapt" "$scripts/redis.conf"
  printf '\nrequirepass %s\n' "$(quoted "$REDIS_PASSWORD")"
  printf 'masterauth %s\n' "$(quoted "$REDIS_PASSWORD")"
  setting appendonly "$scripts/redis.conf" | sed 's/^/appendonly /' # An included file may change before the next start.
  if [ -n "${REDIS_EXTRA_PASSWORD:-}" ]; then
    printf 'user default on %s ~* &* +@all\n' "$passwords"
  fi
  if [ -n "${REDIS_REPLICATION_USER:-}" ]; then
    printf 'user %s on %s resetchannels +ping +replconf +psync +sync\n' "$(quoted "$REDIS_REPLICATION_USER")" "$passwords"
  fi
  if [ -n "${REDIS_MASTERUSER:-}" ]; then
    printf 'masteruser %s\n' "$(quoted "$REDIS_MASTERUSER")"
  fi
  printf 'ignore-warnings "%s"\n' "$words"
} >"$conf.new"
sync "$conf.new"
mv "$conf.new" "$conf"

sh "$scripts/first-master.sh" &

# The image's entry point adds the modules that come with Redis 8.
exec docker-entrypoint.sh redis-server "$conf"
