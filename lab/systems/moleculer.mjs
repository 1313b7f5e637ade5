// Moleculer (Node.js): a bakery's web shop of seven nodes, over Moleculer's own TCP transporter or a NATS server.
import { crash, crashLoop, cutOff, cutPair, fillDisk, pause, restartEach, smallDisk } from '../faults.mjs';
import { run } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { everydayScenarios } from '../services/everyday/moleculer.mjs';
import { install } from '../services/sites/site.mjs';

const SHOP = ['stock1', 'stock2', 'payments', 'orders', 'couriers', 'mail', 'gateway'];
const PACKAGES = ['moleculer', 'moleculer-web', 'nats'];
const BUYER =
  'for i in $(seq 1 400); do curl -s -m 20 -o /dev/null http://gateway:3000/api/orders -H "content-type: application/json" -d "{\\"cake\\":\\"sacher\\"}"; curl -s -m 20 -o /dev/null http://gateway:3000/api/cakes/linzer; sleep 0.6; done';

/** The same over a NATS server, `bus`. */
const overNats = (scenario) => ({ ...scenario, nats: true });

export const system = {
  name: 'moleculer',
  packages: ['nats-server', 'curl'],
  version: ['node', '-p', `require('${PACKAGES_FOLDER}/node_modules/moleculer/package.json').version`],
  logFormat: 'Moleculer: "[time] LEVEL node/MODULE: message", stacks on lines of their own; nats-server',
  async prepare(lab) {
    installPackages(PACKAGES);
    const { nats } = lab.scenario;
    await lab.addHosts([...(nats ? ['bus'] : []), ...SHOP], { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      install(host, '../bakery.mjs', 'bakery.mjs');
      run(host, ['ip', 'route', 'add', '224.0.0.0/4', 'dev', 'eth0']);
    }
    smallDisk(lab.host('payments'), '/srv/payments', '2m');
  },
  startHost(lab, host) {
    if (host.name === 'bus') {
      const secured = lab.scenario.secured ? ['--user', 'baker', '--pass', 'flour'] : [];
      lab.start(host, ['nats-server', '-a', '0.0.0.0', '-m', '8222', ...secured, ...(host.options ?? [])]);
      return;
    }
    const pass = host.name === lab.scenario.secured && lab.restarted ? 'sugar' : 'flour';
    const nats = `nats://baker:${pass}@bus:4222`;
    const env = {
      PACKAGES: PACKAGES_FOLDER,
      TRANSPORTER: JSON.stringify(lab.scenario.nats ? nats : 'TCP'),
      ...(lab.scenario.nats ? { NODE_ID: host.name } : {}),
      ...(host.spoiled ? { TRANSPORTER: '' } : {}),
    };
    const heap = host.name.startsWith('stock') ? ['--max-old-space-size=64'] : [];
    lab.start(host, ['node', ...heap, '/srv/app/bakery.mjs', host.name.replace(/\d/, '')], { env });
  },
  async ready(lab) {
    const order = ['curl', '-sf', '-m', '5', 'http://gateway:3000/api/orders', '-d', 'cake=linzer'];
    await lab.until('an order is taken', () => lab.ask(lab.host('gateway'), order), 90);
    await lab.sleep(5);
  },
  load(lab) {
    for (let i = 0; i < 3; i += 1) lab.start(lab.host('gateway'), ['bash', '-c', BUYER], { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['stock1', 'stock2', 'couriers', 'mail']),
    'payments-cut-off': cutOff('payments', { seconds: 35, after: 25 }),
    'stock-crash': crash('stock1', { seconds: 25 }),
    'payments-pause': pause('payments', { match: 'bakery', seconds: 25, after: 20 }),
    'orders-from-payments': cutPair('orders', 'payments', {
      seconds: 35,
      after: 20,
      culpritsAccepted: ['orders', 'payments'],
    }),
    'healthy-rolling-restart-nats': overNats(restartEach(['payments', 'orders', 'mail'])),
    'bus-pause': overNats(pause('bus', { seconds: 30, after: 25 })),
    'bus-crash': overNats(crash('bus', { seconds: 25, after: 20 })),
    'disk-full': overNats(fillDisk('payments', '/srv/payments', { seconds: 25 })),
    'orders-crash-loop': overNats(
      crashLoop('orders', {
        match: 'bakery',
        spoil: (_lab, host) => Object.assign(host, { spoiled: true }),
        mend: (_lab, host) => Object.assign(host, { spoiled: false }),
      }),
    ),
    'out-of-memory': overNats({
      ...crash('stock2', { pattern: 'memory-exhaustion', also: ['node-crash'], seconds: 30 }),
      fault:
        'a catalogue is imported that does not fit into the heap of {culprits}: it dies, later started again',
      inject: (lab) => {
        const import_ = `curl -s -m 20 http://gateway:3000/api/catalogue -H "content-type: application/json" -d '{"pages":400}'`;
        lab.start(lab.host('gateway'), ['bash', '-c', import_], { log: null });
      },
    }),
    'wrong-password': overNats({
      ...crash('mail', { match: 'bakery', pattern: 'tls-auth-failure', also: ['node-crash'], seconds: 2 }),
      fault: '{culprits} restarted with a password that the bus does not take',
      secured: 'mail',
      after: 35,
      heal: (lab, hosts) => {
        lab.restarted = true;
        return lab.startHost(hosts[0]);
      },
    }),
    ...everydayScenarios(overNats),
  },
};
