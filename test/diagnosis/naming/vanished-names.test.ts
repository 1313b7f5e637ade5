import { describe, expect, it } from 'vitest';
import { tellVanishedNames } from '../../../src/diagnosis/naming/vanished-names.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { caseWith, says, speaker } from '../observe.ts';

const [store1, store2, store3] = [speaker('store1'), speaker('store2'), speaker('store3')];
const ledger = speaker('ledger');

/** What is told of lookups, each by second, caller and whom it sought; `writing`: whose logs go on all the time. */
function told(lookups: [number, Node, Node][], writing: Node[]): string[] {
  const seen = lookups.map(([second, caller, sought]) => says(second, caller, 'dns-failure', [sought]));
  return tellVanishedNames(caseWith(writing, seen)).observations.map(({ signal }) => signal);
}

describe('names that are not found', () => {
  it('are those of a fellow that is gone, where it writes nothing', () => {
    expect(
      told(
        [
          [60, store1, store3],
          [61, store2, store3],
        ],
        [store1, store2],
      ),
    ).toEqual(['connection-refused', 'connection-refused']);
  });
  it('are the fault of the lookup where the fellow goes on writing, or another that writes is not found either', () => {
    expect(told([[60, store1, store3]], [store1, store2, store3])).toEqual(['dns-failure']);
    expect(
      told(
        [
          [60, store1, store3],
          [61, store1, store2],
        ],
        [store1, store2],
      ),
    ).toEqual(['dns-failure', 'dns-failure']);
  });
  it('are the fault of the lookup where a third finds the quiet fellow in its role meanwhile', () => {
    const lookups = [60, 70].map((second) => says(second, store1, 'dns-failure', [store3]));
    const input = caseWith([store1, ledger], [...lookups, says(65, ledger, 'leader-seen', [store3])]);
    expect(tellVanishedNames(input)).toBe(input);
  });
  it('are the fault of the lookup where another software is sought, or the caller has only just begun', () => {
    expect(told([[60, store1, ledger]], [store1, store2])).toEqual(['dns-failure']);
    expect(told([[4, store1, store3]], [store1, store2])).toEqual(['dns-failure']);
  });
});
