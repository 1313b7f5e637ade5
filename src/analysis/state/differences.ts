/**
 * Walks the parsed snapshots (trees) of all nodes at once, and yields each place where they differ. `share`
 * has made equal subtrees the same object, so `===` compares them.
 *
 * A side is one node's value at the current path. A scope is the nearest enclosing object that has a version,
 * by which a difference is judged as lag or as a conflict. Rows are list items that are matched by an id. An
 * entry is an object whose fields are written together, such as a row. An origin is an object's unique id,
 * such as a Kubernetes uid; objects with different origins are not replicas.
 */
import { isSecretName } from '#common/safety/mask-secrets';
import { type FieldMeaning, roleOf } from './fields.ts';
import type { PathStep } from './path.ts';
import { type Caveat, hasWriteTime, type Judgment, judge, type NodeValue, VersionScope } from './relation.ts';
import {
  canonicalText,
  type Fields,
  isCommandLine,
  isEqual,
  isFields,
  isMapping,
  isScalar,
  type Mapping,
  memberOf,
  namesOf,
  namesToCompare,
  rowKeyOf,
  setField,
  type Value,
} from './value.ts';
import { countOf, findOrigin, findVersion, type Version } from './version.ts';

export interface StateDifference extends Judgment {
  path: readonly PathStep[];
  /** The value of each node. Equal values are the same object. */
  sides: readonly NodeValue[];
}

/** Where the walk is. */
interface WalkPosition {
  path: readonly PathStep[];
  scope: VersionScope | undefined;
  /** Members that are not compared as data, as paths from here. */
  skipped: readonly (readonly string[])[];
}

type Differences = Generator<StateDifference, void>;

/** @param skipped paths of fields that only describe a snapshot */
export function findDifferences(trees: readonly Value[], skipped: WalkPosition['skipped']): Differences {
  const sides = trees.map((value, node) => ({ node, value }));
  return visit(sides, { path: [], scope: undefined, skipped });
}

function agree(sides: readonly NodeValue[]): boolean {
  return sides.every(({ value }) => value === sides[0]?.value);
}

/** Values of one shape are compared part by part. */
function shapeOf(value: Value | undefined): string {
  if (Array.isArray(value)) return 'list';
  if (!isMapping(value)) return value === undefined ? 'missing' : 'scalar';
  const key = rowKeyOf(value);
  return key === undefined ? 'object' : `rows ${key}`;
}

function* visit(sides: readonly NodeValue[], place: WalkPosition): Differences {
  if (agree(sides)) return;
  const shapes = new Set(sides.map(({ value }) => shapeOf(value)));
  // An empty list has no rows that would reveal its key.
  if (shapes.size === 2 && [...shapes].some((shape) => shape.startsWith('rows')) && shapes.has('list')) {
    if (sides.every(({ value }) => !Array.isArray(value) || value.length === 0)) shapes.delete('list');
  }
  if (shapes.size > 1 || shapes.has('scalar')) yield* visitMixed(sides, place);
  else if (shapes.has('list')) yield* visitLists(sides, place);
  else if (shapes.has('object')) yield* visitObjects(sides, place);
  else yield* visitRows(sides, place);
}

/** Scalars, values of different types, or an entry that some nodes lack. */
function* visitMixed(sides: readonly NodeValue[], place: WalkPosition): Differences {
  const { path } = place;
  const scope = scopeOf(sides, place);
  const isWhole = sides.every(({ value }) => isSmall(value));
  const differInShape = (a: NodeValue, b: NodeValue): boolean => shapeOf(a.value) !== shapeOf(b.value);
  yield { path, sides, ...judge(sides, scope, isWhole ? undefined : differInShape) };
  if (isWhole) return;
  for (const shape of new Set(sides.map(({ value }) => shapeOf(value))))
    yield* visit(
      sides.filter(({ value }) => shapeOf(value) === shape),
      place,
    );
}

/** Whether a value is best shown as a whole: a scalar, or an object of scalars and a version. */
function isSmall(value: Value | undefined): boolean {
  if (!isFields(value)) return value === undefined || isScalar(value);
  return Object.entries(value).every(([name, member]) => isScalar(member) || roleOf(name) === 'clock');
}

