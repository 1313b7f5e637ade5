import { describe, expect, it } from 'vitest';
import { ago, CRASHING, env, listOf, pod, service, workload } from '../objects/build-objects.ts';
import { diagnoseFiles } from './diagnose-files.ts';

/** `web` calls `orders`, and its latency rises five minutes before the state is saved. */
function filesWith(orders: object) {
  const rows = Array.from({ length: 60 }, (_, i) => {
    const noise = Math.sin(i * i);
    return `${ago(600 - 10 * i)},${((i < 30 ? 20 : 900) + noise).toFixed(2)},${(30 + noise).toFixed(2)}`;
  });
  return {
    'state.json': listOf([
      workload('web', 1, 1),
      pod('web-0', { app: env({ ORDERS_URL: 'http://orders:80' }) }),
      workload('orders', 1, 1),
      pod('orders-0', orders),
      service('orders'),
    ]),
    'metrics.csv': `time,web:latency_ms,mail:latency_ms\n${rows.join('\n')}\n`,
  };
}

describe('suspects', () => {
  it('names a crashing callee, and not the caller whose metrics show it', async () => {
    const { suspects } = await diagnoseFiles(filesWith({ state: CRASHING }));
    expect(suspects).toMatchObject([{ component: 'orders', suffering: ['web'] }]);
  });

  it('names the caller if its callee is fine', async () => {
    const { suspects } = await diagnoseFiles(filesWith({}));
    expect(suspects.map(({ component }) => component)).toEqual(['web']);
  });
});
