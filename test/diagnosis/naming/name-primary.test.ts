// A database with one replica, and clients that do not say which they mean; the logs are written for this test.
import { expect, it } from 'vitest';
import { namePrimary } from '../../../src/diagnosis/naming/name-primary.ts';
import { caseOf, diagnoseLogs, type Logs } from '../diagnose-logs.ts';
import { every, log4j, mysql } from '../write-log.ts';

const BANNER = '0 [Note] Starting MariaDB 10.11.19-MariaDB source revision 5843d84 as process 45';
const FOLLOWS =
  "1 [Note] Slave I/O thread: connected to master 'copy@main:3306',replication starts at GTID position ''";
const TIMED_OUT = every(
  2,
  60,
  80,
  'ERROR Mysql2::Error::TimeoutError: Timeout waiting for a response from the last query.',
);

const stack = (replicaSays: string, ...appSays: string[]): Logs => ({
  'main.log': mysql(BANNER),
  'copy.log': mysql(BANNER, replicaSays),
  'app.log': log4j(every(1, 0, 120, 'INFO order # placed'), ...appSays),
});
const culpritsIn = (logs: Logs): string[] | undefined => diagnoseLogs(logs)[0]?.culprits;

it('lays what a database answers at the one of two that the other follows', () => {
  const refused = every(2, 60, 80, "ERROR Mysql2::Error: Out of range value for column 'id' at row 1");
  expect(culpritsIn(stack(FOLLOWS, refused))).toEqual(['main']);
  expect(culpritsIn(stack('', refused))).toEqual([]);
});

it('lays timeouts at the replica where the client gets no connection to that meanwhile', () => {
  const unconnected = "66 ERROR Mysql2::Error::ConnectionError: Can't connect to server on 'copy' (110)";
  const meant = (logs: Logs): string[] => [
    ...new Set(
      namePrimary(caseOf(logs))
        .observations.filter(({ signal }) => signal === 'request-timeout')
        .flatMap(({ subjects }) => subjects.map(({ name }) => name)),
    ),
  ];
  expect(meant(stack(FOLLOWS, TIMED_OUT))).toEqual(['main']);
  expect(meant(stack(FOLLOWS, TIMED_OUT, unconnected))).toEqual(['copy']);
});
