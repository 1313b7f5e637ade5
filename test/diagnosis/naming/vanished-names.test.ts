import { describe, expect, it } from 'vitest';
import type { Observation } from '../../../src/diagnosis/case.ts';
import { tellVanishedNames } from '../../../src/diagnosis/naming/vanished-names.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { activeBetween, caseWith, says, stream } from '../observe.ts';

const [store1, store2, store3] = [stream('store1'), stream('store2'), stream('store3')];
const ledger = stream('ledger');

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
  it('are the fault of the lookup where one member alone finds none of its quiet fellows', () => {
    const lookups = [store2, store3].map((sought): [number, Node, Node] => [60, store1, sought]);
    expect(told(lookups, [store1])).toEqual(['dns-failure', 'dns-failure']);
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

describe('the name of a server whose log ends at second 59', () => {
  const [shop, mail] = [stream('shop'), stream('mail')];
  const lookup = (second: number, caller: Node, sought = ledger) =>
    says(second, caller, 'dns-failure', [sought]);
  const unknown = (second: number, caller: Node): Observation[] => {
    const seen = lookup(second, caller);
    return [seen, { ...seen, signal: 'name-unknown' }];
  };
  const reset = () => says(59.5, shop, 'connection-reset', [ledger]);
  /** Whether no lookup is left as a failure of its own. */
  function wentWithIt(seen: Observation[], lastS = 59): boolean {
    const activity = new Map([shop, mail, store1].map((node) => [node, activeBetween(0, 120)]));
    const input = caseWith([shop, mail, store1, ledger], seen, activity.set(ledger, activeBetween(0, lastS)));
    return tellVanishedNames(input).observations.every(({ signal }) => signal !== 'dns-failure');
  }

  it('went with it where its connections were reset just before', () => {
    expect(wentWithIt([reset(), lookup(60, shop), lookup(70, shop)])).toBe(true);
  });
  it('stays gone while a caller asks again at a slow pace', () => {
    expect(wentWithIt([reset(), ...[60, 120, 180, 240, 300].map((second) => lookup(second, shop))])).toBe(
      true,
    );
  });
  it('went with it where it had said goodbye', () => {
    expect(wentWithIt([says(59, ledger, 'process-stopping'), lookup(80, shop)])).toBe(true);
  });
  it('went with it where the name server knows no such name just then, or says so to several', () => {
    expect(wentWithIt(unknown(60, shop))).toBe(true);
    expect(wentWithIt([...unknown(90, shop), ...unknown(91, mail)])).toBe(true);
  });
  it('went with its readiness where it was waited for in vain before: that is no refusal', () => {
    const seen = [says(55, shop, 'request-timeout', [ledger]), ...unknown(62, shop)];
    const { observations } = tellVanishedNames(caseWith([shop, ledger], seen));
    expect(observations.map(({ signal }) => signal)).toEqual([
      'request-timeout',
      'peer-unreachable',
      'name-unknown',
    ]);
  });
  it('did not where callers waited for it, and then got no answer from the name server', () => {
    const waited = says(55, shop, 'request-timeout', [ledger]);
    expect(wentWithIt([waited, lookup(62, shop), lookup(63, mail)], 120)).toBe(false);
  });
  it('did not where the server writes on', () => {
    expect(wentWithIt([reset(), ...unknown(60, shop), ...unknown(70, mail)], 120)).toBe(false);
  });
  it('did not where the name server gave no answer, and nothing else tells of an end', () => {
    expect(wentWithIt([lookup(60, shop), lookup(61, mail)])).toBe(false);
  });
  it('did not where the caller misses the name of one that runs, too', () => {
    expect(wentWithIt([reset(), lookup(60, shop), lookup(61, shop, store1)])).toBe(false);
  });
  it('did not where the caller lost its connections as it stopped itself', () => {
    expect(wentWithIt([says(59.4, shop, 'process-stopping'), reset(), lookup(61, shop)])).toBe(false);
  });
});
