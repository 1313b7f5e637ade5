// Aedes (aedes-cli): three MQTT brokers joined by a Redis server, sensors in a fish market's cold rooms, a monitor.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { crash, cutOff, cutPair, pause, planned, restartEach, stopGently } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';

const CODE = fileURLToPath(new URL('../services/cold-rooms.mjs', import.meta.url));
const MODULES = join(PACKAGES_FOLDER, 'node_modules');
const PACKAGES = { 'aedes-cli': 1, mqtt: 5 };
const AEDES = `${MODULES}/aedes-cli/bin/aedes`;
const BROKERS = ['mqtt1', 'mqtt2', 'mqtt3'];
const BROKER_OF = { room1: 'mqtt1', room2: 'mqtt2', room3: 'mqtt3', room4: 'mqtt2', monitor: 'mqtt1' };
const REDIS = { name: 'redis', options: { host: 'redis', password: 'brine' } };
const USERS = '/srv/credentials.json';
const PASSWORD = 'haddock';
const RESTARTED = ['sh', '-c', 'until node "$@"; do sleep 4; done', 'supervise'];
const LONG = { seconds: 32, after: 20 };

export const system = {
  name: 'aedes',
  packages: ['redis-server'],
  version: ['node', '-p', `require('${MODULES}/aedes/package.json').version`],
  logFormat:
    'aedes-cli, verbose: pino-pretty, a time without a date; clients: "[time] [LEVEL] message"; Redis',
  async prepare(lab) {
    const missing = Object.keys(PACKAGES).filter((name) => !existsSync(join(MODULES, name)));
    installPackages(missing.map((name) => `${name}@${PACKAGES[name]}`));
    await lab.addHosts(['redis', ...BROKERS, ...Object.keys(BROKER_OF)], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of BROKERS.map((name) => lab.host(name))) {
      const shared = { credentials: USERS, persistence: REDIS, mq: REDIS, stats: false, verbose: true };
      writeFile(host, '/srv/aedes.json', JSON.stringify({ brokerId: host.name, ...shared }));
      run(host, ['node', AEDES, '--credentials', USERS, 'adduser', 'market', PASSWORD]);
    }
  },
  async startHost(lab, host) {
    if (host.name in BROKER_OF) {
      const role = host.name === 'monitor' ? 'monitor' : 'sensor';
      const env = { PACKAGES: PACKAGES_FOLDER, MQTT_PASSWORD: host.password ?? PASSWORD };
      return void lab.start(host, ['node', CODE, role, BROKER_OF[host.name]], { env });
    }
    if (host.name === 'redis')
      lab.start(host, 'redis-server --dir /srv --requirepass brine --bind 0.0.0.0'.split(' '));
    else lab.start(host, [...RESTARTED, AEDES, '--config', '/srv/aedes.json']);
    await lab.until(`${host.name} listens`, () => lab.ask(host, ['ss', '-Hltn']));
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(BROKERS),
    'healthy-steady': planned('an ordinary hour', () => {}, { seconds: 20 }),
    'broker-crash': crash('mqtt2', { seconds: 28 }),
    'broker-pause': pause('mqtt3', LONG),
    'broker-cut-off': cutOff('mqtt2', LONG),
    'redis-crash': crash('redis', { seconds: 25, after: 20 }),
    'broker-from-redis': cutPair('mqtt3', 'redis', {
      seconds: 40,
      after: 25,
      also: ['network-partition'],
      culpritsAccepted: ['mqtt3', 'redis'],
    }),
    'wrong-password': {
      fault: '{culprits} restarted with a password that its broker does not take, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'room4',
      seconds: 28,
      inject: (lab, [host]) => restartWith(lab, host, 'pollock'),
      heal: (lab, [host]) => restartWith(lab, host, PASSWORD),
    },
  },
};

async function restartWith(lab, host, password) {
  await stopGently(host);
  host.password = password;
  await lab.startHost(host);
}
