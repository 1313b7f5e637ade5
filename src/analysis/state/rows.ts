/**
 * Finds the key of a list of rows (objects) in a snapshot: the fields that identify each row. Rows are then
 * compared by their ids, so that their order does not count.
 */
import { isSecretName } from '#common/safety/mask-secrets';
import { OrderedMembers } from './members.ts';
import { canonicalText, type Fields, isScalar, memberOf, type Value } from './value.ts';

/**
 * Patterns for the names of ids, best first. The first `CERTAIN_KINDS` patterns give a key even if some ids
 * repeat.
 */
const ID_NAMES: readonly RegExp[] = [
  /^_?(?:id|uuid|guid|pk)$/i,
  /^_?(?:key|k)$/i,
  /^(?:metadata\.name|name|uid|path|sku)$/i,
  /[_ -](?:id|ID|Id|key|uuid)$|[a-z](?:Id|ID|Key)$/,
  /^(?:index|idx|seq|sequence|offset|lsn|slot)$/i,
];
/** Names that identify a row together with others: a partition of a topic, a line of an order. */
const ID_PART =
  /^(?:(?:metadata\.)?namespace|kind|group|topic|partition|shard|tenant|database|schema|table|line|endpoint)(?:_?(?:name|no|number))?$/i;
/**
 * Names of positions. A position identifies a record of a log, but elsewhere is the progress of a consumer or
 * a replica.
 */
const POSITION = /^(?:seq|sequence|offset|lsn)$/i;
/** Columns that are unique only by chance. */
const MEASURE =
  /(?:^|[_ -])(?:count|sum|total|min|max|avg|value|amount|balance|price|qty|quantity|size|lag|offset|lsn|version|status|state)$/i;
const MAX_KEY_FIELDS = 4;
const CERTAIN_KINDS = 2;
/** A field that is certain to be an id needs only this share of distinct values: 50 in 100 rows. */
const MIN_DISTINCT = 0.5;

/** Chooses the key of each list, the same one in every snapshot. */
export class RowKeys {
  /** The keys that were inferred, with the name of a list that has each. */
  readonly inferred = new Map<string, string>();
  /** The fields that the caller named and some list has. */
  readonly used = new Set<string>();
  readonly #given: readonly string[];
  readonly #chosen = new Map<string, string[] | undefined>();

  constructor(given: readonly string[]) {
    this.#given = given;
  }

  /**
   * The fields that identify these rows, if any do.
   * @param list the name of the list
   * @param isTable whether the rows are those of a CSV file, whose first columns are usually the key
   */
  choose(rows: readonly Fields[], list: string, isTable: boolean): string[] | undefined {
    const inAll = (name: string): boolean => rows.every((row) => idPart(row, name) !== undefined);
    const given = this.#given.filter((name) => rows.some((row) => idPart(row, name) !== undefined));
    for (const name of given) this.used.add(name);
    if (given.length > 0) return given;
    const columns = Object.keys(rows[0] ?? {});
    const names = [...columns, 'metadata.name', 'metadata.namespace'];
    const ids = names.filter(
      (name) => (ID_PART.test(name) || ID_NAMES.some((kind) => kind.test(name))) && inAll(name),
    );
    if (ids.length === 0 && !isTable) return undefined;
    const signature = `${list}\n${ids
      .filter((name) => !ID_PART.test(name))
      .sort()
      .join('\n')}`;
    if (!this.#chosen.has(signature)) {
      const best = candidateKeys(rows, ids, isTable ? columns : []).find(
        (key) => key.every(inAll) && identifies(rows, key),
      );
      this.#chosen.set(signature, best);
      if (best !== undefined && !this.inferred.has(best.join(','))) this.inferred.set(best.join(','), list);
    }
    return this.#chosen.get(signature);
  }
}

/**
 * The keys to try, best first.
 * @param ids the fields that are named like an id or a part of one, in the order of the columns
 */
