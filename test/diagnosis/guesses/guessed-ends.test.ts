import { describe, expect, it } from 'vitest';
import { buildModel } from '../../../src/diagnosis/build-model.ts';
import type { Observation } from '../../../src/diagnosis/case.ts';
import { guessedEnds } from '../../../src/diagnosis/guesses/guessed-ends.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { activeBetween, caseWith, says, stream } from '../observe.ts';

const [a, b, c, shop] = [stream('db1'), stream('db2'), stream('db3'), stream('shop')];
const givesUp = (second: number, node: Node, templateId = 1) =>
  says(second, node, 'request-timeout', [], { templateId });

function endsOf(said: Observation[], silent?: Node): string[] {
  const nodes = [a, b, c, shop];
  const activity = new Map(nodes.map((node) => [node, activeBetween(0, node === silent ? 30 : 120)]));
  return guessedEnds(buildModel(caseWith(nodes, said, activity)), []).map(
    ({ observer, subjects }) => `${observer.name} misses ${subjects[0]?.name}`,
  );
}

describe('members that give up waiting and do not say for whom', () => {
  const EACH_OTHER = ['db1 misses db2', 'db2 misses db1'];

  it('mean the only one that does not, where they use the same words', () => {
    expect(endsOf([givesUp(40, b), givesUp(41, c)])).toEqual(['db2 misses db1', 'db3 misses db1']);
  });
  it('mean each other where each has the words of its own end', () => {
    expect(endsOf([givesUp(40, a), givesUp(41, b, 2)])).toEqual(EACH_OTHER);
  });
  it('mean each other where the later one was silent until then', () => {
    expect(endsOf([givesUp(40, a), givesUp(70, b, 2)], b)).toEqual(EACH_OTHER);
  });
  it.each([
    ['the later one was at work meanwhile', [givesUp(40, a), givesUp(70, b, 2)]],
    ['they are of different software', [givesUp(40, a), givesUp(41, shop, 2)]],
    ['all do: they wait for another', [a, b, c].map((node) => givesUp(40, node))],
    [
      'they do so again and again',
      [40, 45, 50].flatMap((second) => [givesUp(second, b), givesUp(second, c)]),
    ],
  ])('mean nobody where %s', (_, said) => {
    expect(endsOf(said)).toEqual([]);
  });
});
