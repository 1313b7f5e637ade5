/** Groups millions of indexes by a small integer, in two typed arrays instead of an array for each group. */

/** Indexes by group, in compressed sparse row form. */
export interface GroupedIndexes {
  /** The members of group `g` run from `members[starts[g]]` up to `members[starts[g + 1]]`, in ascending order. */
  readonly starts: Int32Array;
  readonly members: Int32Array;
}

/**
 * Groups indexes with a counting sort, which makes no object for a group.
 * @param groupOf the group of each index: less than `groups`, and negative for none
 * @param items what to list in place of each index
 */
export function groupIndexes(groupOf: Int32Array, groups: number, items?: Int32Array): GroupedIndexes {
  const starts = startsOf(groupOf, groups);
  const next = starts.slice();
  const members = new Int32Array(starts[groups] ?? 0);
  for (let index = 0; index < groupOf.length; index++) {
    const group = groupOf[index] ?? -1;
    if (group < 0) continue;
    const at = next[group] ?? 0;
    next[group] = at + 1;
    members[at] = items === undefined ? index : (items[index] ?? 0);
  }
  return { starts, members };
}

function startsOf(groupOf: Int32Array, groups: number): Int32Array {
  const starts = new Int32Array(groups + 1);
  for (let index = 0; index < groupOf.length; index++) {
    const after = (groupOf[index] ?? -1) + 1;
    if (after > 0) starts[after] = (starts[after] ?? 0) + 1;
  }
  for (let i = 1; i <= groups; i++) starts[i] = (starts[i] ?? 0) + (starts[i - 1] ?? 0);
  return starts;
}
