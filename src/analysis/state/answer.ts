/**
 * Cuts the answer of `compare_state` to its size limit. Differences are dropped from the end, and if even the
 * first one is too large, its values and lists of nodes are shortened. A snapshot is the file with one node's
 * state.
 */

import { memoize } from '#common/collections';
import { sumBy } from '#common/counting';
import type { Omission, OmissionList } from '#common/omission';
import { MAX_QUOTE_CHARS } from '#common/safety/quote-line';
import { jsonBytes } from '#common/safety/safe-output';
import { truncateText } from '#common/shorten';
import { leadingRows } from '#common/size/choose-rows';
import { fitToSize, MAX_ANSWER_BYTES } from '#common/size/fit-to-size';
import type { DifferenceRow, StateAnswer } from './answer-schema.ts';
import { describeDifference } from './describe.ts';
import type { StateDifference } from './differences.ts';
import type { Value } from './value.ts';

/** A comparison before it is cut to size. */
export interface StateComparison {
  answer: StateAnswer;
  /** The requested page of differences, and the number of those after it. */
  page: readonly StateDifference[];
  later: number;
  /** The snapshots, which show whether a value is secret. */
  trees: readonly Value[];
  /** Set if most differences are in one field. */
  commonField?: { name: string; count: number };
  /**
   * The files for a follow-up call: one that was read, to compare with, and then those that a limit left
   * unread.
   */
  remaining?: string[];
}

/** Limits of a value, tried in order until the first difference fits. */
const VALUE_CHARS = [MAX_QUOTE_CHARS, 100, 40];
/** Limits of the lists around the differences, tried in order until those take at most half of the answer. */
const LIST_LENGTHS = [Infinity, 100, 30, 10, 3, 1];

/** The limits on a difference that is too large on its own. */
interface Abridgment {
  length: number;
  chars: number;
}

const ABRIDGMENTS = LIST_LENGTHS.flatMap((length) => VALUE_CHARS.map((chars) => ({ length, chars })));

/**
 * Fits the differences into `maxBytes`, and says what was left out.
 * @param call the arguments of the call, for the follow-up calls
 */
export function fitStateAnswer(
  comparison: StateComparison,
  maxBytes: number,
  call: Readonly<Record<string, unknown>> & { offset?: number },
): StateAnswer {
  const { answer, page, later, trees, commonField, remaining } = comparison;
  const see = (changes: Record<string, unknown>): Pick<Omission, 'see'> => {
    const merged = { ...call, ...changes };
    return jsonBytes(merged) > maxBytes / 5 ? {} : { see: { tool: 'compare_state', arguments: merged } };
  };
  const larger = maxBytes < MAX_ANSWER_BYTES ? see({ max_bytes: MAX_ANSWER_BYTES }) : {};
  const {
    omissions: cutLists = [],
    inferred_keys,
    ignored,
    warnings,
    ...head
  } = fitToSize(maxBytes / 2, {
    caps: { length: Infinity },
    reductions: LIST_LENGTHS.map((length) => ({ length })),
    build: ({ length }) => limitLists(answer, length, larger),
    measure: jsonBytes,
  });
  const field = commonField
    ? ` (${commonField.count} of all differences are in the field ${truncateText(commonField.name, 60)})`
    : '';
  const describe = memoize((difference: StateDifference) =>
    describeDifference(difference, answer.nodes, trees),
  );
  const rows = Math.max(1, leadingRows(page, maxBytes, describe).length);
  return fitToSize<{ rows: number; abridgment?: Abridgment }, StateAnswer>(maxBytes, {
    caps: { rows },
    reductions: [
      { shrink: 'rows', to: 1 },
      ...ABRIDGMENTS.map((abridgment) => ({ abridgment })),
      { rows: 0 },
    ],
    build({ rows, abridgment }, omitted) {
      const shown = page.slice(0, rows);
      if (remaining)
        omitted.add({
          what: 'snapshots that were not read',
          count: remaining.length - 1,
          ...(answer.nodes.length > 1 && see({ paths: remaining })),
        });
      omitted.add({
        what: `further differences${field}`,
        count: page.length - shown.length + later,
        ...(shown.length > 0 ? see({ offset: (call.offset ?? 0) + shown.length }) : larger),
      });
      const differences = shown.map((difference) =>
        abridgment ? abridge(difference, comparison, abridgment, omitted) : describe(difference),
      );
      for (const omission of cutLists) omitted.add(omission);
      return {
        ...head,
        differences,
        ...(inferred_keys && { inferred_keys }),
        ...(ignored && { ignored }),
        ...(warnings && { warnings }),
      };
    },
    measure: jsonBytes,
  });
}

function abridge(
  difference: StateDifference,
  { answer, trees }: StateComparison,
  { length, chars }: Abridgment,
  omitted: OmissionList,
): DifferenceRow {
  const full = describeDifference(difference, answer.nodes, trees, chars);
  const values = full.values
    .slice(0, Math.max(2, length))
    .map((row) => ({ ...row, nodes: row.nodes.slice(0, length) }));
  const shown = sumBy(values, (row) => row.nodes.length);
  omitted.count('nodes in the difference shown', difference.sides.length - shown);
  return { ...full, ...(full.behind && { behind: full.behind.slice(0, length) }), values };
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
