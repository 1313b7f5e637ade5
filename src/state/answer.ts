/** The answer of `compare_state`, and how it is cut to size. */
import { MAX_QUOTE_CHARS, truncateText } from '../common/safety/quote-line.ts';
import { jsonBytes, sanitize } from '../common/safety/safe-output.ts';
import { type DifferenceRow, describeDifference } from './describe.ts';
import type { Difference } from './differences.ts';
import type { Relation } from './relation.ts';

interface Omission {
  what: string;
  count?: number;
  see?: { tool: string; arguments: Record<string, unknown> };
}

export interface StateAnswer {
  /** `unknown` if a limit cut the comparison short before it found a difference. */
  verdict: 'equal' | 'lagging' | 'diverged' | 'unknown';
  summary: string;
  partial?: boolean;
  root: string;
  nodes: string[];
  /** The file of each node, in the same order. Absent if the files are named after the nodes. */
  files?: string[];
  groups: string[][];
  totals?: Partial<Record<Relation, number>>;
  differences?: DifferenceRow[];
  /** The fields that were taken to identify the rows of lists. */
  inferred_keys?: string[];
  ignored?: string[];
  warnings?: string[];
  omissions?: Omission[];
}

/** A comparison before it is cut to size. */
export interface Comparison {
  answer: StateAnswer;
  /** The requested page of differences, and the number of those after it. */
  page: readonly Difference[];
  later: number;
  /** Set if most differences are in one field. */
  commonField?: { name: string; count: number };
  /** The files that a limit left unread, after one that was read. */
  remaining?: string[];
}

/** The upper limit of `max_bytes`. */
const MAX_BYTES = 40_000;
/** Limits of a value, tried in order until the first difference fits. */
const VALUE_CHARS = [MAX_QUOTE_CHARS, 100, 40];
/** Limits of the lists around the differences, tried in order until those take at most half of the answer. */
const LIST_LENGTHS = [Infinity, 100, 30, 10, 3, 1];

/**
 * Fits the differences into `maxBytes`, and says what was left out.
 * @param call the arguments of the call, for the follow-up calls
 */
export function fitStateAnswer(
  comparison: Comparison,
  maxBytes: number,
  call: Readonly<Record<string, unknown>> & { offset?: number },
): StateAnswer {
  const { answer, page, later, commonField, remaining } = comparison;
  const see = (changes: Record<string, unknown>): Pick<Omission, 'see'> => {
    const merged = { ...call, ...changes };
    return jsonBytes(merged) > maxBytes / 5 ? {} : { see: { tool: 'compare_state', arguments: merged } };
  };
  const larger = maxBytes < MAX_BYTES ? see({ max_bytes: MAX_BYTES }) : {};
  const unread: Omission[] = remaining
    ? [
        {
          what: 'snapshots that were not read',
          count: remaining.length - 1,
          ...(answer.nodes.length > 1 && see({ paths: remaining })),
        },
      ]
    : [];
  let frame = answer;
  for (const length of LIST_LENGTHS) {
    frame = limitLists(answer, length, larger);
    if (sizeOf(frame) <= maxBytes / 2) break;
  }
  const build = (differences: DifferenceRow[], more: Omission[] = []): StateAnswer => {
    const count = page.length - differences.length + later;
    const offset = (call.offset ?? 0) + differences.length;
    const field = commonField
      ? ` (${commonField.count} of all are in the field ${truncateText(commonField.name, 60)})`
      : '';
    const next = differences.length > 0 ? see({ offset }) : larger;
    const rest = count > 0 ? [{ what: `further differences${field}`, count, ...next }] : [];
    const { omissions = [], inferred_keys, ignored, warnings, ...head } = frame;
    const all = [...unread, ...rest, ...more, ...omissions];
    return {
      ...head,
      differences,
      ...(inferred_keys && { inferred_keys }),
      ...(ignored && { ignored }),
      ...(warnings && { warnings }),
      ...(all.length > 0 && { omissions: all }),
    };
  };
  const rows: DifferenceRow[] = [];
  let bytes = 0;
  for (const difference of page) {
    if (bytes > maxBytes) break;
    const row = describeDifference(difference, answer.nodes);
    rows.push(row);
    bytes += jsonBytes(row);
  }
  while (rows.length > 0 && (jsonBytes(build(rows)) > maxBytes || sizeOf(build(rows)) > maxBytes)) rows.pop();
  const [first] = page;
  if (rows.length > 0 || first === undefined) return build(rows);
  for (const length of LIST_LENGTHS) {
    for (const chars of VALUE_CHARS) {
      const full = describeDifference(first, answer.nodes, chars);
      const values = full.values
        .slice(0, Math.max(2, length))
        .map((row) => ({ ...row, nodes: row.nodes.slice(0, length) }));
      const count = first.sides.length - values.reduce((sum, row) => sum + row.nodes.length, 0);
      const row = { ...full, ...(full.behind && { behind: full.behind.slice(0, length) }), values };
      const fitted = build([row], count > 0 ? [{ what: 'nodes in the difference shown', count }] : []);
      if (sizeOf(fitted) <= maxBytes) return fitted;
    }
  }
  return build([]);
}

/** Masking and cleaning can make a text longer. */
function sizeOf(answer: StateAnswer): number {
  return jsonBytes(sanitize(answer));
}

function limitLists(answer: StateAnswer, length: number, see: Pick<Omission, 'see'>): StateAnswer {
  const limited = {
    ...answer,
    groups: answer.groups.slice(0, length).map((group) => group.slice(0, length)),
  };
  const cut: string[] = [];
  let count = answer.groups.flat().length - limited.groups.flat().length;
  if (count > 0) cut.push('groups');
  for (const name of ['nodes', 'files', 'inferred_keys', 'ignored', 'warnings'] as const) {
    const list = answer[name];
    if (list === undefined || list.length <= length) continue;
    limited[name] = list.slice(0, length);
    count += list.length - length;
    cut.push(name);
  }
  return count === 0
    ? answer
    : { ...limited, omissions: [{ what: `items of ${cut.join(', ')}`, count, ...see }] };
}
