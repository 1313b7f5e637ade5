/**
 * Words what the comparison did not count as a difference, such as a field that only names the node, so that
 * the answer can disclose it.
 */

import { plural } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { listNames } from './describe.ts';
import type { StateSnapshot } from './identity.ts';
import type { Relaxation } from './normalize.ts';
import { formatPath } from './path.ts';
import { memberOf, type Value } from './value.ts';

/** A field or column that describes the snapshots, with its value in each. */
export interface SkippedField {
  path: string;
  values: (Value | undefined)[];
}

const RELAXATIONS: Readonly<Record<Relaxation, string>> = {
  numbers: 'the spelling of numbers',
  blanks: 'blanks around values',
  empty: 'null against "" or no field',
};
const MAX_NAME_CHARS = 40;

/** @param ignored the paths of the fields that are not data */
export function skippedFields(
  snapshots: readonly StateSnapshot[],
  ignored: readonly string[][],
): SkippedField[] {
  const columns = new Set(snapshots.flatMap((snapshot) => [...snapshot.columns.keys()]));
  return [
    ...ignored.map((path) => ({
      path: formatPath(path),
      values: snapshots.map(({ tree }) => path.reduce<Value | undefined>(memberOf, tree)),
    })),
    ...[...columns].map((name) => ({
      path: `[*].${name}`,
      values: snapshots.map((snapshot) => snapshot.columns.get(name)),
    })),
  ];
}

/** One phrase for each rule that hid a difference or, between formats, may have. */
export function describeHidden(
  snapshots: readonly StateSnapshot[],
  differing: readonly SkippedField[],
  isEqual: boolean,
): string[] {
  const phrases: string[] = [];
  const paths = differing.map(({ path }) => path);
  if (paths.length > 0)
    phrases.push(
      `${listNames(paths)}, which ${plural(paths.length, 'differs but seems', 'differ but seem')} to name only the node or the time of the snapshot`,
    );
  const relaxed = [...new Map(snapshots.flatMap((snapshot) => [...snapshot.relaxed]))].map(
    ([rule, name]) => `${RELAXATIONS[rule]}${name && ` (as in ${quoteLine(name, MAX_NAME_CHARS)})`}`,
  );
  if (relaxed.length > 0) phrases.push(`${listNames(relaxed)}, because the formats differ`);
  if (isEqual && new Set(snapshots.flatMap(({ pairOrder }) => pairOrder ?? [])).size > 1)
    phrases.push('the order of the name/value pairs, which differs and matters if these are lists');
  return phrases;
}
