// Values and versions that several logs tell of; the logs are written for the tests.

import { expect, it } from 'vitest';
import { describeRule } from './describe-rule.ts';
import { diagnoseLogs } from './diagnose-logs.ts';
import { atSecond, every, log4j } from './write-log.ts';

const isThen = (n: number): boolean => n > 100 && n <= 160;

/** Two instances take turns; `left` tells the count after the nth sale of all. */
const shops = (left: (n: number) => number) =>
  Object.fromEntries(
    [0, 1].map((i) => [
      `shop${i + 1}.log`,
      log4j(every(1, i / 2, 120, (n) => `INFO sold ticket t-${2 * n + i} remaining=${left(2 * n + i)}`)),
    ]),
  );

describeRule('a count that two instances change', {
  patterns: ['lost-update'],
  fires: [
    {
      name: 'for a time both leave it at the same value',
      pattern: 'lost-update',
      culprits: ['shop1', 'shop2'],
      startS: 50,
      logs: shops((n) => 900 - n + Math.floor(Math.min(Math.max(n - 100, 0), 60) / 2)),
    },
  ],
  quiet: [
    { name: 'each sale lowers it', logs: shops((n) => 900 - n) },
    { name: 'it stays at nought once all is sold', logs: shops((n) => Math.max(0, 150 - n)) },
    { name: 'each has a count of its own', logs: shops((n) => 900 - 3 * Math.floor(n / 2)) },
  ],
});

/** Twelve pages are edited, each twice in a row; `edit` tells of which edit the nth record is. */
const pageOf = (n: number): string => `page=${700 + ((n >> 1) % 12)} rev=${2 * Math.floor(n / 24) + (n % 2)}`;
const edits = (verb: string, afterS: number, edit = (n: number) => n, id = (n: number) => n): string =>
  log4j(every(0.5, afterS, 120, (n) => `INFO ${verb} txn=x${id(n)}k ${pageOf(edit(n))}`));
const again = (n: number): number => (isThen(n) ? n & ~1 : n);
const swapped = (n: number): number => (isThen(n | 1) ? n ^ 1 : n);

describeRule('versions of things in the text of records', {
  patterns: ['lost-update', 'message-reordering', 'stale-read'],
  fires: [
    {
      name: 'two edits make the same version',
      pattern: 'lost-update',
      culprits: ['wiki'],
      startS: 50,
      logs: { 'wiki.log': edits('saved', 0, again) },
    },
    {
      name: 'a later version reaches the index first',
      pattern: 'message-reordering',
      culprits: ['index'],
      startS: 50,
      logs: { 'wiki.log': edits('saved', 0), 'index.log': edits('now searchable', 0.6, swapped, swapped) },
    },
    {
      name: 'a cache shows versions of long before',
      pattern: 'stale-read',
      culprits: ['cache'],
      startS: 50,
      logs: {
        'wiki.log': edits('saved', 0),
        'cache.log': edits('shown to a reader', 0.6, (n) => (isThen(n) ? n - 48 : n) | 1),
      },
    },
  ],
  quiet: [
    {
      name: 'each version comes once and in order',
      logs: { 'wiki.log': edits('saved', 0), 'index.log': edits('now searchable', 0.6) },
    },
    {
      name: 'users come with an old and a new app',
      logs: {
        'api.log': log4j(
          every(
            0.2,
            0,
            180,
            (n) => `INFO shown userId=${1000 + (n % 20)} appVersion=${n < 300 || n % 3 === 0 ? 41 : 42}`,
          ),
        ),
      },
    },
    { name: 'the same edit is told twice', logs: { 'wiki.log': edits('saved', 0, again, again) } },
    { name: 'a version is always read several times', logs: { 'wiki.log': edits('shown', 0, (n) => n | 1) } },
  ],
});

it('tells messages that come twice at two times as two findings', () => {
  const sends = (fromS: number, toS: number, first: number): string =>
    every(1, fromS, toS, (n) => `INFO mail sent messageId=m-${first + n}`);
  const findings = diagnoseLogs({
    'mailer.log': log4j(sends(0, 400, 0), sends(100.5, 120, 100), sends(250.5, 270, 250)),
  });
  expect(findings.map(({ start }) => Date.parse(start ?? '')).sort()).toEqual([
    atSecond(100.5),
    atSecond(250.5),
  ]);
});
