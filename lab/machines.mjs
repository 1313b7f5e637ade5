// Hosts that are whole Debian machines: systemd as process 1 with journald, rsyslog, cron and sshd, under
// systemd-nspawn inside the host's namespaces. services/machine.sh makes their disks and their everyday jobs.
// The host `bastion` is no machine: people log in from it, and it scrapes the node exporters.
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cutOff, planned } from './faults.mjs';
import { onHost, run } from './network.mjs';

export const PACKAGES =
  'systemd-container dbus libpam-systemd rsyslog cron sudo openssh-server prometheus-node-exporter logrotate man-db curl'.split(
    ' ',
  );
const MAKE_DISK = fileURLToPath(new URL('./services/machine.sh', import.meta.url));
const CLEAN = ['env', '-i', 'PATH=/usr/sbin:/usr/bin', 'LANG=C.UTF-8', 'TZ=UTC'];
const HIERARCHIES = { systemd: 'name=systemd', unified: '', memory: 'memory' };
const INIT = 'mount -o remount,bind,rw /sys/fs/cgroup/memory; exec /lib/systemd/systemd';
const SWEEP =
  'read _; for i in $(seq 100); do find "$@" -depth -type d -delete; ls -d "$@" | grep -q . || exit; sleep 0.2; done';
export const SSH =
  'ssh -F none -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o ConnectTimeout=4';

/**
 * Adds machines (name → the units that start at boot) and the bastion. Those of `syncing` have a job that never
 * reaches its server; `life` names their everyday life (services/machine-LIFE.sh).
 * At the end `collect(host, save)` takes the logs of each, by `save(log, text)`.
 */
export async function addMachines(lab, units, { syncing = [], life = 'plain', collect }) {
  const names = Object.keys(units);
  await lab.addHosts([...names, 'bastion'], { reaps: true });
  lab.shareNames();
  lab.host('bastion').aside = true;
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', 'bastion', '-f', keyOf(lab)]);
  for (const host of lab.hosts()) {
    const enabled = [...units[host.name], ...(syncing.includes(host.name) ? ['offsite-sync.timer'] : [])];
    run(host, ['sh', MAKE_DISK, join(host.dir, 'disk'), host.name, keyOf(lab), life, ...enabled], {
      seconds: 60,
    });
    // As systemd would set it; with less, rsyslog misses what is logged during a boot.
    run(host, ['sysctl', 'net.unix.max_dgram_qlen=512']);
    host.root = join(host.dir, 'disk', 'root');
  }
  lab.copyLogs = () => {
    const logs = dirname(lab.logOf(lab.host('bastion')));
    const save = (log, text) => {
      mkdirSync(dirname(join(logs, log)), { recursive: true });
      writeFileSync(join(logs, log), text);
    };
    for (const host of lab.hosts()) collect(host, save);
    for (const host of lab.hosts()) save(`../extra/${host.name}.json`, journal(host, 'json'));
  };
}

/** Switches a machine on and waits for its sshd. `host.capability` is one that it has beyond the usual. */
export async function boot(lab, host) {
  const nspawn = `systemd-nspawn --quiet --register=no --keep-unit --console=passive --link-journal=no --resolv-conf=off --timezone=off --drop-capability=CAP_SYS_MODULE,CAP_SYS_TIME,CAP_SYSLOG --machine=${host.name}`;
  const enter = `for group in ${ownGroups(host).join(' ')}; do echo $$ > $group/cgroup.procs || exit; done; exec "$@"`;
  const granted = host.capability ? [`--capability=${host.capability}`] : [];
  const argv = [...nspawn.split(' '), ...granted, '-D', host.root, 'sh', '-c', INIT];
  host.init = undefined;
  host.off = false;
  const child = lab.start(host, [...CLEAN, 'sh', '-c', enter, 'sh', ...argv], { log: null });
  child.once('exit', () => {
    host.off = true;
  });
  await lab.until(`the boot of ${host.name}`, () => {
    host.init = childOf(childOf(child.pid));
    return host.init && attempt(host, 'systemctl is-active ssh');
  });
}

/** Runs a script as root on a machine, unseen by its logs. Returns its output; throws when it fails. */
export function inside(host, script, input) {
  const argv = ['-t', String(host.init), '-m', '-n', '-u', '-i', '-p', '--', ...CLEAN, 'sh', '-ec', script];
  return execFileSync('nsenter', argv, {
    encoding: 'utf8',
    input,
    stdio: 'pipe',
    timeout: 60_000,
    maxBuffer: 2 ** 30,
  });
}

/** The same; undefined when it fails. */
export function attempt(host, script) {
  try {
    return inside(host, script).trim();
  } catch {
    return undefined;
  }
}

/** Runs a script on the disk of a machine that is off. */
export const onDisk = (host, script, input) =>
  run(host, [...CLEAN, 'chroot', host.root, 'sh', '-ec', script], { input });

/** Adds text to a file on a machine's disk. */
export const append = (host, path, text) => onDisk(host, `mkdir -p ${dirname(path)}; cat >> ${path}`, text);

/** Settings that override those of a service's unit. */
export const override = (host, unit, text) =>
  append(host, `/etc/systemd/system/${unit}.service.d/override.conf`, `[Service]\n${text}\n`);

export const journal = (host, form, options = '') =>
  inside(host, `TZ=${host.timezone ?? 'UTC'} journalctl --no-pager -o ${form} ${options}`);

