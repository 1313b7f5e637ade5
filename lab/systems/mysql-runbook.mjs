// MySQL Group Replication: the incidents of its own runbook.
import { run } from '../network.mjs';
import { incident, runbookOf } from '../runbook.mjs';
import { system as mysql } from './mysql.mjs';

const CLIENT = [
  '/srv/client/bin/mysql',
  '--no-defaults',
  '--socket=/srv/mysql/mysqld.sock',
  '--user=root',
  '-e',
];
const sql = (host, text) => run(host, [...CLIENT, text], { seconds: 40 });
const later = (lab, host, text) => lab.start(host, [...CLIENT, text], { log: null });

export const system = runbookOf(mysql, {
  'errant-transaction': incident(
    'mysql-03',
    'state-divergence',
    '{culprits} left the group for maintenance and took a write of its own; it is refused each time it tries to join again',
    {
      before: 8,
      seconds: 1,
      leadUp: (lab, [host]) => {
        lab.say('planned leave of mysql-03');
        sql(host, 'STOP GROUP_REPLICATION');
      },
      inject: async (lab, [host]) => {
        sql(host, 'SET GLOBAL super_read_only = OFF; INSERT INTO clinic.rooms VALUES (7, 0)');
        for (let i = 0; i < 2; i += 1) {
          later(lab, host, 'START GROUP_REPLICATION');
          await lab.sleep(13);
        }
      },
    },
  ),
  'migration-behind-transaction': incident(
    'mysql-01',
    'latency-spike',
    'on {culprits} an ALTER TABLE waits for the metadata lock of a transaction left open, and all bookings queue behind it; it ends after 25 s',
    {
      also: ['throughput-collapse', 'priority-inversion'],
      culpritsAccepted: ['mysql-01', 'clinic'],
      before: 10,
      seconds: 24,
      after: 8,
      inject: async (lab, [host]) => {
        later(lab, host, 'BEGIN; SELECT * FROM clinic.doctors; DO SLEEP(25); COMMIT');
        await lab.sleep(1);
        later(lab, host, 'ALTER TABLE clinic.doctors ADD COLUMN phone VARCHAR(20)');
      },
    },
  ),
});
