// Everyday incidents of the system `moleculer`, all over NATS.
import { crash, planned, stopGently } from '../../faults.mjs';
import { writeFile } from '../../network.mjs';
import { causing, edited, everyday, SWITCH, stopAndStart, strayRequests } from './shared.mjs';

const FILE = 'bakery.mjs';
const STOCK = ['stock1', 'stock2'];
const API = 'http://gateway:3000/api';
const RESERVE = 'async reserve(ctx) {';

async function scale(lab) {
  await stopGently(lab.host('stock2'));
  await lab.sleep(35);
  await lab.startHost(lab.host('stock2'));
}

const restartBusWith =
  (settings) =>
  (lab, [host]) => {
    writeFile(host, '/srv/nats.conf', settings);
    host.options = ['-c', '/srv/nats.conf'];
    return stopAndStart(lab, host);
  };

export function everydayScenarios(overNats) {
  const { badRelease, scenario, switched } = everyday({
    file: FILE,
    hosts: STOCK,
    restart: async (lab, host) => {
      await stopAndStart(lab, host);
      if (host.name === STOCK[0]) await lab.sleep(11);
    },
    oddities: strayRequests('gateway', [`${API}/orders/o1`, `${API}/cakes`, `--json {"cake": ${API}/orders`]),
  });
  const scenarios = {
    'healthy-scaled-down-and-up': scenario(
      planned('stock2 is stopped, and later added again, amid client errors', scale, { seconds: 20 }),
    ),
    'payments-slow': switched({
      fault: '{culprits} takes 3 to 8 s for a charge; its callers wait 5 s',
      pattern: 'latency-spike',
      also: ['cascading-failure', 'throughput-collapse'],
      pick: 'payments',
      after: 20,
      setUp: edited(['payments'], FILE, [
        ['import { appendFile }', "import { existsSync } from 'node:fs';\nimport { appendFile }"],
        ['between(10, 60)', `existsSync('${SWITCH}') ? between(3000, 8000) : between(10, 60)`],
      ]),
    }),
    'release-renames-action': badRelease(
      'renames an action that orders still calls: orders fail once no instance has the old one',
      [[RESERVE, 'async hold(ctx) {']],
      { pick: STOCK, culpritsAccepted: [...STOCK, 'orders'], ...causing('version-skew') },
    ),
    'canary-leaks-memory': badRelease(
      'keeps a copy of the shelves for each reservation, until its heap is full and it dies',
      [
        [
          RESERVE,
          `${RESERVE}\n        this.history = [...(this.history ?? []), new Array(130_000).fill(ctx.params.cake)];`,
        ],
      ],
      { only: 'stock2', ...causing('memory-exhaustion', 'memory-leak', 'node-crash') },
    ),
    'bus-limits-connections': scenario({
      fault: '{culprits} is restarted with a limit of four connections, for seven clients; later without',
      pattern: 'connection-exhaustion',
      also: ['limit-reached', 'faulty-release'],
      pick: 'bus',
      after: 20,
      inject: restartBusWith('max_connections: 4\n'),
      heal: restartBusWith('max_connections: 1000\n'),
    }),
    'payments-killed': scenario(crash('payments', { after: 20 })),
  };
  return Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, overNats(one)]));
}
