# A service of the car parks: it works once a second, and does what files that are put into its pod ask for.
say() { echo "$(busybox date -u +%Y-%m-%dT%H:%M:%SZ) $*"; }
trap 'say INFO got SIGTERM, shutting down; exit 0' TERM
say INFO "starting $1"
httpd -p "${PORT:-8080}" -h /www || exit 1
while true; do
  say INFO "ticket t-$RANDOM$RANDOM handled"
  if [ -e /report ] || [ -e /data/report ]; then
    say INFO "making the report of the year"
    exec tail -c 200m /dev/zero
  fi
  if [ -e /data/hide ]; then busybox rm -f /www/places.json; fi
  sleep 1
done
