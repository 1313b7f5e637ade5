// What the systems `spring-services` and `django-q` share: a lock that is held in their PostgreSQL.
import { psql } from './sites/site.mjs';

/** A migration holds a table's exclusive lock for the `seconds` of the truth. */
export const tableLocked = (database, table, truth) => ({
  fault: `a migration on {culprits} holds an exclusive lock on the table ${table}, until it is done`,
  pattern: 'latency-spike',
  also: ['throughput-collapse', 'connection-exhaustion'],
  pick: 'db',
  ...truth,
  inject: (lab, [host]) => {
    const migration = `begin; alter table ${table} add column remark text; select pg_sleep(${truth.seconds}); commit`;
    lab.start(host, [...psql(database), '-c', migration], { user: 'postgres', log: null });
  },
  heal: () => {},
});
