import { expect, it } from 'vitest';
import { emptyLogs, emptyLogWarnings } from '../../src/evidence/log-coverage.ts';

const warned = (sizes: Record<string, number>): string | undefined =>
  emptyLogWarnings(emptyLogs(Object.entries(sizes).map(([name, bytes]) => ({ name, bytes }))))[0]?.split(
    ':',
  )[0];

it.each([
  ['one file a node', { 'db1.log': 0, 'db2.log': 90 }, 'db1.log'],
  ['one folder a node', { 'db1/out.log': 0, 'db1/err.log': 0, 'db2/out.log': 90 }, 'db1/out.log'],
  ['many', { a: 0, b: 0, c: 0, d: 0, e: 0, f: 9 }, 'a, b, c, d and 1 more'],
])('warns of a node whose log is empty: %s', (_, sizes, named) => {
  expect(warned(sizes)).toBe(named);
});

it.each([
  ['its other stream is empty', { 'db1.log': 90, 'db1.err': 0 }],
  ['one of the logs in its folder is empty', { 'db1/out.log': 90, 'db1/slow.log': 0 }],
  ['its logs lie deeper', { 'db1/out.log': 0, 'db1/run-7/server.log': 90 }],
  ['its log has just been rotated', { 'db1.log': 0, 'db1.log.1': 90 }],
])('stays quiet where %s', (_, sizes) => {
  expect(warned(sizes)).toBeUndefined();
});
