import { Readable } from 'node:stream';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { limitRequests, type OversizedRequest } from '#app/service/request-limit';

const LIMIT = 3000;
const BIG = 'é'.repeat(LIMIT);

async function filter(lines: readonly string[], chunkBytes = 500) {
  const bytes = Buffer.from(lines.map((line) => `${line}\n`).join(''));
  const chunks: Buffer[] = [];
  for (let at = 0; at < bytes.length; at += chunkBytes) chunks.push(bytes.subarray(at, at + chunkBytes));
  const dropped: OversizedRequest[] = [];
  const stream = Readable.from(chunks).pipe(limitRequests((request) => dropped.push(request), LIMIT));
  return { passed: (await stream.toArray()).map(String), dropped };
}

describe('limitRequests', () => {
  it.each<[string, object, string | number | undefined]>([
    ['first', { id: 0, method: 'm', params: { text: BIG } }, 0],
    ['second', { jsonrpc: '2.0', id: 'a,"}', params: { text: BIG } }, 'a,"}'],
    ['last', { method: 'm', params: { id: 1, text: BIG }, jsonrpc: '2.0', id: 7 }, 7],
    ['last but one', { params: { text: BIG, id: 1 }, id: 7, jsonrpc: '2.0' }, 7],
    ['only in the parameters', { params: { a: 1, id: 1, text: BIG, inner: { b: 1, id: 2 } } }, undefined],
    ['only in a string', { params: { text: `${BIG},"id":5}` } }, undefined],
    ['between two large members', { a: BIG, id: 7, b: BIG }, undefined],
  ])('reports an oversized request whose id is %s', async (_where, request, id) => {
    const line = JSON.stringify(request);
    expect(await filter([line])).toEqual({ passed: [], dropped: [{ id, bytes: Buffer.byteLength(line) }] });
  });

  it('passes exactly the lines within the limit, however the input is chunked', async () => {
    const length = fc.oneof(fc.nat(3 * LIMIT), fc.constantFrom(0, LIMIT, LIMIT + 1));
    await fc.assert(
      fc.asyncProperty(
        fc.array(length, { maxLength: 6 }),
        fc.integer({ min: 7, max: 9000 }),
        async (lengths, size) => {
          const lines = lengths.map((bytes, i) => String(i).repeat(bytes));
          const { passed, dropped } = await filter(lines, size);
          expect(passed).toEqual(lines.filter((line) => line.length <= LIMIT).map((line) => `${line}\n`));
          expect(dropped.map(({ bytes }) => bytes)).toEqual(lengths.filter((bytes) => bytes > LIMIT));
        },
      ),
      { seed: 1, numRuns: 100 },
    );
  });
});
