// Ceph's daemons, in the words of their recordings in the lab.
import { describe, expect, it } from 'vitest';
import { endingOf } from '../../../src/diagnosis/lives/ending-of.ts';
import { caseOf, type Logs, modelOf } from '../diagnose-logs.ts';
import { says, stream } from '../observe.ts';
import { atSecond } from '../write-log.ts';

const line = (second: number, text: string): string =>
  `${new Date(atSecond(second)).toISOString().replace('Z', '+0000')} 7f522177d6c0  1 ${text}`;
const MAP = 'mds.meta1 Updating MDS map to version 2 from mon.2';
const start = (second: number): string[] => [
  line(second, 'ceph version 16.2.15 (618f44089) pacific (stable), process ceph-mds, pid 13'),
  line(second + 0.01, MAP),
  line(second + 0.02, 'mds.meta1 Monitors have assigned me to become a standby.'),
];
const logOf = (...between: string[]): string => [...start(0), ...between, ...start(60.1), ''].join('\n');

function endingsOf(logs: Logs): string[] {
  const { lives } = modelOf({
    ...logs,
    'meta2/ceph-mds.log': start(0).join('\n').replaceAll('meta1', 'meta2'),
  });
  return [...lives].flatMap(([{ name }, own]) => (name === 'meta1' ? own.map(({ ending }) => ending) : []));
}

describe('last words in the moment of a goodbye that stands in two logs', () => {
  const node = stream('meta1');
  const endingWith = (cryLine: number): string => {
    const own = [
      says(60, node, 'process-stopping', [], { file: 'stderr.log', line: 2 }),
      says(60, node, 'process-stopping', [], { line: 7 }),
      says(60, node, 'panic', [], { line: cryLine }),
    ];
    return endingOf(own, atSecond(0), atSecond(60), says(62, node, 'process-started'), []).ending;
  };

  it('are part of it where they follow it in their own', () => expect(endingWith(8)).toBe('orderly'));
  it('are a death where they come first there', () => expect(endingWith(6)).toBe('panic'));
});

describe('a process that starts itself anew', () => {
  const goodbye = line(60.01, 'mds.meta1 respawning with exe /usr/bin/ceph-mds');

  it('does not begin with a line before its goodbye', () => {
    expect(endingsOf({ 'meta1/ceph-mds.log': logOf(line(60, MAP), goodbye) })).toEqual([
      'orderly',
      'running',
    ]);
  });
  it('has no further life in the dump of its past', () => {
    const dump = [
      '--- begin dump of recent events ---',
      ...start(0).map((past, i) => `    -${3 - i}> ${past}`),
      'created 2026-11-20T09:59:30.336282+0000',
      '--- end dump of recent events ---',
    ];
    expect(endingsOf({ 'meta1/ceph-mds.log': logOf(goodbye, ...dump) })).toEqual(['orderly', 'running']);
  });
});

describe('what follows the dump of a daemon in a shared log', () => {
  const signalsAfter = (...lines: string[]): string[] => {
    const log = [
      ...start(0),
      '--- begin dump of recent events ---',
      `    -1> ${line(0, MAP)}`,
      ...lines,
    ].join('\n');
    return caseOf({ 'store1.log': log }).observations.flatMap(({ signal, head }) => (head ? [] : signal));
  };

  it('is read by itself behind its end', () => {
    const full = 'Nov 20 10:01:00 store1 backup[7]: write failed: No space left on device';
    expect(signalsAfter('--- end dump of recent events ---', full)).toContain('no-space');
  });
  it('is read by itself where the dump was broken off', () => {
    expect(signalsAfter(`debug ${line(60, 'write failed: No space left on device')}`)).toContain('no-space');
  });
});
