import { expect, it } from 'vitest';
import { evidenceOf } from '../synthetic/diagnose-logs.ts';

const line = (text: string): string => `2026-11-20 10:00:01,000 ${text}\n`;
const WORKS = line('INFO task done');

/** Of whom the only complaint of `head.log` speaks. */
function spokenOf(complaint: string, ...others: string[]): string[] {
  const { observations } = evidenceOf({
    'head.log': line(complaint),
    ...Object.fromEntries(others.map((file) => [file, WORKS])),
  });
  return observations.find(({ tone }) => tone === 'bad')?.subjects.map(({ name }) => name) ?? [];
}

const MISSED = "WARNING no heartbeat from manager b'832405f0bf85'";

it('takes the id of a folder for the node whose logs lie in it', () => {
  expect(spokenOf(MISSED, 'node1/45dadf3c9a44/manager.log', 'node2/832405f0bf85/manager.log')).toEqual([
    'node2',
  ]);
});

it('takes an id in the folders of several nodes for none', () => {
  expect(spokenOf(MISSED, 'node1/832405f0bf85/manager.log', 'node2/832405f0bf85/manager.log')).toEqual([]);
});

it('does not take the logger of a record for the node that is called after its package', () => {
  expect(
    spokenOf(
      'parsl.executors.interchange:583 expire WARNING: heartbeats missed, not responding',
      'parsl.log',
    ),
  ).toEqual([]);
  expect(spokenOf('WARNING: parsl.lab.internal:5830 is not responding', 'parsl.log')).toEqual(['parsl']);
});
