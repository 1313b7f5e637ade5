// The properties that the conversations of MySQL and MongoDB must have, however they are cut or damaged.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Meaning } from '#experiments/events/meaning';
import { dissect } from '#experiments/protocols/dissect';
import { MAX_MESSAGE_BYTES } from '#experiments/protocols/dissector';
import { split, type Turn, transcript } from './conversation.ts';

const SEED = 20_270_109;
const chunkSizes = fc.array(fc.integer({ min: 1, max: 60 }), { minLength: 1 });

/** The meanings of the messages that are no replies. */
export function meaningsOf(turns: readonly Turn[]): (Meaning | undefined)[] {
  const dissector = dissect();
  const messages = turns.flatMap((turn) => dissector.read(...turn));
  return messages.filter(({ request }) => !request).map(({ words, decode }) => decode?.(words));
}

export function itIsWorded(turns: readonly Turn[], lines: readonly string[]): void {
  it('is worded the same in any chunks', async () => {
    expect(transcript(turns)).toEqual(lines);
    const property = fc.property(chunkSizes, (sizes) => {
      expect(transcript(split(turns, sizes))).toEqual(lines);
    });
    await fc.assert(property, { seed: SEED, numRuns: 30, examples: [[[1]]] });
  });

  it('gives bounded words when it is damaged, with heads that are parts of them', async () => {
    const byte = fc.oneof(fc.nat(255), fc.constantFrom(0, 1, 0x7f, 0xfb, 0xfc, 0xfe, 0xff));
    const changes = fc.array(fc.tuple(fc.nat(), fc.nat(), byte), { minLength: 1, maxLength: 4 });
    const property = fc.property(
      changes,
      fc.uint8Array({ size: 'medium' }),
      chunkSizes,
      (edits, noise, sizes) => {
        const damaged = turns.map(([side, bytes]): Turn => [side, Buffer.from(bytes)]);
        for (const [turn, at, value] of edits) {
          const bytes = damaged[turn % damaged.length]?.[1];
          bytes?.writeUInt8(value, at % bytes.length);
        }
        damaged.push(['client', Buffer.from(noise)], ['server', Buffer.from(noise)]);
        transcript(split(damaged, sizes));
        const dissector = dissect();
        for (const { words, decode } of damaged.flatMap((turn) => dissector.read(...turn))) {
          expect(words.length).toBeLessThanOrEqual(MAX_MESSAGE_BYTES);
          expect(words).toContain(decode?.(words).head ?? '');
        }
      },
    );
    await fc.assert(property, { seed: SEED, numRuns: 300 });
  });
}
