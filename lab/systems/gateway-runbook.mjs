// HAProxy, PgBouncer and what is between them: the incidents of their runbooks.
import { planned } from '../faults.mjs';
import { incident, runbookOf, sh } from '../runbook.mjs';
import { system as gateway } from './gateway.mjs';

const PSQL = '/usr/lib/postgresql/15/bin/psql -h /run -U postgres lostproperty';
const sql = (lab, text) => sh(lab.host('db1'), `${PSQL} -c "${text}"`);
const later = (lab, name, command) => lab.start(lab.host(name), ['bash', '-c', command], { log: null });

export const system = runbookOf(gateway, {
  'password-rotated': incident(
    'pool1',
    'tls-auth-failure',
    'the password of the application is changed in the database but not on {culprits}, whose connections are then ended; later changed back',
    {
      culpritsAccepted: ['pool1', 'db1'],
      before: 10,
      seconds: 22,
      after: 8,
      inject: (lab) => {
        sql(lab, "ALTER ROLE office PASSWORD 'parasol'");
        sql(lab, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'office'");
      },
      heal: (lab) => sql(lab, "ALTER ROLE office PASSWORD 'umbrella'"),
    },
  ),
  'client-slots-leaked': incident(
    'pool1',
    'connection-exhaustion',
    'a job on web2 opens 110 idle connections to {culprits}, which allows 100 clients, and keeps them',
    {
      culpritsAccepted: ['pool1', 'web2'],
      before: 10,
      seconds: 25,
      after: 8,
      inject: (lab) => {
        const one =
          'sleep 20 | /usr/lib/postgresql/15/bin/psql postgresql://office:umbrella@pool1:6432/lostproperty';
        later(lab, 'web2', `for i in $(seq 110); do ${one} & sleep 0.04; done; wait`);
      },
    },
  ),
  'health-check-flaps': incident(
    'web2',
    'membership-flapping',
    'slow uploads take all threads of the application on {culprits} three times for 11 s: the balancers take it out and put it back',
    {
      also: ['latency-spike', 'connection-exhaustion'],
      before: 10,
      seconds: 0,
      inject: async (lab, [host]) => {
        const head = String.raw`POST /items HTTP/1.1\r\nHost: office\r\nContent-Type: application/json\r\nContent-Length: 40\r\n\r\n`;
        const one = `(printf '${head}'; sleep 11; printf '%40s' '{"thing":"hat","station":"Harbour"}') | socat - TCP:127.0.0.1:8000`;
        for (let i = 0; i < 3; i += 1) {
          later(lab, host.name, `for i in $(seq 40); do ${one} & sleep 0.02; done; wait`);
          await lab.sleep(17);
        }
      },
    },
  ),
  'healthy-reloads': planned(
    'HAProxy reloaded twice on each balancer, PgBouncer and nginx reloaded, the table rewritten by VACUUM FULL',
    async (lab) => {
      for (const name of ['lb1', 'lb2', 'lb1', 'lb2']) {
        sh(lab.host(name), 'pkill -o -USR2 -x haproxy');
        await lab.sleep(3);
      }
      sh(lab.host('pool1'), 'pkill -HUP -x pgbouncer');
      sh(lab.host('web1'), 'pkill -o -HUP -x nginx');
      sql(lab, 'VACUUM FULL items');
    },
    { before: 10, seconds: 6, after: 1 },
  ),
});
