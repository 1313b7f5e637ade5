// An in-house application on three crowded machines, by a hand-written unit, and its Redis on a fourth. Its lines are
// tagged `python3`, as are those of a chatty neighbour. The logs are the journal as JSON since the cluster is up.

import {
  addMixed,
  addProgram,
  addVolume,
  FURTHER_PACKAGES,
  healthyRuns,
  sinceUp,
  startBustle,
  volumeFull,
} from '../crowded-machines.mjs';
import { cutOff } from '../faults.mjs';
import {
  append,
  attempt,
  boot,
  inside,
  journal,
  onBastion,
  operate,
  override,
  powerLoss,
  signalled,
  unhurried,
} from '../machines.mjs';

const APPS = ['shop1', 'shop2', 'shop3'];
const STORE = 'store1';
const UNIT = 'vouchers';
const RATES = '/etc/vouchers/rates.json';
const DATA = '/var/lib/redis';

export const system = {
  name: 'vouchers-systemd',
  packages: [...FURTHER_PACKAGES, 'redis-server', 'python3-redis'],
  version: ['redis-server', '--version'],
  logFormat: "journalctl --since -o json of whole machines, with the application's and Redis's output",
  async prepare(lab) {
    const units = {
      [STORE]: ['redis-server', 'zabbix-agent', 'load-sampler'],
      ...Object.fromEntries(APPS.map((name) => [name, ['zabbix-agent', 'spool-watch', 'monit']])),
    };
    await addMixed(lab, units, (host, save) =>
      save(`${host.name}.json`, journal(host, 'json', sinceUp(lab))),
    );
    for (const host of lab.hosts()) lab.node(host.name, host, `${host.name}.json`);
    addVolume(lab.host(STORE), DATA, '32m');
    append(
      lab.host(STORE),
      '/etc/redis/redis.conf',
      'bind 0.0.0.0\nprotected-mode no\nlogfile ""\nsave 15 1\n',
    );
    for (const host of APPS.map(lab.host)) {
      const peers = APPS.filter((name) => name !== host.name);
      addProgram(host, UNIT, 'Gift voucher API', [STORE, ...peers].join(' '));
      append(host, RATES, '{"EUR": 1, "CHF": 0.94}\n');
    }
  },
  startHost: boot,
  ready: (lab) => lab.until('all instances answering', () => isWhole(lab)),
  load(lab) {
    startBustle(lab);
    onBastion(
      lab,
      `for i in $(seq 600); do for name in ${APPS.join(' ')}; do curl --noproxy '*' -m 6 $name:8080/issue & sleep 0.3; done; done`,
    );
  },
  scenarios: unhurried({
    ...healthyRuns(UNIT, ['shop3', 'shop1'], isWhole),
    'uncaught-exception': {
      fault: `${RATES} on {culprits} cut short: the application dies of an uncaught exception, and at each start, every 4 s; later mended`,
      pattern: 'crash-loop',
      also: ['node-crash'],
      pick: 'shop2',
      inject: (_lab, [host]) => inside(host, `cp ${RATES} ${RATES}.old; truncate -s 14 ${RATES}`),
      heal: (lab, [host]) => operate(lab, host, `mv ${RATES}.old ${RATES}`),
    },
    'killed-for-good': signalled('shop1', UNIT, 'KILL', {
      fault:
        'kill -9 to the application on {culprits}, whose unit has Restart=no; later started by the operator',
      setUp: (lab) => {
        for (const host of APPS.map(lab.host)) override(host, UNIT, 'Restart=no');
      },
    }),
    'app-pause': signalled('shop3', UNIT, 'STOP', {
      fault: 'SIGSTOP to the application on {culprits}, later SIGCONT',
    }),
    'isolate-app': cutOff('shop2'),
    'store-power-loss': powerLoss(STORE),
    'store-disk-full': volumeFull(STORE, DATA, {
      notes: 'Redis refuses writes from its next snapshot on, up to 15 s after the start.',
      seconds: 35,
    }),
  }),
};

function isWhole(lab) {
  return APPS.every((name) => attempt(lab.host(name), 'curl -sf -m 3 localhost:8080/issue') === '');
}