function candidateKeys(
  rows: readonly Fields[],
  ids: readonly string[],
  columns: readonly string[],
): string[][] {
  const byKind = ID_NAMES.map((kind) => ids.filter((name) => kind.test(name)).sort());
  const certain = byKind.slice(0, CERTAIN_KINDS).flat();
  const likely = byKind
    .slice(CERTAIN_KINDS)
    .flat()
    .filter((name) => !POSITION.test(name) || numbersRows(rows, name));
  const prefixes = (names: readonly string[]): string[][] =>
    names
      .slice(0, MAX_KEY_FIELDS)
      .map((_, i) => names.slice(0, i + 1))
      .filter((key) => key.length === 1 || !key.some(isSecretName));
  const alone = (names: readonly string[]): string[][] => names.map((name) => [name]);
  const compound = prefixes(ids);
  // `topic,partition` comes before a `consumer_id` that happens to be unique, but `name,shard` not before `name`.
  const qualified = compound.filter(
    (key) =>
      key.length > 1 &&
      ID_PART.test(key.at(-1) ?? '') &&
      !key.some((name) => likely.includes(name) && identifies(rows, [name])),
  );
  const leading = prefixes(columns.length > 1 ? columns.slice(0, -1) : columns).filter(
    (key) =>
      columns.length === 1 ||
      !key.some((name, i) => MEASURE.test(name) && (i > 0 || !/^stat|^version/i.test(name))),
  );
  return [
    ...alone(certain),
    ...qualified,
    ...alone(likely),
    ...leading.slice(0, 1),
    ...compound.filter(
      ([first = '', second]) =>
        !POSITION.test(first) && (second !== undefined || (rows.length > 1 && first !== 'kind')),
    ),
    ...leading.slice(1),
  ];
}

/** Whether a position numbers the rows: it is their first field, or spans about as many values as there are rows. */
function numbersRows(rows: readonly Fields[], name: string): boolean {
  if (Object.keys(rows[0] ?? {})[0] === name) return true;
  const span = Math.abs(Number(rows.at(-1)?.[name]) - Number(rows[0]?.[name]));
  return rows.length > 2 && span >= rows.length - 1 && span < rows.length * 2;
}

function identifies(rows: readonly Fields[], key: readonly string[]): boolean {
  const isCertain = ID_NAMES.slice(0, CERTAIN_KINDS).some((kind) => kind.test(key.join(',')));
  const distinct = new OrderedMembers<true>();
  for (const row of rows) distinct.set(idOf(row, key), true);
  return distinct.size >= rows.length * (isCertain ? MIN_DISTINCT : 1);
}

function idOf(row: Fields, key: readonly string[]): string {
  return key.length === 1
    ? (idPart(row, key[0] ?? '') ?? '')
    : key.map((name) => (idPart(row, name) ?? '').replaceAll(',', '\\,')).join(',');
}

function idPart(row: Fields, name: string): string | undefined {
  const cell = row[name];
  if (typeof cell === 'string') return cell || undefined;
  let value = memberOf(row, name);
  if (value === undefined && name.includes('.'))
    value = name.split('.').reduce<Value | undefined>(memberOf, row);
  if (value === undefined || value === null || value === '') return undefined;
  return isScalar(value) ? String(value) : canonicalText(value);
}

/**
 * The rows by id. Rows that share an id are numbered in the order of their content: `7`, `7#2`.
 * @param onRepeat called with each id that several rows have
 */
export function indexRows(
  rows: readonly Fields[],
  key: readonly string[],
  onRepeat: (id: string) => void,
): OrderedMembers<Value> {
  const byId = new OrderedMembers<Value>();
  for (const row of rows) byId.set(idOf(row, key), row);
  if (byId.size === rows.length) return byId;
  const repeated = new Map<string, Value[]>();
  for (const row of rows) {
    const id = idOf(row, key);
    const last = byId.get(id) ?? row;
    if (last !== row && repeated.get(id)?.push(row) === undefined) repeated.set(id, [last, row]);
  }
  for (const [id, same] of repeated) {
    onRepeat(id);
    const sorted = same
      .map((row) => ({ row, text: canonicalText(row) }))
      .sort((a, b) => (a.text < b.text ? -1 : 1));
    let number = 1;
    for (const [i, { row }] of sorted.entries()) {
      while (i > 0 && byId.get(`${id}#${++number}`) !== undefined);
      byId.set(i === 0 ? id : `${id}#${number}`, row);
    }
  }
  return byId;
}
