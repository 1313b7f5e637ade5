import { jsonBytes } from '../safety/safe-output.ts';
import type { AnomalyRow, HistoryAnswer, Omission } from './answer.ts';

/** The upper limit of `max_bytes`. */
const MOST_BYTES = 40_000;
/** Operations shown per anomaly, tried in order until the answer fits. */
const MOST_OPERATIONS = [24, 12, 6, 3];
const OMISSION_BYTES = 500;

/**
 * Truncates an answer to `maxBytes`. Long anomalies lose their earlier operations first; then anomalies are
 * dropped. Omissions report how much is missing.
 * @param call the arguments of the call, for the follow-up call
 */
export function fitHistoryAnswer(
  whole: HistoryAnswer,
  maxBytes: number,
  call: Record<string, unknown>,
): HistoryAnswer {
  const room = maxBytes - OMISSION_BYTES - (maxBytes < MOST_BYTES ? jsonBytes(call) : 0);
  let fitted = whole;
  for (const most of MOST_OPERATIONS) {
    fitted = withOperations(whole, most);
    if (jsonBytes(fitted) <= room) return withOmissions(fitted, whole, maxBytes, call);
  }
  delete fitted.visualization;
  const anomalies = [...(fitted.anomalies ?? [])];
  while (anomalies.length > 1 && jsonBytes({ ...fitted, anomalies }) > room) anomalies.pop();
  return withOmissions({ ...fitted, anomalies }, whole, maxBytes, call);
}

function withOperations(answer: HistoryAnswer, most: number): HistoryAnswer {
  const { anomalies, smallest_counterexample: smallest } = answer;
  return {
    ...answer,
    ...(anomalies && {
      anomalies: anomalies.map((row) => ({ ...row, operations: row.operations.slice(-most) })),
    }),
    ...(smallest && { smallest_counterexample: smallest.slice(-most) }),
  };
}

function withOmissions(
  fitted: HistoryAnswer,
  whole: HistoryAnswer,
  maxBytes: number,
  call: Record<string, unknown>,
): HistoryAnswer {
  const counts: [string, number][] = [
    ['anomalies', (whole.anomalies?.length ?? 0) - (fitted.anomalies?.length ?? 0)],
    ['earlier operations of anomalies', operationsOf(whole) - operationsOf(fitted)],
  ];
  const omissions: Omission[] = counts.flatMap(([what, count]) => (count > 0 ? [{ what, count }] : []));
  const [first] = omissions;
  if (first === undefined) return fitted;
  // An inline history is too large to repeat in a follow-up call.
  if (maxBytes < MOST_BYTES && call.path !== undefined)
    first.see = { tool: 'check_history', arguments: { ...call, max_bytes: MOST_BYTES } };
  return { ...fitted, omissions };
}

function operationsOf({ anomalies = [], smallest_counterexample: smallest = [] }: HistoryAnswer): number {
  return anomalies.reduce((sum: number, row: AnomalyRow) => sum + row.operations.length, smallest.length);
}
