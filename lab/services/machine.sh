#!/bin/sh
# Makes the disk of a machine (see ../machines.mjs), in the mounts of its host: machine.sh DISK NAME KEY LIFE UNIT...
# It is the real machine's /usr, /etc and /var under overlays in memory; of all installed units the UNITs alone start.
set -e
disk=$1 name=$2 key=$3 life=$4
shift 4
mount -t tmpfs tmpfs /run
mkdir -p "$disk"
mount -t tmpfs -o mode=755 tmpfs "$disk"
cd "$disk"
for top in usr etc var; do
  mkdir -p upper/$top scratch/$top root/$top
  mount -t overlay -o "lowerdir=/$top,upperdir=$disk/upper/$top,workdir=$disk/scratch/$top" overlay root/$top
done
cd root
mkdir -p dev proc sys run tmp root home srv opt mnt
cp -a /dev/null /dev/urandom dev
cp -P /bin /sbin /lib /lib64 .
rm -rf etc/systemd/system/* etc/rc?.d/* etc/init.d/* etc/cron.d/* etc/ssh/ssh_host_* var/log/journal/* usr/sbin/policy-rc.d
find var/log -type f -delete
touch var/log/wtmp var/log/btmp var/log/lastlog
truncate -s 0 etc/fstab etc/resolv.conf
echo LANG=C.UTF-8 > etc/default/locale
echo "$name" > etc/hostname
cp /etc/hosts etc/hosts
systemd-id128 new > etc/machine-id
chroot . ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/ssh_host_ed25519_key
for user in marta deploy; do
  chroot . useradd --create-home --no-log-init --shell /bin/bash --password '*' $user
  install -D -m 644 "$key.pub" home/$user/.ssh/authorized_keys
  echo "$user ALL=(ALL) NOPASSWD: ALL" > etc/sudoers.d/$user
done

# job NAME DESCRIPTION SECONDS SCRIPT [SETTINGS]: a service and the timer that starts it.
job() {
  printf '#!/bin/bash\n%s\n' "$4" > "usr/local/bin/$1"
  chmod +x "usr/local/bin/$1"
  printf '[Unit]\nDescription=%s\n[Service]\n%b\nExecStart=/usr/local/bin/%s\n' "$2" "${5:-Type=oneshot}" "$1" > "etc/systemd/system/$1.service"
  printf '[Unit]\nDescription=%s, regularly\n[Timer]\nOnActiveSec=3\nOnUnitInactiveSec=%s\nRandomizedDelaySec=15\nAccuracySec=1\n[Install]\nWantedBy=timers.target\n' \
    "$2" "$3" > "etc/systemd/system/$1.timer"
}
. "$(dirname "$0")/machine-$life.sh"

# Packages that bring no unit are started by their init script.
for unit; do
  [ -e "/lib/systemd/system/$unit.service" ] || [ ! -e "/etc/init.d/$unit" ] || cp "/etc/init.d/$unit" etc/init.d
done
systemctl --quiet --root=. mask console-getty.service systemd-journald-audit.socket
systemctl --quiet --root=. enable rsyslog cron ssh logrotate.timer $everyday "$@"
