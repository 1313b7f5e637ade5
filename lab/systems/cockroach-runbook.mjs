// CockroachDB: the incidents of its own runbook.
import { endJobs, incident, runbookOf, startJobs } from '../runbook.mjs';
import { system as cockroach } from './cockroach.mjs';

const KEYS = 'sslcert=/srv/certs/client.root.crt sslkey=/srv/certs/client.root.key sslmode=require';
const psql = (name, ...statements) =>
  `psql "host=${name} port=26257 dbname=canteen user=root ${KEYS}" -v ON_ERROR_STOP=1 ${statements.map((text) => `-c "${text}"`).join(' ')}`;

/** Reads a card, thinks, and writes it, with no second try. */
const topUp = (name) =>
  psql(
    name,
    'BEGIN',
    'SELECT cents FROM cards WHERE id = 1',
    'SELECT pg_sleep(0.5)',
    'UPDATE cards SET cents = $i WHERE id = 1',
    'COMMIT',
  );

export const system = runbookOf(cockroach, {
  'contended-row': incident(
    'tills',
    'concurrent-update-conflict',
    'three jobs on {culprits} read and then write the same row in transactions, through three nodes, and do not retry; later they are ended',
    {
      also: ['hot-spot'],
      before: 10,
      seconds: 22,
      after: 5,
      inject: (lab) =>
        startJobs(
          lab,
          'tills',
          { 'top-up': topUp('roach1'), refund: topUp('roach2'), subsidy: topUp('roach3') },
          { everySeconds: 0.3 },
        ),
      heal: (lab) => endJobs(lab, 'tills', 'top-up', 'refund', 'subsidy'),
    },
  ),
});
