/**
 * Finds out which node each snapshot (a file with one node's state) is from. Also finds the fields that only
 * name that node or the time of the snapshot: such fields differ by design, so they are not compared. A
 * field's role is the usual meaning of its name (`fields.ts`), and a wrapper is an object such as `meta` that
 * describes its parent.
 */

import { isCalendarTime, type KnownField, knownFields, roleOf } from './fields.ts';
import type { Relaxation } from './normalize.ts';
import { COMPRESSED } from './read/formats.ts';
import { isFields, isMapping, isScalar, memberOf, namesOf, type Scalar, type Value } from './value.ts';
import { findVersion } from './version.ts';

export interface StateSnapshot {
  /** The name of its file, relative to the root. */
  file: string;
  tree: Value;
  /** The columns that were removed because they describe the snapshot, with their values. */
  columns: ReadonlyMap<string, Scalar>;
  /** If it is a list that was read as names and values, a hash of its items in their order. */
  pairOrder: string | undefined;
  relaxed: ReadonlyMap<Relaxation, string>;
}

export interface SnapshotNames {
  /** A distinct name for each snapshot. */
  nodes: string[];
  /** The paths of the fields that are not data. */
  ignored: string[][];
}

const MAX_NAME_CHARS = 80;

/** Only the top level and objects such as `meta` describe a snapshot. A `node` inside an entry is data. */
export function identify(snapshots: readonly StateSnapshot[]): SnapshotNames {
  const fields = new Map<string, KnownField & { path: string[] }>();
  // A list of names and values, as a database client prints it, has no fields that describe the snapshot.
  for (const { tree } of snapshots.filter(({ pairOrder }) => pairOrder === undefined)) {
    for (const field of isMapping(tree) ? knownFields(tree) : []) {
      fields.set(field.name, { ...field, path: [field.name] });
      const isWrapper = field.role === 'wrapper' || field.role === 'node';
      for (const inner of isWrapper && isFields(field.value) ? knownFields(field.value) : [])
        fields.set(`${field.name}.${inner.name}`, { ...inner, path: [field.name, inner.name] });
    }
  }
  const ignored: string[][] = [];
  const names: (Value | undefined)[][] = [];
  for (const { path, role } of [...fields.values()].sort(
    (a, b) => Number(b.role === 'node') - Number(a.role === 'node'),
  )) {
    const values = snapshots.map(({ tree }) => path.reduce<Value | undefined>(memberOf, tree));
    const present = values.filter((value) => value !== undefined);
    if (!present.every(isScalar)) continue;
    const namesNode =
      (role === 'node' || role === 'host' || role === 'name') && namesOwnNode(snapshots, path, values, names);
    if (namesNode) names.push(values);
    if (namesNode || role === 'taken' || (role === 'time' && present.every(isCalendarTime)))
      ignored.push(path);
  }
  for (const column of new Set(snapshots.flatMap(({ columns }) => [...columns.keys()])))
    if (roleOf(column) !== 'taken') names.push(snapshots.map(({ columns }) => columns.get(column)));
  return { nodes: chooseNames(snapshots, names), ignored };
}

/**
 * Whether a field names the node that wrote each snapshot, and not one that it uses or follows.
 * @param known the values of the fields that are already known to name the node
 */
function namesOwnNode(
  snapshots: readonly StateSnapshot[],
  path: readonly string[],
  values: readonly (Value | undefined)[],
  known: readonly (readonly (Value | undefined)[])[],
): boolean {
  const [field = '', wrapper = ''] = path.toReversed();
  const role = roleOf(field);
  const named = snapshots.flatMap((snapshot, i) =>
    values[i] === undefined ? [] : { ...snapshot, i, name: String(values[i]) },
  );
  const distinct = new Set(named.map(({ name }) => name)).size;
  const isNode = role === 'node' || roleOf(wrapper) === 'node';
  // In a single record such as a job, `node` says where the job runs. Only the file's path or a vector clock
  // can then show that it names the snapshot's own node.
  const isCertain =
    isNode && (SELF.test(wrapper || field) || !named.some(({ tree }) => isRecord(tree, path)));
  if (distinct === 1 && (isCertain || named.length > 1)) return isCertain;
  const isNameOf = (name: string, i: number): boolean =>
    [name, /^[a-z][\w-]*(?=[.:])/i.exec(name)?.[0] ?? name].some(
      (form) => isInPath(form, snapshots[i]?.file ?? '') || known.some((names) => String(names[i]) === form),
    );
  const isDistinct = distinct === named.length;
  if (named.every(({ name, i }) => isNameOf(name, i))) return isNode || (isDistinct && distinct > 1);
  // Ids may be numbered from 0 and files from 1, so only a name can point to another node.
  const namesPeer = named.some(
    ({ name, i }) =>
      /\D/.test(name) && !isNameOf(name, i) && snapshots.some((_, other) => isNameOf(name, other)),
  );
  if (!isDistinct || distinct === 1 || namesPeer) return false;
  // A host beside a port is an address to connect to.
  if (isCertain)
    return (
      !/^(?:host|server).?name$/i.test(field) ||
      !named.some(({ tree }) => memberOf(tree, 'port') ?? memberOf(tree, 'PORT'))
    );
  if (role === 'host' && /^(?:meta|metadata|header|snapshot)$/i.test(wrapper)) return true;
  // A replica that has not written yet is in no vector clock, so for an id one match is enough.
  const inClock = named.filter(({ tree, name }) => {
    const reading = isMapping(tree) ? findVersion(tree)?.reading : undefined;
    return reading?.kind === 'vector' && reading.counts.has(name);
  });
  return inClock.length >= (/.id$/i.test(field) ? 1 : named.length);
}