/** Saves the text logs below a folder of a machine's /var/log. */
export function copyVarLog(host, save, folder = '.') {
  const files = inside(
    host,
    `cd /var/log; find ${folder} -type f -size +0 '(' -name '*.log' -o -name syslog ')'`,
  );
  for (const file of files.split('\n').filter(Boolean))
    save(join(host.name, file), inside(host, `cat /var/log/${file}`));
}

/** The operator logs in and runs commands with sudo, whether they succeed or not. */
export function operate(lab, host, ...commands) {
  lab.say(`on ${host.name}: ${commands.join('; ')}`);
  const argv = [
    ...SSH.split(' '),
    '-i',
    keyOf(lab),
    `marta@${host.name}`,
    commands.map((one) => `sudo ${one}`).join('; '),
  ];
  const [command, ...rest] = onHost(lab.host('bastion'), argv);
  return new Promise((resolve) => spawn(command, rest, { stdio: 'ignore' }).once('exit', resolve));
}

/** Now and then somebody logs in somewhere, and each machine (`$name`) is polled: its node exporter, unless told otherwise. */
export function startVisits(lab, poll = `curl -s --noproxy '*' -m 3 $name:9100/metrics`) {
  const names = lab
    .hosts()
    .map(({ name }) => name)
    .join(' ');
  const errand = `$(shuf -n1 -e uptime 'sudo du -sh /var/log' 'sudo systemctl is-active cron' 'sudo ss -ltn')`;
  const visits = `for i in $(seq 200); do sleep $((5 + RANDOM % 15)); ${SSH} -i ${keyOf(lab)} $(shuf -n1 -e marta deploy)@$(shuf -n1 -e ${names}) "${errand}"; done`;
  const scrapes = `for i in $(seq 200); do for name in ${names}; do ${poll}; done; sleep 30; done`;
  for (const loop of [visits, scrapes]) onBastion(lab, loop);
}

export const onBastion = (lab, script) =>
  lab.start(lab.host('bastion'), ['bash', '-c', script], { log: null });

/** Scenarios with the time that a machine's everyday life needs to show. */
export const unhurried = (scenarios) =>
  Object.fromEntries(
    Object.entries(scenarios).map(([name, one]) => [name, { before: 38, seconds: 30, after: 22, ...one }]),
  );

export const steady = () => planned('an ordinary minute and a half', () => {}, { seconds: 30 });

/** No fault: `act(lab, host)` on each machine in turn. */
export const rolling = (what, names, act) =>
  planned(
    `${what} of ${names.join(', ')}, one after the other`,
    async (lab) => {
      for (const name of names) {
        await act(lab, lab.host(name));
        await lab.sleep(10);
      }
    },
    { seconds: 0, after: 15 },
  );

/** The operator reboots a machine; for some seconds it is off the network. */
export async function reboot(lab, host) {
  await operate(lab, host, 'systemctl reboot');
  await lab.until(`the shutdown of ${host.name}`, () => host.off, 100);
  cutOff().inject(lab, [host]);
  await lab.sleep(4);
  await powerOn(lab, [host]);
}

/** A signal to the main process of a unit; `heal` is what is done later. */
export const signalled = (pick, unit, name, truth) => ({
  pattern: name === 'STOP' ? 'process-pause' : 'node-crash',
  pick,
  inject: (_lab, [host]) => signalUnit(host, unit, name),
  heal: (lab, [host]) =>
    name === 'STOP' ? signalUnit(host, unit, 'CONT') : operate(lab, host, `systemctl start ${unit}`),
  ...truth,
});

const signalUnit = (host, unit, name) =>
  inside(host, `pid=$(systemctl show -P MainPID ${unit}); [ $pid != 0 ]; kill -${name} $pid`);

/** A machine is gone at once, without a word to anybody, and later boots. */
export const powerLoss = (pick, truth = {}) => ({
  fault: 'power loss of {culprits}: link down and all its processes gone at once; later it boots',
  pattern: 'node-crash',
  pick,
  after: 30,
  ...truth,
  inject: (lab, [host]) => {
    run(host, ['sysctl', 'net.ipv4.tcp_orphan_retries=1']);
    cutOff().inject(lab, [host]);
    process.kill(host.init, 'SIGKILL');
  },
  heal: powerOn,
});

function powerOn(lab, [host]) {
  cutOff().heal(lab, [host]);
  return boot(lab, host);
}

const keyOf = (lab) => join(lab.dir, 'key');

function childOf(pid) {
  try {
    return Number.parseInt(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'), 10);
  } catch {
    return undefined;
  }
}

/** Control groups (version 1) for one boot, below the driver's own. A process that outlives the driver removes them. */
function ownGroups(host) {
  const name = `lab-${host.holder.pid}-${Date.now()}`;
  const mine = readFileSync('/proc/self/cgroup', 'utf8')
    .split('\n')
    .map((line) => line.split(':'));
  const groups = Object.entries(HIERARCHIES).map(([folder, kind]) =>
    join('/sys/fs/cgroup', folder, mine.find((row) => row[1] === kind)[2], name),
  );
  spawn('sh', ['-c', SWEEP, 'sh', ...groups], { detached: true, stdio: ['pipe', 'ignore', 'ignore'] });
  for (const group of groups) mkdirSync(group);
  return groups;
}
