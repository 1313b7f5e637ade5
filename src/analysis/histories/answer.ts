/**
 * Links each type of anomaly that `check_history` finds to a failure pattern of the catalog, and fits the
 * answer to its size limit. Names such as G0 and G1c are those of Adya's isolation anomalies.
 */
import { jsonBytes } from '#common/safety/safe-output';
import { fitToSize, MAX_ANSWER_BYTES } from '#common/size/fit-to-size';
import type { HistoryAnomalyRow, HistoryAnswer } from './answer-schema.ts';

/** The catalog pattern that describes the causes and fixes of each anomaly type. */
export const ANOMALY_PATTERNS: Readonly<Record<string, string>> = {
  'stale-read': 'stale-read',
  'cyclic-versions': 'stale-read',
  'G-single-item-process': 'stale-read',
  'G-single-item-realtime': 'stale-read',
  'lost-update': 'lost-update',
  'aborted-read': 'dirty-read',
  'wrong-total': 'dirty-read',
  'dirty-update': 'dirty-read',
  G1a: 'dirty-read',
  G1b: 'dirty-read',
  G1c: 'dirty-read',
  G0: 'concurrent-update-conflict',
  'G2-item': 'concurrent-update-conflict',
  'incompatible-order': 'state-divergence',
  'long-fork': 'causal-order-violation',
  'causal-order-violation': 'causal-order-violation',
  'G-nonadjacent-item': 'causal-order-violation',
  'duplicate-elements': 'message-duplication',
  'counted-twice': 'message-duplication',
  'delivered-twice': 'message-duplication',
  'out-of-order': 'message-reordering',
};

/** Reserved for the omissions, besides the arguments of their call. */
const OMISSION_BYTES = 500;

/**
 * Truncates an answer to `maxBytes`. Long anomalies lose their earlier operations first; then anomalies are
 * dropped. Omissions report how much is missing.
 * @param call the arguments of the call, for the follow-up call
 */
export function fitHistoryAnswer(
  full: HistoryAnswer,
  maxBytes: number,
  call: Record<string, unknown>,
): HistoryAnswer {
  const canGrow = maxBytes < MAX_ANSWER_BYTES;
  const reserved = OMISSION_BYTES + (canGrow ? jsonBytes(call) : 0);
  const larger = { tool: 'check_history', arguments: { ...call, max_bytes: MAX_ANSWER_BYTES } };
  return fitToSize(maxBytes, {
    caps: { operations: 24, diagram: true, anomalies: full.anomalies?.length ?? 0 },
    reductions: [
      { operations: 12 },
      { operations: 6 },
      { operations: 3 },
      { diagram: false },
      { shrink: 'anomalies', to: 1 },
    ],
    build(caps, omitted) {
      const answer = limitOperations(full, caps.operations);
      if (!caps.diagram) delete answer.visualization;
      if (answer.anomalies) answer.anomalies = omitted.head('anomalies', answer.anomalies, caps.anomalies);
      omitted.count('earlier operations of anomalies', countOperations(full) - countOperations(answer));
      return answer;
    },
    // An inline history is too large to repeat in a follow-up call.
    followUp: (_, index) => (index === 0 && canGrow && call.path !== undefined ? larger : undefined),
    measure: ({ omissions, ...answer }) => jsonBytes(answer) + reserved,
  });
}

function limitOperations(answer: HistoryAnswer, max: number): HistoryAnswer {
  const { anomalies, smallest_counterexample: smallest } = answer;
  return {
    ...answer,
    ...(anomalies && {
      anomalies: anomalies.map((row) => ({ ...row, operations: row.operations.slice(-max) })),
    }),
    ...(smallest && { smallest_counterexample: smallest.slice(-max) }),
  };
}

function countOperations({ anomalies = [], smallest_counterexample: smallest = [] }: HistoryAnswer): number {
  return anomalies.reduce(
    (sum: number, row: HistoryAnomalyRow) => sum + row.operations.length,
    smallest.length,
  );
}
