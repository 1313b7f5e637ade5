# The everyday life of a plain machine; machine.sh reads this in the root of its disk.
cat > etc/cron.d/housekeeping <<'END'
MAILTO=""
* * * * * root df -P / | awk 'NR == 2 { print "root_used_kb", $3 }' > /var/lib/prometheus/node-exporter/disk.prom
*/2 * * * * deploy find /tmp -maxdepth 1 -name 'release-*' -mmin +60 -delete
END

job etc-snapshot 'Snapshot of local configuration' 40 \
  'tar -C / -czf /var/backups/etc.tar.gz etc/ssh etc/cron.d && echo "wrote $(stat -c %s /var/backups/etc.tar.gz) bytes"'
job inventory-report 'Report installed packages to the inventory' 25 \
  'echo "$(dpkg-query -W | wc -l) packages"; ((RANDOM % 3)) || cat /var/lib/inventory/asset-tag'
job offsite-sync 'Copy reports to the archive' 10 \
  'curl -sS -m 4 -T /etc/hostname http://10.90.1.240:8080/reports/'

everyday='prometheus-node-exporter dpkg-db-backup.timer man-db.timer etc-snapshot.timer inventory-report.timer'
