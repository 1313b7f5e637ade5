import { AnomalyList } from '../anomaly-list.ts';
import type { Check } from '../check.ts';
import { functionOf } from '../objects/models/function-names.ts';
import type { Operation } from '../operation.ts';
import type { HistoryRequest } from '../request.ts';
import { conclude } from './conclude.ts';

/** Running totals of increments and decrements, of the operations invoked and of those completed. */
interface Sums {
  addedByCalled: number;
  addedByEnded: number;
  takenByCalled: number;
  takenByEnded: number;
}

/** Every read of a counter must lie between the lowest and the highest value possible while it ran. */
export function checkCounter(operations: readonly Operation[], request: HistoryRequest): Check {
  const moments: { at: number; operation: Operation; ends: boolean }[] = [];
  for (const operation of operations) {
    if (operation.outcome === 'fail') continue;
    moments.push({ at: operation.calledAt, operation, ends: false });
    if (operation.outcome === 'ok') moments.push({ at: operation.endedAt, operation, ends: true });
  }
  moments.sort((a, b) => a.at - b.at || Number(a.ends) - Number(b.ends));
  const anomalies = new AnomalyList();
  const sums: Sums = { addedByCalled: 0, addedByEnded: 0, takenByCalled: 0, takenByEnded: 0 };
  const atCall = new Map<Operation, Sums>();
  const initial = typeof request.initialValue === 'number' ? request.initialValue : 0;
  let reads = 0;
  for (const { operation, ends } of moments) {
    const f = functionOf(operation, ['add', 'decrement', 'read'], 'counter');
    if (f !== 'read') {
      const amount = (typeof operation.input === 'number' ? operation.input : 1) * (f === 'add' ? 1 : -1);
      const sum =
        amount > 0 ? (ends ? 'addedByEnded' : 'addedByCalled') : ends ? 'takenByEnded' : 'takenByCalled';
      sums[sum] += amount;
      continue;
    }
    if (!ends) atCall.set(operation, { ...sums });
    const before = atCall.get(operation);
    if (!ends || before === undefined) continue;
    reads += 1;
    const low = initial + before.addedByEnded + sums.takenByCalled;
    inspect(operation, low, initial + sums.addedByCalled + before.takenByEnded, anomalies);
  }
  return conclude(anomalies, reads);
}

function inspect(read: Operation, low: number, high: number, anomalies: AnomalyList): void {
  const { output, process, endLine, line } = read;
  if (typeof output !== 'number' || (output >= low && output <= high)) return;
  const who = `process ${process} (line ${endLine ?? line}) read ${output}`;
  if (output < low)
    anomalies.add(
      'lost-update',
      [read],
      () => `${who}, but the counter was at least ${low}: increments were lost or not yet visible`,
    );
  else anomalies.add('counted-twice', [read], () => `${who}, but the counter was at most ${high}`);
}
