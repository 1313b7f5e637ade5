/**
 * Puts the differences between the nodes' snapshots, and their tally (the totals), into words. A difference
 * has a side for each node, with that node's value. Its relation is what the versions say about it, such as
 * `behind`. Its scope is the enclosing object that has those versions, and a caveat qualifies the relation. A
 * tombstone is the marker that a delete leaves.
 */

import { counted, plural } from '#common/plural';
import { MAX_QUOTE_CHARS, quoteLine } from '#common/safety/quote-line';
import type { DifferenceRow, ValueRow } from './answer-schema.ts';
import type { StateDifference } from './differences.ts';
import { formatPath } from './path.ts';
import { type Caveat, RELATIONS, type Relation } from './relation.ts';
import { numberByValue } from './scalars.ts';
import { contextAt } from './secrecy.ts';
import { showValues } from './show-value.ts';
import type { DifferenceTally } from './tally.ts';
import { isScalar, rowKeyOf, type Value } from './value.ts';
import { formatVersion } from './version.ts';

const NOTES: Readonly<Record<Caveat, string>> = {
  'never-seen': 'Taken as not yet received; a delete without a tombstone would look the same.',
  tombstone: 'Deleted on some nodes and absent on the others: the tombstone has not arrived, or was purged.',
  'equal-snapshots': 'The clocks of the snapshots are equal, so the update may be lost rather than late.',
  'version-only': 'A version, not data.',
  reordered: 'The same items in another order. If the list is a set, this is not a fault.',
  prefix: 'The shorter lists are prefixes of the longest, as when an append-only log lags.',
  members: 'The lists are in different orders; shown are the items that not all of them have.',
  // The summary explains unrelated objects once, for all differences.
  unrelated: '',
};
const NAMES_SHOWN = 4;

/** @param maxChars the limit for each path, value and version */
export function describeDifference(
  difference: StateDifference,
  nodes: readonly string[],
  trees: readonly Value[],
  maxChars: number = MAX_QUOTE_CHARS,
): DifferenceRow {
  const { path, relation, behind, sides, caveat } = difference;
  const scope = caveat === 'version-only' ? undefined : difference.scope;
  const byValue = new Map<Value | undefined, number[]>();
  for (const { node, value } of sides) byValue.getOrInsert(value, []).push(node);
  const holders = [...byValue].sort(([, a], [, b]) => b.length - a.length);
  const versionsOf = (members: readonly number[]): string[] => [
    ...new Set(members.flatMap((node) => (scope?.versions[node] ? formatVersion(scope.versions[node]) : []))),
  ];
  const versions = versionsOf(sides.map(({ node }) => node));
  const isShared = versions.length === 1 && relation === 'same-version';
  const shown = showValues(
    holders.map(([value]) => value),
    contextAt(trees, path),
    maxChars,
  );
  const values = holders.map(([, members], i): ValueRow => {
    const version = isShared ? '' : quoteLine(versionsOf(members).join(' or '), maxChars);
    return { nodes: members.map((node) => nodes[node] ?? ''), ...shown[i], ...(version && { version }) };
  });
  const source = scope?.versions.find((version) => version !== undefined);
  const sourcePath = source &&
    scope && [
      ...scope.path,
      ...(source.wrapper === undefined ? [] : [source.wrapper]),
      source.fields.map(({ name }) => name).join('+'),
    ];
  const lookAlike = new Set(shown.map((value) => JSON.stringify(value).normalize())).size < shown.length;
  const areKeyedApart =
    new Set(holders.flatMap(([value]) => (isFilledList(value) ? [rowKeyOf(value)] : []))).size > 1;
  const isRespelled =
    holders.every(([value]) => isScalar(value)) &&
    new Set(holders.map(([value]) => String(value))).size > 1 &&
    new Set(holders.map(([value]) => numberByValue(String(value)))).size === 1;
  const note = [
    caveat && NOTES[caveat],
    areKeyedApart && 'The rows of these lists have no id field in common.',
    isRespelled && 'Equal as numbers, different as text.',
    lookAlike && 'Values that look alike differ in masked, invisible or omitted parts.',
  ]
    .filter(Boolean)
    .join(' ');
  return {
    path: quoteLine(formatPath(path), maxChars),
    relation,
    ...(behind.length > 0 && { behind: behind.map((node) => nodes[node] ?? '') }),
    ...(sourcePath && { judged_by: quoteLine(formatPath(sourcePath), maxChars) }),
    ...(isShared && { version: quoteLine(versions.join(''), maxChars) }),
    values,
    ...(note !== '' && { note }),
  };
}

function isFilledList(value: Value | undefined): boolean {
  return Array.isArray(value) ? value.length > 0 : rowKeyOf(value) !== undefined;
}

/** `a, b and c`, or the first names and the number of the others. */
export function listNames(names: readonly string[]): string {
  if (names.length > NAMES_SHOWN)
    return `${names.slice(0, NAMES_SHOWN - 1).join(', ')} and ${names.length - NAMES_SHOWN + 1} more`;
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

const MEANINGS: Readonly<Record<Relation, string>> = {
  'same-version': 'under equal versions',
  concurrent: 'from concurrent updates',
  unknown: 'with no version to judge by',
  behind: 'from lag',
};

/** What the tally shows, as sentences without the last period. */
export function describeTally(tally: DifferenceTally, nodes: readonly string[]): string {
  const counts = describeCounts(tally, nodes);
  return tally.isBehindByCounter || tally.isEqualByCounter
    ? `${counts}. A counter cannot rule out concurrent writes`
    : counts;
}

function describeCounts(tally: DifferenceTally, nodes: readonly string[]): string {
  if (tally.total === 0)
    return `${nodes.length === 2 ? 'Both' : `All ${nodes.length}`} snapshots hold the same state`;
  const lagging = [...tally.behind]
    .sort(([a, x], [b, y]) => y - x || a - b)
    .map(([node]) => nodes[node] ?? '');
  const lag = `${listNames(lagging)} ${plural(lagging.length, 'is', 'are')} behind`;
  const differences = counted(tally.total, 'difference');
  if (tally.versionsOnly === tally.total)
    return `The data is the same on all ${nodes.length} nodes, but by their versions ${lag}`;
  if (tally.totals.get('behind') === tally.total)
    return `${lagging.length > 0 ? lag : 'Only tombstones differ'}: ${differences}, ${plural(tally.total, 'which is', 'all of them')} consistent with lag`;
  const parts = RELATIONS.flatMap((relation) => {
    const count = tally.totals.get(relation);
    if (count === undefined) return [];
    const meaning =
      relation === 'behind' && tally.isBehindByCounter ? 'consistent with lag' : MEANINGS[relation];
    const who = relation === 'behind' && lagging.length > 0 ? ` (${lag})` : '';
    const why = relation === 'same-version' && !tally.isEqualByCounter ? ' (a broken merge)' : '';
    return `${count === tally.total ? differences : count} ${meaning}${who}${why}`;
  });
  const [largest = [], ...others] = tally.groups();
  const subject =
    largest.length * 2 > nodes.length
      ? `${listNames(others.flat().map((node) => nodes[node] ?? ''))} ${plural(others.flat().length, 'differs', 'differ')} from the other ${largest.length} nodes`
      : `The ${nodes.length} nodes hold ${others.length + 1} different states`;
  const unrelated =
    tally.unrelated > 0
      ? '. Objects with different uids, or from different clusters, are not replicas, so their versions say nothing about lag'
      : '';
  return `${subject}: ${parts.length > 1 ? `${differences}, of which ` : ''}${listNames(parts)}${unrelated}`;
}
