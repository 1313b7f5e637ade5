// Mosquitto on crowded machines, by Debian's unit: two greenhouses bridged to a hub, and a board that subscribes there.
// All of them say little. The logs are the journal since the cluster is up, and /var/log/mosquitto.

import {
  addMixed,
  addProgram,
  badSetting,
  FURTHER_PACKAGES,
  healthyRuns,
  sinceUp,
  startBustle,
} from '../crowded-machines.mjs';
import { cutOff } from '../faults.mjs';
import {
  append,
  attempt,
  boot,
  copyVarLog,
  journal,
  onBastion,
  override,
  powerLoss,
  signalled,
  unhurried,
} from '../machines.mjs';

const SITES = ['glass1', 'glass2'];
const BROKERS = ['hub1', ...SITES];
const UNIT = 'mosquitto';
const CONF = '/etc/mosquitto/conf.d/site.conf';
const NEIGHBOURS = ['avahi-daemon', 'load-sampler'];

const bridgeOf = (name) => `connection to-hub
address hub1:1883
topic sensors/${name}/# out 1
keepalive_interval 10
restart_timeout 5
`;

export const system = {
  name: 'mosquitto-systemd',
  packages: [...FURTHER_PACKAGES, 'mosquitto', 'mosquitto-clients', 'python3-paho-mqtt'],
  version: ['dpkg-query', '-W', 'mosquitto'],
  logFormat: "journalctl --since (short) of whole machines; Mosquitto's own file (seconds since 1970)",
  async prepare(lab) {
    const units = {
      ...Object.fromEntries(BROKERS.map((name) => [name, [UNIT, ...NEIGHBOURS, 'collectd']])),
      board1: [...NEIGHBOURS, 'zabbix-agent'],
    };
    await addMixed(lab, units, (host, save) => {
      save(`${host.name}/journal.log`, journal(host, 'short', sinceUp(lab)));
      copyVarLog(host, save, 'mosquitto');
    });
    for (const host of lab.hosts()) lab.node(host.name, host, host.name);
    for (const name of BROKERS) append(lab.host(name), CONF, 'listener 1883\nallow_anonymous true\n');
    for (const name of SITES) append(lab.host(name), CONF, bridgeOf(name));
    addProgram(lab.host('board1'), 'greenhouses', 'Climate board', 'hub1');
  },
  startHost: boot,
  ready: (lab) => lab.until('both bridges and the board', () => isWhole(lab)),
  load(lab) {
    startBustle(lab);
    for (const name of SITES) {
      const readings = 'for i in $(seq 300); do echo $((18 + RANDOM % 5)); sleep 2; done';
      onBastion(lab, `${readings} | mosquitto_pub -h ${name} -i probe-${name} -t sensors/${name}/air -l`);
    }
  },
  scenarios: unhurried({
    ...healthyRuns(UNIT, ['glass2', 'hub1'], isWhole),
    'killed-and-restarted': signalled('hub1', UNIT, 'KILL', {
      fault: 'kill -9 to Mosquitto on {culprits}; systemd starts it again at once',
      seconds: 2,
      after: 35,
      heal: () => {},
    }),
    'killed-for-good': signalled('glass1', UNIT, 'KILL', {
      fault: 'kill -9 to Mosquitto on {culprits}, whose unit has Restart=no; later started by the operator',
      setUp: (lab) => {
        for (const host of BROKERS.map(lab.host)) override(host, UNIT, 'Restart=no');
      },
    }),
    'hub-pause': signalled('hub1', UNIT, 'STOP', {
      fault: 'SIGSTOP to Mosquitto on {culprits}, later SIGCONT',
      seconds: 35,
    }),
    'isolate-site': cutOff('glass2', { seconds: 35, after: 50 }),
    'power-loss': powerLoss('glass1'),
    'bad-setting': badSetting('glass2', UNIT, CONF, 'max_queued_mesages 5000', {
      pattern: 'crash-loop',
      also: ['node-crash'],
      notes: 'systemd tries five times within seconds, then gives up: the broker stays down.',
    }),
  }),
};

function isWhole(lab) {
  return Number(attempt(lab.host('hub1'), 'ss -Htn state established sport = 1883 | wc -l')) > SITES.length;
}