function* visitRows(sides: readonly NodeValue[], place: WalkPosition): Differences {
  const tables = sides.map(({ value }) => (isMapping(value) ? value : {}));
  const key = tables.map(rowKeyOf).find((name) => name !== undefined) ?? '';
  const origins = originsOfRows(sides, tables[0] ?? {});
  const scope = origins ? new VersionScope(place.path, [], place.scope, origins) : place.scope;
  for (const id of namesToCompare(tables)) {
    const rows = membersOf(sides, id);
    if (!agree(rows))
      yield* visit(rows, { ...place, scope, path: [...place.path, { key, id }], skipped: [] });
  }
}

/** The id of the object on each node; undefined unless they differ. */
function originsOf(sides: readonly NodeValue[]): (string | undefined)[] | undefined {
  const origins: (string | undefined)[] = [];
  for (const { node, value } of sides) {
    const origin = findOrigin(value);
    if (origin !== undefined) origins[node] = origin;
  }
  return origins.length > 0 && new Set(origins.filter(Boolean)).size > 1 ? origins : undefined;
}

/**
 * The origins of two lists in which all rows of the same name are different objects. Such lists are from
 * different systems, so a missing row is not lag.
 */
function originsOfRows(sides: readonly NodeValue[], first: Mapping): (string | undefined)[] | undefined {
  let origins: (string | undefined)[] | undefined;
  for (const id of namesOf(first)) {
    const rows = membersOf(sides, id);
    if (rows.some(({ value }) => value === undefined)) continue;
    origins = originsOf(rows);
    if (origins === undefined) break;
  }
  return origins;
}

function membersOf(sides: readonly NodeValue[], name: string): NodeValue[] {
  return sides.map(({ node, value }) => ({ node, value: memberOf(value, name) }));
}

/** The scope inside an object: a new one if the object has a version on any node, or is not the same object. */
function scopeOf(sides: readonly NodeValue[], { path, scope }: WalkPosition): VersionScope | undefined {
  // The version in `metadata` is that of its parent.
  if (
    scope?.path.length === path.length - 1 &&
    scope.versions.some((version) => version?.wrapper !== undefined && version.wrapper === path.at(-1))
  )
    return scope;
  const versions: (Version | undefined)[] = [];
  const found = new Map<Value, Version | undefined>();
  for (const { node, value } of sides) {
    if (isMapping(value) && !found.has(value)) found.set(value, findVersion(value));
    versions[node] = value === undefined ? undefined : found.get(value);
  }
  const origins = found.keys().some(findOrigin) ? originsOf(sides) : undefined;
  return origins || versions.some((version) => version !== undefined)
    ? new VersionScope(path, versions, scope, origins)
    : scope;
}

function* visitObjects(sides: readonly NodeValue[], place: WalkPosition): Differences {
  const { path } = place;
  const scope = scopeOf(sides, place);
  const innerScope =
    scope !== place.scope && scope !== undefined && areComparable(sides, scope) ? scope : undefined;
  const skipped = [...place.skipped, ...versionPaths(innerScope)];
  const isUnrelated = sides.some(({ node }) => scope?.areUnrelated(sides[0]?.node ?? 0, node));
  const isEntry =
    path.length > 0 &&
    ((isUnrelated && path.at(-1) === 'metadata') ||
      scope !== place.scope ||
      sides.some(({ value }) => hasWriteTime(value)) ||
      typeof path.at(-1) !== 'string');
  const fields: string[] = [];
  for (const name of namesToCompare(sides.map(({ value }) => value).filter(isMapping))) {
    const members = membersOf(sides, name);
    if (agree(members)) continue;
    const below = skipped.filter(([first]) => first === name).map((rest) => rest.slice(1));
    if (below.some((rest) => rest.length === 0)) continue;
    if (scope !== undefined && !isEntry && !isUnrelated && isProgress(name, members))
      yield progressDifference(members, [...path, name]);
    else if (
      isEntry &&
      isFields(sides[0]?.value) &&
      members.every(({ value }) => typeof value !== 'object' || value === null)
    )
      fields.push(name);
    else yield* visit(members, { path: [...path, name], scope, skipped: below });
  }
  if (fields.length > 0) yield entryDifference(sides, fields, { ...place, scope });
  if (innerScope !== undefined) yield* versionDifference(sides, innerScope);
}

