import { describe, expect, it } from 'vitest';
import { eventsOfText } from '../../../../src/logs/read-events.ts';
import {
  NameSearch,
  newShapeNames,
  newStreamNames,
} from '../../../../src/old-diagnosis/records/pass/name-search.ts';
import { type IdentityHints, newIdentityHints } from '../../../../src/system/identity-hints.ts';

/** Offers the records of one shape in each of several streams, and returns what each stream had searched. */
function search(
  names: NameSearch,
  streams: number,
  messagesOf: (stream: number) => string[],
): { searched: number; hints: IdentityHints }[] {
  const shape = newShapeNames();
  return Array.from({ length: streams }, (_, i) => {
    const [stream, hints] = [newStreamNames(), newIdentityHints()];
    const lines = messagesOf(i).map((message) => `2026-03-01T10:00:00Z INFO ${message}`);
    for (const event of eventsOfText(lines.join('\n')).events)
      if (names.wants(shape, stream)) names.read(shape, stream, event, hints);
    return { searched: stream.searched, hints };
  });
}

const tenTimes = (message: (i: number) => string): string[] =>
  Array.from({ length: 10 }, (_, i) => message(i));

describe('the search for node names', () => {
  it('reads the first records of a shape in every stream within the allowance', () => {
    const streams = search(new NameSearch(), 4, () => tenTimes(() => 'cache refreshed'));
    expect(streams.map(({ searched }) => searched)).toEqual([3, 3, 3, 3]);
  });
  it('gives up on a shape without hints past the allowance', () => {
    const streams = search(new NameSearch(0), 4, () => tenTimes(() => 'cache refreshed'));
    expect(streams.map(({ searched }) => searched)).toEqual([2, 0, 0, 0]);
  });
  it('still finds what each of many nodes says about itself', () => {
    const streams = search(new NameSearch(0), 300, (i) => [`starting with node_id=${i}`]);
    expect(streams.map(({ hints }) => [...(hints.self.get('nodeid')?.keys() ?? [])])).toEqual(
      streams.map((_, i) => [`#${i}`]),
    );
  });
  it('reads fewer mentions of others per stream as streams are added, but some in each', () => {
    const streams = search(new NameSearch(0), 300, () => tenTimes((i) => `ping from 10.0.0.${i + 1}`));
    expect(streams[0]?.hints.addresses.size).toBe(10);
    expect(streams.at(-1)?.hints.addresses.size).toBe(4);
  });
});
