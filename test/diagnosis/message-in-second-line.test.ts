// Records as Rust's `tracing` prints them over several lines: the module, then the message, then fields and spans.
import { describe, expect, it } from 'vitest';
import { factsOf } from '../../src/diagnosis/case.ts';
import { describeRule } from './describe-rule.ts';
import { caseOf, type Logs, modelOf } from './diagnose-logs.ts';
import { atSecond } from './write-log.ts';

type Told = [second: number, message: string, ...fields: string[]];

function pretty(...records: Told[]): string {
  return records
    .sort((a, b) => a[0] - b[0])
    .flatMap(([second, message, ...fields]) => [
      `${new Date(atSecond(second)).toISOString()} WARN store::cluster`,
      `  ${message}`,
      ...fields.map((field) => `    ${field}`),
      'on worker-1',
    ])
    .join('\n');
}

const ticks = Array.from({ length: 60 }, (_, i): Told => [2 * i, 'memory budget checked']);
const members = (...own: Told[][]): Logs =>
  Object.fromEntries(own.map((told, i) => [`store-${i + 1}.log`, pretty(...ticks, ...told)]));
const lost = (n: number): Told[] => [
  [60, `store-${n} transitioned from Alive to Dead`],
  [90, `store-${n} transitioned from Suspect(since 5s ago) to Alive`],
];
const leads: Told = [5, 'controller switching to leader mode'];
const wins = (second: number, partition: number): Told => [
  second,
  `became leader of epoch e${second}`,
  `partition_id: ${partition}`,
];
const inTurn = (partitionOf: (n: number) => number): Logs =>
  members(...[0, 1, 2].map((n) => [wins(50 + 5 * n, partitionOf(n)), wins(65 + 5 * n, partitionOf(n))]));

describeRule('members that write their message in the second line', {
  patterns: ['network-partition', 'split-brain'],
  fires: [
    {
      name: 'one loses all others, and in the same moment takes itself for the leader',
      pattern: 'network-partition',
      culprits: ['store-3'],
      startS: 60,
      logs: members([leads, ...lost(3)], lost(3), [
        ...lost(1),
        ...lost(2),
        [60.001, 'controller switching to leader mode'],
        [91, 'controller switching to follower mode'],
      ]),
    },
  ],
  quiet: [
    {
      name: 'a job goes from one state to another',
      logs: members([[60, 'job 7 went from Queued to Dead']], [], []),
    },
  ],
});

describe('a record over several lines', () => {
  const spokenOf = (...fields: string[]): string[] =>
    caseOf(members([[60, 'connection reset by peer', ...fields]], [], []))
      .observations.filter(({ signal }) => signal === 'connection-reset')
      .flatMap(({ subjects }) => subjects.map(({ name }) => name));

  it('speaks of the peer in its fields', () => {
    expect(spokenOf('task_id: 7', 'peer: store-2')).toEqual(['store-2']);
  });
  it('does not speak of a node in another field', () => {
    expect(spokenOf('task_id: 7', 'asked_by: store-2')).toEqual([]);
  });
  it('tells of the leader of the cluster only where all win the same partition', () => {
    expect(modelOf(inTurn(() => 7)).leadership.reigns).toHaveLength(6);
    expect(modelOf(inTurn((n) => n)).leadership.reigns).toEqual([]);
  });
  it('keeps its first line where that announces the output of a command', () => {
    const log = pretty([60, 'store-2 looks odd']).replace('store::cluster', 'pg_controldata:');
    const { unworded } = caseOf({ ...members([], []), 'store-3.log': log });
    expect(unworded?.().flatMap(({ observer, line }) => (observer.name === 'store-3' ? line : []))).toEqual([
      1,
    ]);
  });
  it('is quoted by its message on both sides of a silence', () => {
    const log = pretty(...ticks.filter(([second]) => second < 50 || second > 90));
    const [silence] = factsOf(caseOf({ ...members([], []), 'store-3.log': log }), 'silence');
    expect([silence?.before, silence?.after].map((seen) => [seen?.line, seen?.text.trim()])).toEqual([
      [74, 'memory budget checked'],
      [77, 'memory budget checked'],
    ]);
  });
  it('is quoted by its message where no phrase knows it', () => {
    const { unworded } = caseOf(members([[60, 'ledger of store-2 looks odd']], [], []));
    const odd = unworded?.().filter(({ subjects }) => subjects.length > 0);
    expect(odd?.map(({ text }) => text.trim())).toEqual(['ledger of store-2 looks odd']);
  });
});

it('reads a report of Erlang by its message, in words that no phrase knows', () => {
  const report = (second: number, message: string): string =>
    `=WARNING REPORT==== 20-Nov-2026::10:00:${second}.100000 ===\n${message}\n`;
  const { unworded } = caseOf({
    'store-1.log': report(10, 'table is large') + report(40, 'store-2 seems gone'),
    'store-2.log': report(11, 'table is large'),
  });
  const about = unworded?.().filter(({ subjects }) => subjects.length > 0);
  expect(about?.map(({ signal, line }) => [signal, line])).toEqual([['peer-unreachable', 4]]);
});
