import { expect, it } from 'vitest';
import { RequestSample } from '../../../../src/diagnosis/records/stores/request-sample.ts';
import { record } from '../../record.ts';

const [busy, quiet] = [{ key: 'busy' }, { key: 'quiet' }];
const LIMITS = { any: 1_000, errors: 100 };

function offer(sample: RequestSample, stream: { key: string }, count: number): void {
  for (let n = 0; n < count; n++) sample.offer(stream, 'a.log', record(n, String(n)), () => undefined);
}

const numbersIn = (sample: RequestSample, key: string): number[] =>
  sample
    .logs()
    .flatMap(({ stream, lines }) => (stream === key ? lines : []))
    .map(({ record }) => ('raw' in record ? Number(record.raw) : Number.NaN));

it('keeps a quiet log whole and samples a busy one evenly, within the limit', () => {
  const sample = new RequestSample(LIMITS);
  offer(sample, busy, 50_000);
  offer(sample, quiet, 100);
  const kept = numbersIn(sample, 'busy');
  expect(numbersIn(sample, 'quiet')).toHaveLength(100);
  expect(kept.length).toBeLessThanOrEqual(905);
  expect(kept.length / (sample.logs()[0]?.rate ?? 1)).toBeCloseTo(50_000, -3);
  for (const isInPart of [(n: number) => n < 12_500, (n: number) => n % 4 === 1])
    expect(kept.filter(isInPart).length / kept.length).toBeCloseTo(0.25, 1);
});

it('does not depend on the order of the logs', () => {
  const [first, second] = [new RequestSample(LIMITS), new RequestSample(LIMITS)];
  offer(first, busy, 5_000);
  offer(first, quiet, 700);
  offer(second, quiet, 700);
  offer(second, busy, 5_000);
  for (const key of ['busy', 'quiet']) expect(numbersIn(first, key)).toEqual(numbersIn(second, key));
});

it('forgets a discarded scan', () => {
  const sample = new RequestSample(LIMITS);
  offer(sample, busy, 900);
  sample.discard(busy);
  offer(sample, quiet, 900);
  expect(sample.logs()).toMatchObject([{ stream: 'quiet', rate: 1 }]);
});