const SELF = /^(?:my|self|local|this)/i;
const RECORD_ID =
  /^(?:_?id|uuid|key|name|(?:job|task|run|lease|lock|session|shard|partition)[_-]?(?:id|name)?)$/i;

/** Whether a snapshot is one record, such as a job: it has an id of its own, or a plain `node` beside flat data. */
function isRecord(tree: Value, [field = '']: readonly string[]): boolean {
  const names = isMapping(tree) ? [...namesOf(tree)] : [];
  const isPlain = (name: string): boolean => isScalar(memberOf(tree, name) ?? null);
  const isData = (name: string): boolean => !['node', 'host', 'taken', 'time'].includes(roleOf(name) ?? '');
  return (
    names.some((name) => RECORD_ID.test(name) && isPlain(name)) ||
    (/^node_?(?:name)?$/i.test(field) && names.every(isPlain) && names.some(isData))
  );
}

function isInPath(name: string, file: string): boolean {
  const words = (text: string): string =>
    ` ${text
      .toLowerCase()
      .match(/\p{L}+|\d+/gu)
      ?.join(' ')} `;
  return name.length <= MAX_NAME_CHARS && words(withoutExtension(file)).includes(words(name));
}

function withoutExtension(file: string): string {
  return file.replace(COMPRESSED, '').replace(/(?<=[^/])\.[a-z]{1,10}$/i, '');
}

/** The first naming that tells all snapshots apart: a field, the file's name, one of its folders, or its entire path. */
function chooseNames(
  snapshots: readonly StateSnapshot[],
  fields: readonly (readonly (Value | undefined)[])[],
): string[] {
  const files = snapshots.map(({ file }) => file);
  const parts = files.map((file) => withoutExtension(file).split('/'));
  const depth = Math.min(parts[0]?.length ?? 0, ...parts.map((names) => names.length));
  const byLevel = Array.from({ length: depth }, (_, up) => parts.map((names) => names.at(-1 - up) ?? ''));
  const areDistinct = (names: readonly string[]): boolean => new Set(names).size === names.length;
  const byPath = [...byLevel, files.map(withoutExtension)].find(areDistinct) ?? files;
  const isName = (value: Value | undefined): boolean =>
    value !== undefined &&
    value !== null &&
    /^\S/.test(String(value)) &&
    String(value).length <= MAX_NAME_CHARS;
  const byField = fields.map((values) =>
    values.map((value, i) => (isName(value) ? String(value) : (byPath[i] ?? ''))),
  );
  // A bare number says less than a file's name.
  return byField.find((names) => areDistinct(names) && !names.every((name) => /^\d+$/.test(name))) ?? byPath;
}

/**
 * Finds the columns of a list of rows that only name the node or the time of the snapshot. Such a column has a usual
 * name and one value throughout, in every file. The name of a node may also be data, so it must be in the file's path.
 */
export class SnapshotColumns {
  /** Columns with such a name that proved to be data. */
  readonly #data = new Set<string>();

  /** The columns of one file, with their values. */
  find(rows: Value, file: string): Map<string, Scalar> {
    const columns = new Map<string, Scalar>();
    if (!Array.isArray(rows) || !isFields(rows[0])) return columns;
    for (const { name, role, value } of knownFields(rows[0])) {
      if (this.#data.has(name)) continue;
      const isConstant = isScalar(value) && rows.every((row) => memberOf(row, name) === value);
      const describes =
        isConstant &&
        (role === 'taken' || ((role === 'node' || role === 'host') && isInPath(String(value), file)));
      if (describes) columns.set(name, value);
      else this.#data.add(name);
    }
    return columns;
  }

  /** Whether a column that was removed from a snapshot is data after all. The files must then be read again. */
  tookData(snapshots: readonly StateSnapshot[]): boolean {
    return snapshots.some(({ columns }) => columns.keys().some((name) => this.#data.has(name)));
  }
}
