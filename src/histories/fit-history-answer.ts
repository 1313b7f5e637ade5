import { jsonBytes } from '../safety/safe-output.ts';
import type { AnomalyRow, HistoryAnswer, Omission } from './answer.ts';

/** No answer is larger. */
const MOST_BYTES = 40_000;
/** Operations shown of an anomaly, from the usual to what a small answer has room for. */
const MOST_OPERATIONS = [24, 12, 6, 3];
const OMISSION_BYTES = 500;

/**
 * The answer cut to `maxBytes`: of long anomalies the last operations, then fewer anomalies, and an omission that says
 * how much is missing.
 * @param call the arguments that made it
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
  // A history that came with the call is not repeated.
  if (maxBytes < MOST_BYTES && call.path !== undefined)
    first.see = { tool: 'check_history', arguments: { ...call, max_bytes: MOST_BYTES } };
  return { ...fitted, omissions };
}

/** Of the anomalies that both answers have. */
function operationsOf({ anomalies = [], smallest_counterexample: smallest = [] }: HistoryAnswer): number {
  return anomalies.reduce((sum: number, row: AnomalyRow) => sum + row.operations.length, smallest.length);
}
