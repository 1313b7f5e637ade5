// Patroni: the incidents of its own runbook.
import { edited, inSteps } from '../changes.mjs';
import { cutOff, pause } from '../faults.mjs';
import { run, signal } from '../network.mjs';
import { repeat } from '../rare-faults.mjs';
import { incident, runbookOf } from '../runbook.mjs';
import { DSN, leader, system as patroni } from './patroni.mjs';

const HOSTS = ['db-a', 'db-b', 'db-c'];
const sql = (lab, text) => run(lab.host('client'), ['psql', DSN, '-qc', text]);

const WRITE_IF_PRIMARY = `psql -U postgres -Atc 'select pg_is_in_recovery()' | grep -q f && psql -U postgres -c 'insert into seen default values'`;

const control = (lab, host, words) =>
  lab.ask(host, ['patronictl', '-c', '/srv/patroni.yml', ...words.split(' '), '--force']);

function replica(lab) {
  const first = leader(lab);
  return HOSTS.find((name) => name !== first);
}

export const system = runbookOf(patroni, {
  'store-stalls': pause('zk', {
    fault: '{culprits} stands still: the leader cannot renew its key and demotes itself; later it goes on',
    also: ['cascading-failure'],
    reaps: true,
    before: 14,
    seconds: 28,
    after: 22,
  }),
  'rewind-fails': incident(
    leader,
    'split-brain-recovery',
    'the leader {culprits} is cut off and writes on; when the link is back, pg_rewind lacks a right on the new leader, and it cannot rejoin; it is not mended',
    {
      also: ['network-partition', 'state-divergence'],
      reaps: true,
      seconds: 32,
      setUp: (lab) => {
        const user = edited('/srv/patroni.yml', 'rewind: {username: postgres', 'rewind: {username: rewinder');
        for (const name of HOSTS) user.make(lab, lab.host(name));
      },
      leadUp: (lab) => {
        sql(lab, 'revoke all on function pg_ls_dir(text, boolean, boolean) from rewinder');
        return lab.sleep(1);
      },
      inject: async (lab, [host]) => {
        cutOff().inject(lab, [host]);
        repeat(lab, host, 'psql -U postgres -c "insert into seen default values"', { seconds: 5 });
        await lab.sleep(32);
        cutOff().heal(lab, [host]);
      },
    },
  ),
  'no-candidate': incident(
    leader,
    'node-crash',
    'kill -9 on the leader {culprits} while both replicas are further behind than maximum_lag_on_failover: none takes over; later started again',
    {
      also: ['replication-lag'],
      reaps: true,
      seconds: 38,
      after: 20,
      leadUp: async (lab, [host]) => {
        // The leader publishes its position once a loop; what the replicas lack must still be with it then.
        signal(host, 'SIGSTOP', 'walsender');
        sql(lab, 'insert into seen select from generate_series(1, 60000)');
        await lab.sleep(5);
      },
      inject: (_lab, [host]) => signal(host, 'SIGKILL'),
      heal: (lab, [host]) => lab.startHost(host),
    },
  ),
  'agent-killed': incident(
    leader,
    'split-brain',
    'kill -9 on Patroni alone on the leader {culprits}, without a watchdog: its PostgreSQL takes writes on while another is promoted; later Patroni is started again',
    {
      also: ['node-crash', 'stale-leader', 'state-divergence', 'zombie-process'],
      reaps: true,
      seconds: 36,
      after: 20,
      inject: (lab, [host]) => {
        signal(host, 'SIGKILL', '/usr/bin/patroni');
        for (const name of HOSTS)
          repeat(lab, lab.host(name), WRITE_IF_PRIMARY, { seconds: 36, apartSeconds: 1 });
      },
      heal: (lab, [host]) => lab.startHost(host),
    },
  ),
  'parameter-prevents-start': incident(
    replica,
    'crash-loop',
    'shared_preload_libraries names an extension that is not installed, and {culprits} is restarted first: Patroni starts its PostgreSQL again and again in vain; later taken back',
    {
      also: ['node-crash'],
      reaps: true,
      before: 8,
      after: 16,
      leadUp: (lab, [host]) => {
        control(lab, host, 'edit-config shop -p shared_preload_libraries=timescaledb');
        return lab.sleep(6);
      },
      inject: (lab, [host]) => control(lab, host, `restart shop ${host.name}`),
      heal: (lab, [host]) =>
        control(lab, host, 'edit-config shop -p shared_preload_libraries=pg_stat_statements'),
    },
  ),
  'healthy-pending-restart': inSteps(
    'max_connections raised, then the replicas and the leader restarted by patronictl',
    (lab, step) => control(lab, lab.host('db-a'), step),
    ['edit-config shop -p max_connections=50', 'restart shop --role replica', 'restart shop --role master'],
    { apartSeconds: 8, reaps: true, before: 12, after: 8 },
  ),
});
