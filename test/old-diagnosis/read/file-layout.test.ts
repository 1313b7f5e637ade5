import { describe, expect, it } from 'vitest';
import { ConcatenationDetector } from '../../../src/old-diagnosis/read/file-layout.ts';
import { sourceOf } from '../../../src/old-diagnosis/read/record-source.ts';
import { CRASH } from '../../synthetic/incidents.ts';
import { every, service } from '../../synthetic/write-log.ts';
import { analyzeFiles } from '../analyze-files.ts';

/** The lines at which another log starts, for records in these ranges of seconds. */
function joinsAt(...runs: readonly (readonly [fromS: number, toS: number])[]): number[] {
  const joined = new ConcatenationDetector();
  let line = 0;
  for (const [fromS, toS] of runs)
    for (let second = fromS; second < toS; second++)
      joined.add({ timeMs: second * 1_000, line: ++line, node: undefined });
  return joined.lines();
}

describe('a file of concatenated logs', () => {
  it.each([
    ['of equal length', joinsAt([0, 100], [1, 100], [2, 100]), [101, 200]],
    ['of two nodes, one of which crashed early', joinsAt([0, 40], [3, 100]), [41]],
    ['that began within a minute', joinsAt([40, 100], [0, 100], [10, 100]), [61, 161]],
  ])('is detected when time restarts: %s', (_, joins, expected) => {
    expect(joins).toEqual(expected);
  });

  it.each([
    ['a clock that was stepped back and corrected', joinsAt([0, 100], [40, 60], [120, 200])],
    ['a clock that was stepped back in the middle of a log', joinsAt([0, 100], [50, 200])],
    ['a few old lines', joinsAt([0, 100], [0, 2], [102, 200])],
    [
      'runs of requests that were logged late, like a single earlier one',
      joinsAt([0, 40], [20, 21], [40, 45], [25, 32], [46, 50], [30, 37], [51, 70]),
    ],
    ['one log', joinsAt([0, 100], [150, 200])],
  ])('is not %s', (_, joins) => {
    expect(joins).toEqual([]);
  });

  it('may hold replicas of one service, but not the same several nodes again', () => {
    const linesOf = (nodes: readonly string[]): number[] => {
      const joined = new ConcatenationDetector();
      for (let i = 0; i < 200; i++)
        joined.add({ timeMs: (i % 100) * 1_000, line: i + 1, node: nodes[i % nodes.length] });
      return joined.lines();
    };
    expect(linesOf(['orders'])).toEqual([101]);
    expect(linesOf(['a', 'b', 'c'])).toEqual([]);
  });

  it('gives each log a name of its own', () => {
    const file = { path: '/a/pods.log', name: 'pods.log', bytes: 1, modifiedMs: 0, joins: [10, 20] };
    expect([1, 9, 10, 25].map((line) => sourceOf(file, { line }))).toEqual([
      'pods(1).log',
      'pods(1).log',
      'pods(2).log',
      'pods(3).log',
    ]);
  });

  it('is diagnosed like separate files, with a warning', async () => {
    const logs = CRASH;
    const apart = await analyzeFiles(logs);
    const joined = await analyzeFiles({ 'all.log': Object.values(logs).join('') });
    const [first, expected] = [joined.findings[0], apart.findings[0]];
    expect(first?.pattern).toBe(expected?.pattern);
    // The split logs have no node names, so the peer's report dates the crash.
    expect(Math.abs(Date.parse(first?.start ?? '') - Date.parse(expected?.start ?? ''))).toBeLessThan(5_000);
    expect(joined.summary.nodes).toHaveLength(apart.summary.nodes.length);
    expect(joined.warnings?.join()).toContain(`contains ${Object.keys(logs).length} concatenated logs`);
  });
});

const sales = service('shop')(every(1, 0, 100, 'info "sold" "orderId":"o-#"'));
const repeated = (repeats: (line: number) => number): string =>
  (sales.match(/.*\n/g) ?? []).map((line, i) => line.repeat(repeats(i))).join('');

describe('duplicated records', () => {
  it.each([
    ['all', repeated(() => 2)],
    ['all but those of another logger', repeated((line) => (line % 5 === 0 ? 1 : 2))],
    [
      'all, newest first',
      `${repeated(() => 2)
        .trimEnd()
        .split('\n')
        .reverse()
        .join('\n')}\n`,
    ],
  ])('count once, with a warning, if they are %s', async (_, text) => {
    const { summary, warnings } = await analyzeFiles({ 'shop.log': text });
    expect(summary.events).toBe(100);
    expect(warnings?.join()).toContain('shop.log: records appear twice');
  });

  it.each([
    ['limited to an incident', repeated((line) => (line >= 50 && line < 80 ? 2 : 1)), 130],
    ['repeated any number of times', repeated((line) => 1 + (line % 4)), 250],
    ['a few', repeated((line) => (line < 4 ? 2 : 0)), 8],
  ])('count twice if they are %s', async (_, text, events) => {
    expect((await analyzeFiles({ 'shop.log': text })).summary.events).toBe(events);
  });
});
