import { describe, expect, it } from 'vitest';
import { diagnoseFiles } from '../diagnosis/diagnose-files.ts';
import { call, START_MS, serve, spansOf } from '../requests/table/build-spans.ts';

const POINTS = 48;

/** A table with a point every five seconds. Each column is a function of the point's number. */
function tableOf(columns) {
  const rows = Array.from({ length: POINTS }, (_, i) => [
    new Date(START_MS + i * 5_000).toISOString(),
    ...Object.values(columns).map((valueAt) => valueAt(i) * (1 + ((i * 7) % 5) / 100) || ''),
  ]);
  const header = Object.keys(columns).map((name) => `"${name.replaceAll('"', '""')}"`);
  return [['time', ...header], ...rows].map((row) => `${row.join(',')}\n`).join('');
}
const step =
  (before, during, at = 24) =>
  (i) =>
    i < at ? before : during;
const flat = (value) => () => value;

describe('metrics alone', () => {
  it('follow the calls of a graph to a throttled store', async () => {
    const answer = await diagnoseFiles({
      'm.csv': tableOf({
        'web:latency_ms': step(30, 400),
        'cart:latency_ms': step(5, 350),
        'redis:cpu_throttled_ratio': step(0.01, 0.7),
        'batch:memory_mb': step(100, 300),
      }),
      'graph.csv': 'source,target\nweb,cart\ncart,redis\n',
    });
    expect(answer.suspects).toMatchObject([
      { component: 'redis', suffering: expect.arrayContaining(['cart', 'web']) },
    ]);
    expect(answer.verdict).not.toContain('memory_mb');
  });

  it('show a latency that ramps smoothly to a plateau after a cold start', async () => {
    const ramp = (i) => Math.max(5, 150 - 50 * i, Math.min(240, 60 * (i - 18), 60 * (44 - i)));
    const { suspects } = await diagnoseFiles({
      'm.csv': tableOf({ 'cart:p90latency': ramp, 'web:p90latency': flat(9) }),
    });
    expect(suspects).toMatchObject([{ component: 'cart' }]);
  });

  it.each([
    ['a warm-up', step(300, 5, 6)],
    ['a recovery', step(300, 5)],
    ['a latency that ends with its requests', step(5, Number.NaN)],
  ])('are quiet about %s', async (_, latency) => {
    const answer = await diagnoseFiles({
      'm.csv': tableOf({ 'cart:latency_ms': latency, 'cart:cpu': flat(3), 'cart:rps': flat(9) }),
    });
    expect([answer.episodes, answer.suspects, answer.changes]).toEqual([undefined, undefined, undefined]);
  });
});

it('shows beside spans what moved at the onset on the suspect, saturation first', async () => {
  const answer = await diagnoseFiles({
    'spans.json': spansOf(240, (_, isLate) =>
      serve('web', '/', { parts: [call('web', serve('cart', '/', { ms: isLate ? 700 : 3 }))] }),
    ),
    'm.csv': tableOf({
      'cart:threads': step(10, 40),
      'cart:pool_pending': step(0.01, 30),
      'cart:heap_space_used_bytes': step(1e6, 9e6),
      'cart:cpu_cores': step(4, 1),
      'cart:open_fds': step(10, 90, 44),
      'mail:cpu_cores': step(1, 4),
    }),
  });
  expect(answer.suspects[0].why.join()).toContain('pool_pending');
  expect(answer.verdict).not.toContain('threads');
  expect(answer.page).not.toContain('heap_space');
});
