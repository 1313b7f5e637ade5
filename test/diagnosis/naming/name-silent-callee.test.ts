import { describe, expect, it } from 'vitest';
import type { NodeFact } from '../../../src/diagnosis/case.ts';
import { nameSilentCallee } from '../../../src/diagnosis/naming/name-silent-callee.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { activeBetween, caseWith, says, stream } from '../observe.ts';
import { atSecond } from '../write-log.ts';

const shop = stream('shop');
const mill = stream('mill');
const store = stream('store');
const barn = stream('barn');

function silent(node: Node, fromS: number, toS: number, surprise = 4): NodeFact {
  const at = (second: number) => ({ file: `${node.name}.log`, line: 1, timeMs: atSecond(second), text: 'x' });
  return {
    kind: 'silence',
    node,
    stream: node.name,
    startMs: atSecond(fromS),
    endMs: atSecond(toS),
    gapMs: (toS - fromS) * 1_000,
    typicalGapMs: 200,
    expected: 50,
    surprise,
    before: at(fromS),
    after: at(toS),
    excerpts: [],
  };
}

/** What `shop` sent never came to a node. */
function lost(node: Node, fromS: number, toS: number, missing: number): NodeFact {
  const kind = { templateId: 1, ids: 100 };
  return {
    kind: 'missing-answer',
    ofSender: false,
    node,
    stream: node.name,
    startMs: atSecond(fromS),
    endMs: atSecond(toS),
    field: 'order',
    sent: { stream: 'shop', ...kind },
    answered: { stream: node.name, ...kind },
    missing,
    excerpts: [],
  };
}

/** Whom `shop` and `mill` are told to have waited for; each timed out at the seconds given. */
function waitedFor(
  facts: NodeFact[],
  shopS: number[],
  millS: number[],
  others: [number, Node][] = [],
): string[] {
  const timeouts = [
    ...shopS.map((second) => [second, shop] as const),
    ...millS.map((second) => [second, mill] as const),
    ...others,
  ].map(([second, node]) => says(second, node, 'request-timeout'));
  const input = { ...caseWith([shop, mill, store, barn], timeouts), facts };
  const named = nameSilentCallee(input).observations.flatMap(({ subjects }) => subjects);
  return [...new Set(named.map(({ name }) => name))];
}

describe('timeouts that name nobody', () => {
  it('are of the only node that was silent meanwhile', () => {
    expect(waitedFor([silent(store, 50, 66)], [54, 59, 64], [55, 60])).toEqual(['store']);
  });
  it('are nobody’s where two were silent all the time, or one as usual', () => {
    expect(waitedFor([silent(store, 50, 66), silent(barn, 51, 66)], [54, 59, 64], [55, 60])).toEqual([]);
    expect(waitedFor([silent(store, 50, 66, 1)], [54, 59, 64], [55, 60])).toEqual([]);
  });
  it('are nobody’s where the same callers time out at other times as well', () => {
    expect(waitedFor([silent(store, 50, 66)], [20, 54, 59, 64], [55, 60])).toEqual([]);
  });
  it('are nobody’s where one caller alone times out, or the silent node does so itself', () => {
    expect(waitedFor([silent(store, 50, 66)], [54, 59, 64], [])).toEqual([]);
    expect(waitedFor([silent(store, 50, 66)], [54, 59, 64], [55, 60], [[66, store]])).toEqual([]);
  });
  it('are of the silent node where one caller writes nothing else meanwhile', () => {
    const timeouts = [54, 59, 64].map((second) => says(second, shop, 'request-timeout'));
    const input = { ...caseWith([shop, store], timeouts), facts: [silent(store, 50, 66)] };
    const activity = new Map(input.activity).set(shop, { ...activeBetween(0, 120), count: () => 3 });
    const named = nameSilentCallee({ ...input, activity }).observations.flatMap(({ subjects }) => subjects);
    expect(new Set(named)).toEqual(new Set([store]));
  });
  it('are of the silent node that never got what one caller sent, though others are silent over it', () => {
    const silences = [silent(store, 50, 66), silent(barn, 50, 66)];
    const shopS = [54, 59, 64];
    expect(waitedFor([...silences, lost(store, 51, 65, 12)], shopS, [])).toEqual(['store']);
    expect(waitedFor([...silences, lost(store, 51, 65, 1)], shopS, [])).toEqual([]);
    expect(waitedFor([...silences, lost(store, 51, 65, 12), lost(barn, 51, 65, 12)], shopS, [])).toEqual([]);
  });
  it('are nobody’s further where a record beside each says whom its stream lost', () => {
    const lost = [54, 59, 64].flatMap((second) => [
      says(second, shop, 'connection-timeout'),
      says(second, shop, 'peer-unreachable', [barn]),
      says(second, mill, 'connection-timeout'),
      says(second, mill, 'peer-unreachable', [barn]),
    ]);
    const input = { ...caseWith([shop, mill, store, barn], lost), facts: [silent(store, 50, 66)] };
    const named = nameSilentCallee(input).observations.flatMap(({ subjects }) => subjects);
    expect(new Set(named)).toEqual(new Set([barn]));
  });
});
