// MariaDB Galera: the incidents of its own runbook.
import { run, signal } from '../network.mjs';
import { plannedOn, stopBy } from '../operations.mjs';
import { repeat } from '../rare-faults.mjs';
import { incident, runbookOf } from '../runbook.mjs';
import { system as galera, stateOf } from './galera.mjs';

const HOSTS = ['maria1', 'maria2', 'maria3'];
const sql = (text) => `mariadb --no-defaults --socket=/srv/mariadb.sock shop -e "${text}"`;
const orders = (count) => `insert into orders (item) select repeat('x', 800) from seq_1_to_${count}`;

/** The next node that is started founds the cluster. */
function bootstrap(lab, host) {
  lab.formed = false;
  // `startHost` would wait for a node that ends at once.
  return galera.startHost({ ...lab, until: () => {} }, host);
}

export const system = runbookOf(galera, {
  'not-safe-to-bootstrap': incident(
    'maria1',
    'crash-loop',
    'all nodes stopped in order, {culprits} first; it is then told to found the cluster, five times, and refuses; later the last one founds it',
    {
      also: ['quorum-loss'],
      seconds: 0,
      leadUp: async (lab) => {
        signal(lab.host('maria1'), 'SIGKILL', 'bash -c');
        for (const name of HOSTS) await stopBy('SIGTERM', 'mariadbd')(lab, lab.host(name));
      },
      inject: async (lab, [host]) => {
        for (let i = 0; i < 5; i += 1) {
          await bootstrap(lab, host);
          await lab.sleep(5);
        }
      },
      heal: async (lab) => {
        lab.formed = false;
        for (const name of HOSTS.toReversed()) await lab.startHost(lab.host(name));
      },
    },
  ),
  'write-set-too-large': incident(
    'maria2',
    'poison-message',
    'an import on {culprits} is larger than wsrep_max_ws_size: it is rolled back, and tried again and again',
    {
      options: ['--wsrep-max-ws-size=2M'],
      inject: (lab, [host]) => repeat(lab, host, sql(orders(4000)), { seconds: 26, apartSeconds: 2 }),
      after: 10,
    },
  ),
  'healthy-cache-outrun': plannedOn(
    'maria3',
    '{culprits} stopped in order during an import larger than the write-set cache, so that it needs a full state transfer',
    async (lab, host) => {
      await stopBy('SIGTERM', 'mariadbd')(lab, host);
      for (let i = 0; i < 10; i += 1) run(lab.host('maria1'), ['sh', '-c', sql(orders(3000))]);
      await lab.startHost(host);
      await lab.until(`${host.name} is synced`, () => stateOf(lab, host) === 'Synced', 60);
    },
    { seconds: 2, after: 10 },
  ),
});
