#!/bin/bash
# A desk of an archive: files a scan on each NFS server, reads it back and lists the folder, with libnfs's own tools.
# scans.sh ROUNDS PAUSE_SECONDS KILOBYTES SERVER...
rounds=$1 pause=$2 kilobytes=$3
shift 3
scan=$(mktemp -p /srv)
head -c "${kilobytes}K" /dev/urandom >"$scan"

log() { echo "$(date '+%F %T.%3N') $*"; }

# Runs a tool; when it fails, logs what it said.
try() {
  local said status
  said=$(timeout 8 "$@" 2>&1 >"$scan.$server")
  status=$?
  [ $status = 0 ] && return
  [ "$1" = nfs-ls ] && said+=$(grep -i fail "$scan.$server")
  [ $status = 124 ] && said="timed out after 8 s $said"
  log "ERROR $1 ${!#} exited with $status: ${said//$'\n'/ }"
  return 1
}

for server in "$@"; do
  for round in $(seq "$rounds"); do
    folder=nfs://$server/srv/scans
    file=$folder/$HOSTNAME-$$-$round.tif
    try nfs-cp "$scan" "$file" && try nfs-cat "$file" &&
      { ((round % 10)) || try nfs-ls "$folder"; } && log "INFO filed $file ($kilobytes kB)"
    sleep "$pause"
  done &
done
wait