/** Whether all nodes have versions of one kind in the same fields. Otherwise those fields are compared as data. */
function areComparable(sides: readonly NodeValue[], scope: VersionScope): boolean {
  const first = sides[0]?.node ?? 0;
  const model = scope.versions[first];
  return sides.every(({ node }) => {
    const version = scope.versions[node];
    if (scope.order(first, node) === undefined || version?.wrapper !== model?.wrapper) return false;
    return (
      version?.fields.length === model?.fields.length &&
      version?.fields.every(({ name }, i) => name === model?.fields[i]?.name)
    );
  });
}

function versionPaths(scope: VersionScope | undefined): string[][] {
  return [...new Set(scope?.versions)].flatMap((version) =>
    (version?.fields ?? []).map(({ name }) =>
      version?.wrapper === undefined ? [name] : [version.wrapper, name],
    ),
  );
}

/** The fields of an entry are written together, so they are one difference. */
function entryDifference(
  sides: readonly NodeValue[],
  names: readonly string[],
  { path, scope }: WalkPosition,
): StateDifference {
  const [name = ''] = names;
  if (names.length === 1) {
    const members = membersOf(sides, name);
    return { path: [...path, name], sides: members, ...judge(members, scope) };
  }
  const parts = project(sides, (value) => {
    const fields: Fields = {};
    for (const name of names) {
      const member = memberOf(value, name);
      if (member !== undefined) setField(fields, name, member);
    }
    return fields;
  });
  return { path, sides: parts, ...judge(parts, scope) };
}

/** Maps the value of each side, and makes equal results identical. */
function project(sides: readonly NodeValue[], select: (value: Value | undefined) => Value): NodeValue[] {
  const results = new Map<Value | undefined, Value>();
  return sides.map(({ node, value }) => {
    if (!results.has(value)) {
      const part = select(value);
      results.set(value, results.values().find((other) => isEqual(part, other)) ?? part);
    }
    return { node, value: results.get(value) };
  });
}

const PROGRESS: ReadonlySet<FieldMeaning | undefined> = new Set(['applied', 'committed', 'logged', 'term']);

/** Whether a field is a further position in a log, such as the commit index beside the applied index. */
function isProgress(name: string, members: readonly NodeValue[]): boolean {
  return PROGRESS.has(roleOf(name)) && members.every(({ value }) => countOf(value) !== undefined);
}

function progressDifference(sides: readonly NodeValue[], path: readonly PathStep[]): StateDifference {
  const counts = sides.map(({ value }) => countOf(value) ?? 0);
  const behind = sides
    .filter((_, i) => counts.some((count) => count > (counts[i] ?? 0)))
    .map(({ node }) => node);
  return { path, sides, relation: 'behind', behind, caveat: 'version-only' };
}

/** Versions that differ. Where the data agrees, even concurrent clocks only mean that messages are under way. */
function* versionDifference(sides: readonly NodeValue[], scope: VersionScope): Differences {
  const first = sides[0]?.node ?? 0;
  const { fields = [], wrapper } = scope.versions[first] ?? {};
  if (sides.every(({ node }) => scope.order(first, node) === 'equal')) return;
  const values = sides.map(({ node }) => {
    const same = sides.find((other) => scope.order(other.node, node) === 'equal')?.node ?? node;
    return { node, value: same };
  });
  const parts = project(values, (node) => {
    const nodeFields = scope.versions[Number(node)]?.fields ?? [];
    return nodeFields.length === 1
      ? (nodeFields[0]?.value ?? null)
      : Object.fromEntries(nodeFields.map(({ name, value }) => [name, value]));
  });
  const lags = (a: number, b: number): boolean => {
    const [mine, theirs] = [scope.versions[a]?.reading, scope.versions[b]?.reading];
    const order = scope.order(a, b);
    if (order === 'concurrent' && mine?.kind === 'log' && theirs?.kind === 'log')
      return mine.term < theirs.term || mine.index < theirs.index;
    return order === 'before' || order === 'concurrent';
  };
  const behind = sides.filter((a) => sides.some((b) => lags(a.node, b.node))).map(({ node }) => node);
  const path = [
    ...scope.path,
    ...(wrapper === undefined ? [] : [wrapper]),
    fields.map(({ name }) => name).join('+'),
  ];
  yield { path, sides: parts, relation: 'behind', behind, scope, caveat: 'version-only' };
}

