import { describe, expect, it } from 'vitest';
import { dropPerClientIds } from '../../../../src/diagnosis/facts/cross-stream/counters.ts';
import { collect, every, ofKind, record, START_MS } from '../record.ts';

const SPAN = { startMs: START_MS, endMs: START_MS + 60_000 };
/** Handles orders, some of which repeat in the second half. `more` adds fields. */
const handled = (more: (i: number) => Record<string, unknown>) =>
  every(0.5, 0, 60, (seconds, i) =>
    record(seconds, 'handled', { ...more(i), orderId: `o-${i > 60 && i % 3 === 0 ? i - 20 : i}` }),
  );
const withTask = handled((i) => ({ taskId: `t-${i}-af` }));
/** Requests from clients that each number their own orders. */
const asked = (clients: number) =>
  Array.from({ length: clients }, (_, n) =>
    every(0.5, 0, 60, (seconds, i) => record(seconds + n / 10, 'asked', { orderId: `o-${i}` })),
  )
    .flat()
    .sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0));

function duplicates(clients: number, work = withTask) {
  const worker = collect(work, 'worker');
  dropPerClientIds([worker, collect(asked(clients), 'clients')]);
  return ofKind('duplicate', worker.facts(SPAN));
}

describe('ids that clients number independently', () => {
  it('are dropped, because a repeat belongs to another client', () => {
    expect(duplicates(3)).toEqual([]);
  });

  it('are kept if a single client logs each once', () => {
    expect(duplicates(1)).toHaveLength(1);
  });

  it('are kept if the records have no other id', () => {
    expect(
      duplicates(
        3,
        handled(() => ({})),
      ),
    ).toHaveLength(1);
  });
});
