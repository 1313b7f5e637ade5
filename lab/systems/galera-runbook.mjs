// MariaDB Galera: the incidents of its own runbook.
import { inSteps } from '../changes.mjs';
import { supervise } from '../damage.mjs';
import { run, signal } from '../network.mjs';
import { plannedOn, stopBy } from '../operations.mjs';
import { repeat } from '../rare-faults.mjs';
import { incident, runbookOf, withJobs } from '../runbook.mjs';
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

/** A stored column that takes long to work out stands for a large table. */
const SLOW_CHANGE = 'alter table archive add digest char(128) as (sha2(repeat(item, 2000), 512)) stored';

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
  'schema-change-blocks-all': incident(
    'maria2',
    'latency-spike',
    'a schema change that takes long is run on {culprits} in total order: all writes of the cluster wait for it',
    {
      also: ['throughput-collapse'],
      culpritsAccepted: HOSTS,
      before: 6,
      after: 8,
      leadUp: withJobs(
        'maria1',
        (lab) => {
          run(lab.host('maria1'), [
            'sh',
            '-c',
            sql(
              "create table archive (id int primary key, item text) select seq id, repeat('x', 800) item from seq_1_to_4000",
            ),
          ]);
          return { order: sql(orders(1)) };
        },
        { patience: 4 },
      ),
      inject: (lab, [host]) => lab.start(host, ['sh', '-c', sql(SLOW_CHANGE)], { log: null }),
    },
  ),
  'transfer-tool-missing': incident(
    'maria3',
    'crash-loop',
    '{culprits} is rebuilt with a method of state transfer whose program is not installed: it ends at each start; later given rsync again',
    {
      also: ['node-crash', 'snapshot-loop'],
      before: 10,
      seconds: 1,
      after: 20,
      leadUp: async (lab, [host]) => {
        await stopBy('SIGTERM', 'mariadbd')(lab, host);
        run(host, ['rm', '/srv/db/grastate.dat']);
        host.settings = ['--wsrep-sst-method=xtrabackup-v2'];
      },
      inject: (lab, [host]) => supervise(lab, host, { match: 'mariadbd', times: 5, everySeconds: 6 }),
      heal: (lab, [host]) => {
        host.settings = [];
        return supervise(lab, host, { match: 'mariadbd', times: 2, everySeconds: 3 });
      },
    },
  ),
  'healthy-rolling-schema-change': inSteps(
    'an index is added on one node after the other, as a rolling schema upgrade',
    (lab, name) =>
      run(lab.host(name), [
        'sh',
        '-c',
        sql("set wsrep_osu_method = 'RSU'; alter table orders add index (at)"),
      ]),
    HOSTS.toReversed(),
    { apartSeconds: 6, before: 12, after: 4 },
  ),
});
