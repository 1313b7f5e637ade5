// Machines (see machines.mjs) as another operator keeps them: a mail relay that is not there, monitoring daemons,
// in-house agents and jobs that complain. services/machine-crowded.sh sets these up.
import { readFileSync } from 'node:fs';
import {
  addMachines,
  append,
  inside,
  onBastion,
  onDisk,
  operate,
  PACKAGES as PLAIN,
  reboot,
  rolling,
  SSH,
  startVisits,
  steady,
} from './machines.mjs';
import { run } from './network.mjs';

export const PACKAGES = [
  ...PLAIN,
  ...'postfix at fail2ban python3-systemd collectd-core munin-node monit snmpd sysstat unattended-upgrades'.split(
    ' ',
  ),
];

/** Adds machines that all start the same `units`. */
export const addCrowded = (lab, names, units, collect) =>
  addMachines(lab, Object.fromEntries(names.map((name) => [name, units])), { life: 'crowded', collect });

/** Neighbours that only some systems have. */
export const FURTHER_PACKAGES = [...PACKAGES, 'avahi-daemon', 'zabbix-agent'];

/** Adds machines that differ (name → units). Their Zabbix agents log to syslog, and have no server. */
export async function addMixed(lab, units, collect) {
  await addMachines(lab, units, { life: 'crowded', collect });
  for (const host of lab.hosts())
    append(
      host,
      '/etc/zabbix/zabbix_agentd.conf.d/site.conf',
      `LogType=system\nHostname=${host.name}\nServerActive=bastion\nStartAgents=1\n`,
    );
}

/** Installs services/NAME.py with a hand-written unit NAME that sets no tag: its lines are those of `python3`. */
export function addProgram(host, name, description, args) {
  const file = `/opt/${name}/main.py`;
  append(host, file, readFileSync(new URL(`./services/${name}.py`, import.meta.url)));
  append(
    host,
    `/etc/systemd/system/${name}.service`,
    `[Unit]
Description=${description}
After=network.target
[Service]
User=deploy
ExecStart=/usr/bin/python3 -u ${file} ${args}
Restart=on-failure
RestartSec=4
[Install]
WantedBy=multi-user.target
`,
  );
  onDisk(host, `systemctl enable ${name}`);
}

/** The option of journalctl that leaves out the first boot. */
export function sinceUp(lab) {
  const up = new Date(lab.timeline.find(({ what }) => what === 'cluster up').t);
  return `--since @${Math.ceil(up / 1000)}`;
}

/** Makes a folder of a machine a volume of its own, with what the package put there. */
export function addVolume(host, path, size) {
  run(host, ['mount', '-t', 'tmpfs', '-o', `size=${size}`, 'tmpfs', `${host.root}${path}`]);
  run(host, ['cp', '-a', `${path}/.`, `${host.root}${path}`]);
}

/** Visits and polls, a login that is refused, the agents' server that comes and goes; once a resident dies somewhere. */
export function startBustle(lab) {
  const munin = `printf 'fetch load\\nquit\\n' | curl -s --noproxy '*' -m 3 telnet://$name:4949`;
  startVisits(lab, `${munin}; ((RANDOM % 3)) || ${SSH} -o BatchMode=yes backup@$name true`);
  const serve = 'timeout $((25 + RANDOM % 30)) /usr/bin/python3 -m http.server -d /usr/share/doc/cron 8700';
  onBastion(lab, `for i in $(seq 40); do ${serve}; sleep 9; done`);
  const host = lab.hosts()[Math.floor(Math.random() * lab.hosts().length)];
  lab.sleep(5 + Math.random() * 70).then(() => {
    lab.say(`unrelated: receipt-forwarder on ${host.name} is given a file that it dies of`);
    append(host, '/var/spool/receipts/0417.json', '{"id": 417, "sum');
  });
}

/** The runs without a fault. After each step `isWhole(lab)` is waited for. `unitsOf(name)` where machines differ. */
export function healthyRuns(unit, names, isWhole, unitsOf = () => unit) {
  const inTurn = (what, act) =>
    rolling(what, names, async (lab, host) => {
      await act(lab, host);
      await lab.until(`${host.name} is back`, () => isWhole(lab), 80);
    });
  return {
    'healthy-rolling-restart': inTurn(`systemctl restart ${unit}`, (lab, host) =>
      operate(lab, host, `systemctl restart ${unitsOf(host.name)}`),
    ),
    'healthy-rolling-reboot': inTurn('planned reboot', reboot),
    'healthy-steady': steady(),
  };
}

/** A line is added to a unit's configuration, with which it does not start again; later the line is removed. */
export const badSetting = (pick, unit, file, line, truth) => ({
  fault: `${unit} on {culprits} restarted with "${line}", which it refuses; later mended`,
  pattern: 'node-crash',
  pick,
  ...truth,
  inject: (lab, [host]) => {
    append(host, file, `${line}\n`);
    return operate(lab, host, `systemctl restart ${unit}`);
  },
  heal: (lab, [host]) => operate(lab, host, `sed -i '$d' ${file}`, `systemctl restart ${unit}`),
});

/** A volume (see `addVolume`) is filled to the last byte, and later freed. */
export const volumeFull = (pick, path, truth) => ({
  fault: `${path} of {culprits} filled to the last byte; later freed`,
  pattern: 'disk-full',
  pick,
  ...truth,
  inject: (_lab, [host]) => inside(host, `cat /dev/zero > ${path}/ballast || true`),
  heal: (lab, [host]) => operate(lab, host, `rm ${path}/ballast`),
});
