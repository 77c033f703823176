#!/bin/sh
# Starts Redis from a state file, so that CONFIG REWRITE never changes your configuration files.
# Each start rebuilds the state file. It includes your files, and keeps only the election state.
# REDIS_SERVER names the program, if it is not redis-server.
set -euf
usage='Usage: start.sh STATE_FILE CONFIG_FILE... [--OPTION VALUE]...'
header='# State file of jedis-failover. Each start rebuilds it, so put your settings into the included files.'
aof_mark='# The data is in an append-only file.'
origin=$PWD
newline='
'
IFS=$newline

# A rewrite saves passwords, and takes the file's mode from the umask.
umask o=

log() {
  printf 'start.sh: %s\n' "$1" >&2
}

fail() {
  log "$1"
  exit 1
}

absolute() {
  case $1 in
    *"$newline"*) fail 'A file name must not contain a line break.' ;;
    /*) printf %s "$1" ;;
    *) printf %s "$origin/$1" ;;
  esac
}

escaped() {
  printf '%s\n' "$1" | LC_ALL=C sed 's/["\\]/\\&/g'
}

# Prints "name=first argument" for each setting of a file, with Redis' rules for quotes and case.
settings() {
  # shellcheck disable=SC2016
  printf '%s\n' "$1" | LC_ALL=C awk '
    function digit(at) { return index("0123456789abcdef", tolower(substr($0, at, 1))) - 1 }
    { sub(/\r$/, "") }
    NF > 1 && $1 !~ /^#/ {
      name = tolower($1)
      value = $2
      quote = substr(value, 1, 1)
      if (quote == "\"" || quote == "\047") {
        value = ""
        for (i = index($0, quote) + 1; (c = substr($0, i, 1)) != quote; i++) {
          if (c == "") exit 1
          if (c == "\\" && (quote == "\"" || substr($0, i + 1, 1) == quote)) {
            c = substr($0, ++i, 1)
            if (c ~ /[nrt]/) c = " "
            if (c == "x" && digit(i + 1) >= 0 && digit(i + 2) >= 0) {
              c = sprintf("%c", digit(i + 1) * 16 + digit(i + 2))
              i += 2
            }
          }
          value = value c
        }
      }
      print name "=" value
    }'
}

configured='' password='' default_user='' depth=0
appendonly=no snapshot=dump.rdb aof=appendonly.aof aof_directory=appendonlydir

# Like Redis, this changes the directory at each "dir", and lets the last value of a setting win.
apply() {
  case $1 in
    ignore-warnings) configured=$2 ;;
    dir) CDPATH='' cd -P -- "$2" || fail "Cannot enter the data directory $2." ;;
    appendonly) appendonly=$2 ;;
    dbfilename) snapshot=$2 ;;
    appendfilename) aof=$2 ;;
    appenddirname) aof_directory=$2 ;;
    requirepass) password=${2:+yes} ;;
    user) [ "$2" != default ] || default_user=yes ;;
    include)
      case $2 in
        *[*?[]*)
          set +f
          # shellcheck disable=SC2086
          set -- $2
          set -f
          for file; do [ ! -e "$file" ] || load "$file"; done
          ;;
        *) load "$2" ;;
      esac
      ;;
  esac
}

load() {
  depth=$((depth + 1))
  [ "$depth" -le 20 ] || fail "$1 includes itself."
  text=$(cat -- "$1") || fail "Cannot read $1."
  lines=$(settings "$text") || fail "Cannot parse $1. Check it for unbalanced quotes."
  for line in $lines; do
    apply "${line%%=*}" "${line#*=}"
  done
  depth=$((depth - 1))
}

# Divides a value of ignore-warnings into $election and $own, and sets $term.
divide() {
  election='' own='' term=0
  IFS=" 	"
  for word in $1; do
    case $word in
      jedis-failover:* | jedis-failover-node=* | jedis-failover-history=*) election="$election $word" ;;
      *) own="$own $word" ;;
    esac
    case $word in jedis-failover:1:*) term=${word#*:*:*:*:} term=${term%%:*} ;; esac
  done
  IFS=$newline
  case $term in '' | *[!0-9]*) term=0 ;; esac
}

# Replaces the file $1 with the output of a command. A full disk or a power failure leaves the old or the new file.
replace() {
  target=$1
  shift
  if ! { rm -f "$target.new" && (umask 077 && "$@" >"$target.new") && sync "$target.new" && mv -f "$target.new" "$target"; }; then
    rm -f "$target.new" || :
    fail "Cannot write $target, which is unchanged. Check the free space and the permissions."
  fi
  sync "${target%/*}/" || fail "Cannot flush the directory of $target."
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
  ! is_empty "$snapshot" || return 0
  # Times prove nothing, because an interrupted initial sync also leaves a newer snapshot. But with this script's umask,
  # Redis writes no file that all users can read. If the append-only file has that mode too, the mode was changed later.
  added=$(find -H "$snapshot" -perm -004) || :
  if [ -n "$added" ] && [ -n "$empty" ] && [ -z "$newer$public" ] && [ "$had_aof" = yes ]; then
    fail "$snapshot was added beside an empty append-only file, so Redis would start empty. To load the snapshot, which can replace the other nodes' data, move $found_aof away and rename the snapshot to $aof. Otherwise, move the snapshot away."
  elif [ -n "$added$empty" ]; then
    if { rm -f "$snapshot.ignored" && ln "$snapshot" "$snapshot.ignored"; } || mv "$snapshot" "$snapshot.ignored"; then
      log "Redis loads the append-only file and ignores $snapshot, which is kept as $snapshot.ignored. Delete that file if you do not need it."
    else
      log "Redis loads the append-only file, and will overwrite $snapshot, which cannot be kept under another name."
    fi
  fi
}

# A damaged copy would take precedence over a corrected snapshot.
check_snapshot() {
  if ! command -v "$checker" >/dev/null; then
    log "$snapshot is not checked, because $checker is missing."
  elif ! "$checker" "$snapshot" >&2; then
    fail "$snapshot is damaged or comes from a newer server. Replace it, or move it away."
  fi
}

case ${2:---} in --*) fail "$usage" ;; esac
state=$(absolute "$1")
shift

includes=''
while [ $# -gt 0 ] && [ "${1#--}" = "$1" ]; do
  config=$(absolute "$1")
  load "$config"
  includes="${includes}include \"$(escaped "$config")\"$newline"
  shift
done

option=''
for argument; do
  case $option in
    --ignore-warnings | --include) fail "Move $option into a configuration file, because it could replace the election state." ;;
    --*) apply "${option#--}" "$argument" ;;
  esac
  option=$argument
done

# Redis inherits the lock. A second start could otherwise replace a state that the running server has just saved.
if command -v flock >/dev/null; then
  exec 9>>"$state.lock"
  flock -w 2 9 || fail "Another server is using $state."
fi

divide "$configured"
words=$own leftover=$election leftover_term=$term had_aof=''
remove='remove the words that begin with jedis-failover:, jedis-failover-node= or jedis-failover-history= from ignore-warnings in your configuration files'
if [ -e "$state" ] || [ -L "$state" ]; then
  text=$(cat -- "$state") || fail "Cannot read $state."
  case $text in
    "${header%%.*}"*) ;;
    *) fail "$state is damaged or is not a state file, and was left unchanged. $usage" ;;
  esac
  case $text in *"$aof_mark"*) had_aof=yes ;; esac
  lines=$(settings "$text") || fail "Cannot parse $state. Check it for unbalanced quotes."
  saved=''
  for line in $lines; do
    case $line in ignore-warnings=*) saved=${line#*=} ;; esac
  done
  divide "$saved"
  if [ "$leftover_term" -gt "$term" ]; then
    fail "The configuration has a later election term ($leftover_term) than $state ($term). If the server last ran without this script, delete $state. Otherwise, $remove."
  fi
  [ -z "$leftover" ] || log "Ignoring the election state in the configuration, because $state takes precedence. Please $remove."
elif [ -n "$leftover" ]; then
  log "Copying the election state from the configuration to $state. Once the server runs, $remove."
fi

# Redis loads either the append-only file or the snapshot, and ignores the other one even if only that has the data.
checker=$(absolute "$(command -v "${REDIS_SERVER:-redis-server}")")
checker=${checker%-server}-check-rdb
found_aof=''
[ ! -e "$aof" ] || found_aof=$PWD/$aof
[ ! -e "$aof_directory/$aof.manifest" ] || found_aof=$PWD/$aof_directory
case $appendonly in
  [Yy][Ee][Ss])
    header=$header$newline$aof_mark
    if [ -s "$snapshot" ] && [ -z "$found_aof" ]; then
      for file in "$aof_directory/$aof" $(set +f && printf '%s\n' "$aof_directory/$aof".*); do
        [ ! -s "$file" ] || fail "$PWD/$aof_directory has data but no manifest. Restore the manifest, or move the directory away."
      done
      # The leader recognizes a master that restarts empty, but not always one that restarts with old data.
      [ -z "$had_aof" ] || fail "The append-only file is missing, and $PWD/$snapshot may be outdated. If another node has the data, move the snapshot away. To load it, which can replace the other nodes' data, rename it to $aof."
      check_snapshot
      # A snapshot is a valid append-only file.
      log "There is no append-only file, so it is created from $PWD/$snapshot."
      replace "$PWD/$aof" cat -- "$snapshot"
    elif [ -n "$found_aof" ]; then
      # shellcheck disable=SC2046
      protect_snapshot "$aof" $(set +f && printf '%s\n' "$aof_directory/$aof"*)
    fi
    ;;
  *)
    [ -z "$found_aof" ] || fail "appendonly is off, so Redis would ignore the data in $found_aof. If the server last ran with 'appendonly yes', restore that setting. Otherwise, move $found_aof away."
    ;;
esac

# A rewrite cannot harm the next start, because the modules and users that it saves are dropped here.
case "$words " in
  *' jedis-failover-rewrite=yes '* | *' jedis-failover-rewrite=no '*) ;;
  *) words="$words jedis-failover-rewrite=yes" ;;
esac
words=$(escaped "${words# }$election")
replace "$state" printf '%s\n%signore-warnings "%s"\n' "$header" "$includes" "$words"

if [ -n "$password" ] && [ -n "$default_user" ]; then
  log 'The line "user default" takes precedence over requirepass. Remove it if CONFIG REWRITE added it.'
fi

# Nothing listens on port 1, so the server keeps its data and waits for the leader to assign its role.
cd "$origin"
supervised=${NOTIFY_SOCKET:+systemd}
exec "${REDIS_SERVER:-redis-server}" "$state" "$@" --daemonize no --supervised "${supervised:-no}" --replicaof 127.0.0.1 1
