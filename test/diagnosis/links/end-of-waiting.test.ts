import { describe, expect, it } from 'vitest';
import { endOfWaiting } from '../../../src/diagnosis/links/end-of-waiting.ts';
import type { Edge } from '../../../src/diagnosis/links/reachability.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { says, stream } from '../observe.ts';
import { atSecond } from '../write-log.ts';

const [gate, desk, till, shelf] = ['gate', 'desk', 'till', 'shelf'].map(stream) as [Node, Node, Node, Node];

/** One waits in vain for another every two seconds, from one to another. */
function waits(observer: Node, subject: Node, fromS = 10, toS = 40, signal = 'request-timeout'): Edge[] {
  const edges: Edge[] = [];
  for (let second = fromS; second < toS; second += 2) {
    const seen = says(second, observer, signal, [subject]);
    edges.push({ observer, subject, timeMs: atSecond(second), seen });
  }
  return edges;
}

/** Who is still said to be waited for. */
function waitedFor(...lists: Edge[][]): string[] {
  const edges = lists.flat().sort((a, b) => a.timeMs - b.timeMs);
  const left = endOfWaiting({ edges, startMs: atSecond(10), endMs: edges.at(-1)?.timeMs ?? 0 }).edges;
  return [...new Set(left.map(({ subject }) => subject.name))].sort();
}

describe('end-of-waiting', () => {
  it('keeps the end of a chain, where the one in the middle waits for it all the time', () => {
    expect(waitedFor(waits(gate, desk), waits(desk, till))).toEqual(['till']);
    expect(waitedFor(waits(gate, desk), waits(desk, gate), waits(desk, till), waits(desk, till))).toEqual([
      'till',
    ]);
  });

  it('keeps the one in the middle where it soon has nothing more to wait for: it gets no requests', () => {
    expect(waitedFor(waits(gate, desk), waits(desk, till, 10, 16))).toEqual(['desk', 'till']);
  });

  it('keeps all where one waits for several, or two for each other', () => {
    expect(waitedFor(waits(gate, desk), waits(desk, till), waits(desk, shelf))).toEqual([
      'desk',
      'shelf',
      'till',
    ]);
    expect(waitedFor(waits(gate, desk), waits(desk, gate))).toEqual(['desk', 'gate']);
  });

  it('keeps all where connections broke, which tell of links themselves', () => {
    const broken = waits(gate, desk, 10, 40, 'connection-timeout');
    expect(waitedFor(broken, waits(desk, till))).toEqual(['desk', 'till']);
  });
});
