import { expect, it } from 'vitest';
import { isMissedByOne } from '../../../src/diagnosis/absences/missed-by-one.ts';
import type { NodeFact } from '../../../src/diagnosis/case.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { caseWith, says, stream } from '../observe.ts';
import { atSecond } from '../write-log.ts';

const [broker, ...mills] = ['broker', 'mill-1', 'mill-2', 'mill-3'].map(stream) as [Node, Node, Node, Node];
const [first, second, third] = mills as [Node, Node, Node];

/** Whether the broker's silence until second 80 is the link of one mill, where these miss it at second 60. */
const isOfOne = (callers: readonly Node[], all: readonly Node[] = [broker, ...mills]): boolean => {
  const missed = callers.map((mill) => says(60, mill, 'connection-timeout', [broker]));
  return isMissedByOne(caseWith(all, missed), broker, { fromMs: atSecond(50), toMs: atSecond(80) }, missed);
};

it('is so where one caller of three misses a server for long, and its fellows work on', () => {
  expect(isOfOne([first])).toBe(true);
});
it('is not so where others miss it as well', () => {
  expect(isOfOne([first, second])).toBe(false);
  expect(isOfOne([first, second, third])).toBe(false);
});
it('is so without fellows where the server and a third give that caller up, and not where the server alone does', () => {
  const manager = stream('manager');
  const missed = [says(60, first, 'connection-timeout', [broker])];
  const isWith = (...judges: Node[]): boolean => {
    const told = judges.map((judge) => says(80, judge, 'peer-unreachable', [first]));
    const input = caseWith([broker, first, manager], [...missed, ...told]);
    return isMissedByOne(input, broker, { fromMs: atSecond(50), toMs: atSecond(80) }, missed);
  };
  expect(isWith(broker, manager)).toBe(true);
  expect(isWith(broker)).toBe(false);
});
it('is not so where it has no fellows to compare with', () => {
  expect(isOfOne([first], [broker, first, second])).toBe(false);
});
it('is not so where the server was silent against its habit: the fellows worked on without it', () => {
  const missed = [says(60, first, 'connection-timeout', [broker])];
  const span = { fromMs: atSecond(50), toMs: atSecond(80) };
  const before = { file: 'broker.log', line: 1, timeMs: span.fromMs, text: 'took a job' };
  const isWith = (surprise: number): boolean => {
    const silence: NodeFact = {
      kind: 'silence',
      node: broker,
      stream: 'broker',
      startMs: span.fromMs,
      endMs: span.toMs,
      gapMs: 30_000,
      typicalGapMs: 500,
      expected: 60,
      surprise,
      before,
      after: undefined,
      excerpts: [before],
    };
    return isMissedByOne({ ...caseWith([broker, ...mills], missed), facts: [silence] }, broker, span, missed);
  };
  expect(isWith(4)).toBe(false);
  expect(isWith(0.5)).toBe(true);
});
