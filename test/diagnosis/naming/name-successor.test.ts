import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, postgres } from '../write-log.ts';

const STREAMS = 'LOG:  started streaming WAL from primary at 0/3000000 on timeline 1';
const REFUSED =
  'FATAL:  could not connect to the primary server: connection to server at "db1" (10.0.0.1), port 5432 failed: Connection refused';

/** Who is said to have crashed, where two standbys are refused by their primary and the second then streams again. */
function crashed(promotion: string): string[] {
  const standby = (last: string): string =>
    postgres(7)(
      `0 LOG:  starting PostgreSQL 15.4\n0.1 LOG:  entering standby mode\n0.5 ${STREAMS}`,
      every(5, 2, 120, 'LOG:  restartpoint complete: wrote # buffers'),
      every(5, 50, 80, REFUSED),
      last,
    );
  return diagnoseLogs({
    'db1.log': postgres(1)(
      '0 LOG:  starting PostgreSQL 15.4\n0.3 LOG:  database system is ready to accept connections',
    ),
    'db2.log': standby(promotion),
    'db3.log': standby(`82 ${STREAMS}`),
  }).flatMap(({ pattern, end, culprits }) => (pattern === 'node-crash' && end === null ? culprits : []));
}

describe('a replica that streams from "the primary" again', () => {
  it('does not bring a dead primary back once a fellow has taken over', () =>
    expect(crashed('80 LOG:  selected new timeline ID: 2')).toEqual(['db1']));

  it('has the old one back where nobody took over', () => expect(crashed('')).toEqual([]));
});
