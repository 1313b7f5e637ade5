// A program whose words nobody knows. Written for the tests.
import { expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, log4j } from '../write-log.ts';

const opening = (s: number): string =>
  `${s} INFO Loom 4.2 on Linux\n${s + 0.01} INFO threads are of linen\n${s + 0.02} INFO shuttle takes pattern book`;
const round = (s: number, last: string): string => `${opening(s)}\n${s + 0.03} ${last}`;
const work = (from: number, to: number): string => every(1, from, to, 'INFO wove row #');
const TANGLED = 'ERROR the warp is tangled beyond repair';

const patternsOf = (...blocks: string[]): string[] =>
  diagnoseLogs({ 'loom.log': log4j(...blocks), 'mill.log': log4j(work(0, 150)) }).map(
    ({ pattern }) => pattern,
  );

const loopOf = (seconds: number[], last: string): string[] =>
  patternsOf(opening(0), work(1, 60), ...seconds.map((s) => round(s, last)), opening(90), work(91, 150));

it('reports a crash loop where a log that ran for long begins anew again and again, and ends in an error each time', () =>
  expect(loopOf([61, 67, 73, 79, 85], TANGLED)).toContain('crash-loop'));

it('stays quiet where no round ends in trouble', () =>
  expect(loopOf([61, 67, 73, 79, 85], 'INFO nothing to weave today')).not.toContain('crash-loop'));

it('stays quiet where a timer has run the program so from the first line on', () => {
  const rounds = Array.from({ length: 20 }, (_, i) => round(i * 6, TANGLED));
  expect(patternsOf(...rounds)).not.toContain('crash-loop');
});

it('quotes the last words of a round', () => {
  const rounds = [61, 67, 73, 79].map((s) => round(s, TANGLED));
  const [loop] = diagnoseLogs({
    'loom.log': log4j(opening(0), work(1, 60), ...rounds, opening(85), work(86, 150)),
  });
  expect(loop?.evidence[0]).toMatchObject({
    note: 'last line before exit',
    text: expect.stringContaining('tangled'),
  });
});
