# The everyday life of a crowded machine (see ../crowded-machines.mjs); machine.sh reads this in the root of its disk.
cat > etc/postfix/main.cf <<END
compatibility_level = 3.6
myhostname = $name.corp.example
mydestination = \$myhostname, localhost
inet_interfaces = loopback-only
inet_protocols = ipv4
relayhost = [10.90.1.241]
alias_maps =
END
cat > etc/collectd/collectd.conf <<END
Hostname "$name"
LoadPlugin syslog
LoadPlugin load
LoadPlugin memory
LoadPlugin write_graphite
<Plugin write_graphite>
  <Node "graphs">
    Host "bastion"
    Port "2003"
  </Node>
</Plugin>
END
printf '[DEFAULT]\nbackend = systemd\nmaxretry = 50\n' > etc/fail2ban/jail.local
printf '[Definition]\nlogtarget = SYSLOG\n' > etc/fail2ban/fail2ban.local
echo 'allow ^10\.90\.1\.' >> etc/munin/munin-node.conf
cat > etc/monit/conf.d/site <<'END'
set daemon 15
set log syslog
check file last-export with path /var/backups/export.stamp
  if timestamp > 1 hour then alert
END
touch -d '3 days ago' var/backups/export.stamp
echo 'ENABLED="true"' > etc/default/sysstat

cat > etc/cron.d/site <<'END'
MAILTO=ops@corp.example
* * * * * deploy sleep $(shuf -n1 -i 1-40); ls /srv/exports/outgoing 2>&1 | logger -p user.err -t export-sweep
*/2 * * * * root test -s /etc/licence.key || echo 'ERROR: licence key not found'
* * * * * root echo 'logger -t quota-report done' | at now 2>/dev/null
END

job cert-watch 'Check expiry of certificates' 35 \
  'logger -t x509check -p daemon.warning "certificate intranet.pem expires in 19 days"; sleep 2' Type=simple
job tmp-reaper 'Remove stale uploads' 30 \
  'echo "removed $(find /var/tmp -name "upload-*" -mmin +30 -print -delete | wc -l) files"' 'Type=simple\nSyslogIdentifier=janitor'
job directory-pull 'Fetch accounts from the directory' 45 \
  'curl -fsS --noproxy "*" -m 3 -o /dev/null http://bastion:8700/ && echo "accounts are up to date" || { echo "<3>sync aborted"; exit 2; }' \
  'Type=simple\nSyslogIdentifier=acctsync'

# resident NAME DESCRIPTION ROLE: a service that stays, and is started again when it fails.
resident() {
  printf '[Unit]\nDescription=%s\n[Service]\nExecStart=/usr/bin/python3 -u /opt/site/residents.py %s\nSyslogIdentifier=%s\nRestart=on-failure\nRestartSec=3\n[Install]\nWantedBy=multi-user.target\n' \
    "$2" "$3" "$3" > "etc/systemd/system/$1.service"
}
install -D "$(dirname "$0")/residents.py" opt/site/residents.py
mkdir -p var/spool/receipts
resident fleet-agent 'Fleet management agent' fleetd
resident receipt-forwarder 'Forwarder of audit receipts' receipts
# Chatty, and only where a system asks for one of them; the second has no tag of its own.
resident load-sampler 'Sampler for capacity planning' sampler
resident spool-watch 'Watcher of the scan spool' spool
sed -i /^SyslogIdentifier/d etc/systemd/system/spool-watch.service

everyday='postfix atd fleet-agent receipt-forwarder cert-watch.timer tmp-reaper.timer directory-pull.timer'
