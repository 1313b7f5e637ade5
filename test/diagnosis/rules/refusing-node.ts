import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { every, postgres } from '../write-log.ts';

// The cases are written for this test, in PostgreSQL's wording.

const start = (s: number, address = '10.0.0.1'): string =>
  `${s} LOG:  starting PostgreSQL 15.4 on x86_64
   ${s + 0.1} LOG:  listening on IPv4 address "${address}", port 5432
   ${s + 0.3} LOG:  database system is ready to accept connections`;
const stop = (s: number): string =>
  `${s} LOG:  received fast shutdown request\n${s + 0.2} LOG:  database system is shut down`;
const checkpoints = (from: number, to: number): string =>
  every(20, from, to, 'LOG:  checkpoint complete: wrote # buffers');
const REFUSED =
  'FATAL:  could not connect to the primary server: connection to server at "db1" (10.0.0.1), port 5432 failed: Connection refused';

/** Two standbys find nothing listening at db1 from 100 s on; what it writes itself is given. */
function cluster(untilS: number, ...own: string[]): Logs {
  const standby = (i: number): string =>
    postgres(30 + i)(start(0, `10.0.0.${i}`), checkpoints(5, 240), every(5, 100 + i / 10, untilS, REFUSED));
  return { 'db1.log': postgres(31)(...own), 'db2.log': standby(2), 'db3.log': standby(3) };
}

const restarted = (address: string): string[] => [
  start(0),
  checkpoints(5, 90),
  stop(98),
  start(100, address),
];

export const refusingNode: RuleCases = {
  patterns: ['network-partition', 'asymmetric-partition'],
  fires: [
    {
      name: 'a server that writes on is refused for a minute',
      logs: cluster(160, start(0), checkpoints(5, 240)),
      pattern: 'network-partition',
      culprits: ['db1'],
      startS: 100,
    },
    {
      name: 'a server is refused from its restart on',
      logs: cluster(160, ...restarted('127.0.0.1'), stop(162), start(163), checkpoints(170, 240)),
      pattern: 'asymmetric-partition',
      culprits: ['db1'],
      startS: 100,
    },
    {
      name: 'one standby alone is refused, by the primary and by its fellow',
      logs: {
        'db1.log': postgres(31)(start(0), checkpoints(5, 240)),
        'db2.log': postgres(32)(start(0, '10.0.0.2'), checkpoints(5, 240)),
        'db3.log': postgres(33)(
          start(0, '10.0.0.3'),
          every(5, 100, 160, REFUSED),
          `110 ${REFUSED.replace('"db1" (10.0.0.1)', '"db2" (10.0.0.2)')}`,
        ),
      },
      pattern: 'network-partition',
      culprits: ['db3'],
      startS: 100,
    },
  ],
  quiet: [
    { name: 'it starts anew afterwards', logs: cluster(160, start(0), checkpoints(5, 99), start(161)) },
    {
      name: 'it falls silent long before the refusals end',
      logs: cluster(240, start(0), checkpoints(5, 130)),
    },
    { name: 'it never writes again', logs: cluster(240, start(0), checkpoints(5, 99)) },
    {
      name: 'it is refused for a moment after its restart',
      logs: cluster(106, ...restarted('10.0.0.1'), checkpoints(110, 240)),
      healthy: true,
    },
  ],
};