/** Lists of up to 8 scalars are shown whole. */
const MAX_WHOLE_LIST = 8;
/** A differing range of more than 20,000 items is not checked for holding the same items in another order. */
const MAX_REORDERED = 20_000;

/** Lists without ids. They are compared by position if they are equally long, else by the range in which they differ. */
function* visitLists(sides: readonly NodeValue[], place: WalkPosition): Differences {
  const lists = [...new Set(sides.map(({ value }) => value))].filter((value) => Array.isArray(value));
  const [first = []] = lists;
  const shortest = Math.min(...lists.map((list) => list.length));
  const longest = Math.max(...lists.map((list) => list.length));
  let from = 0;
  while (from < shortest && lists.every((list) => list[from] === first[from])) from++;
  let tail = 0;
  while (from + tail < shortest && lists.every((list) => isEqual(list.at(-1 - tail), first.at(-1 - tail))))
    tail++;
  const rangeOf = (list: Value | undefined): Value[] =>
    Array.isArray(list) ? list.slice(from, list.length - tail) : [];
  const isShort =
    lists.some(isCommandLine) || (longest <= MAX_WHOLE_LIST && lists.every((list) => list.every(isScalar)));
  const members = isShort ? undefined : unsharedMembers(sides, lists);
  if (members !== undefined) {
    yield {
      path: place.path,
      sides: members,
      ...judge(sides, place.scope),
      caveat: 'members',
    };
    return;
  }
  let caveat: Caveat | undefined;
  if (shortest < longest) caveat = arePrefixes(lists) ? 'prefix' : undefined;
  else if (longest - tail - from <= MAX_REORDERED && haveSameItems(lists.map(rangeOf))) caveat = 'reordered';
  else if (!isShort) {
    for (let i = from; i < longest - tail; i++) {
      const items = sides.map(({ node, value }) => ({
        node,
        value: Array.isArray(value) ? value[i] : undefined,
      }));
      if (!agree(items)) yield* visit(items, { ...place, path: [...place.path, i], skipped: [] });
    }
    return;
  }
  const judgment = judge(sides, place.scope);
  // Versions are better evidence than a common prefix.
  if (caveat === 'prefix' && judgment.relation !== 'unknown') caveat = undefined;
  const isWhole = isShort || from + tail === 0;
  yield {
    path: isWhole ? place.path : [...place.path, { from, to: longest - tail }],
    sides: isWhole ? sides : project(sides, rangeOf),
    ...judgment,
    ...(caveat && { caveat }),
  };
}

/** For sets that each node prints in an order of its own, the members that not all have; else undefined. */
function unsharedMembers(sides: readonly NodeValue[], lists: readonly Value[][]): NodeValue[] | undefined {
  // A secret is recognized by the item before it, so such a list stays together.
  if (!lists.every((list) => list.every((item) => isScalar(item) && !isSecretName(String(item)))))
    return undefined;
  const sets = lists.map((list) => new Set(list));
  if (sets.some((set, i) => set.size !== lists[i]?.length)) return undefined;
  const isShared = (item: Value): boolean => sets.every((set) => set.has(item));
  const shared = lists.map((list) => list.filter(isShared));
  if (shared.every((list) => isEqual(list, shared[0]))) return undefined;
  const members = project(sides, (list) =>
    Array.isArray(list) ? list.filter((item) => !isShared(item)).sort() : [],
  );
  return agree(members) ? undefined : members;
}

function arePrefixes(lists: readonly Value[][]): boolean {
  const longest = lists.reduce((a, b) => (b.length > a.length ? b : a));
  return lists.every((list) => list.every((item, i) => item === longest[i]));
}

function haveSameItems(lists: readonly Value[][]): boolean {
  return new Set(lists.map((list) => list.map(canonicalText).sort().join('\n'))).size === 1;
}
