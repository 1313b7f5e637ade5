// Changes of leader that are no fault of their own; the logs are written for the tests.
import { describeRule } from './describe-rule.ts';
import type { Logs } from './diagnose-logs.ts';
import { app } from './everyday-logs.ts';
import { every } from './write-log.ts';

const hive = (...said: string[][]): Logs =>
  Object.fromEntries(said.map((own, i) => [`hive${i + 1}.log`, app(`hive${i + 1}`, ...own)]));
const misses = (other: string): string => every(3, 60, 120, `warn "${other}: i/o timeout"`);
const ELECTS = '61 info "starting a new election"';
const afterCut = (said: string): Logs =>
  hive(
    [misses('hive3'), ELECTS, said],
    [misses('hive3'), ELECTS],
    [misses('hive1'), misses('hive2'), ELECTS],
  );

describeRule('an election after a cut', {
  patterns: ['quorum-loss'],
  fires: [{ name: 'nothing tells of a winner', pattern: 'quorum-loss', startS: 60, logs: afterCut('') }],
  quiet: [{ name: 'it is won in unknown words', logs: afterCut('62 info "baton of coordinator acquired"') }],
});

const secondLead = (second: number): Logs =>
  hive(
    ['1 info "switching to leader"'],
    [`${second} info "switching to leader"`, '80 info "switching to follower"'],
    [],
  );

describeRule('a second lead that is given up later', {
  patterns: ['split-brain'],
  fires: [
    { name: 'it is taken in a settled cluster', pattern: 'split-brain', startS: 50, logs: secondLead(50) },
  ],
  quiet: [{ name: 'it is taken as the cluster forms', logs: secondLead(8) }],
});
