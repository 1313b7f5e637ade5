/** Finds what identifies the rows of a list, so that their order does not count. */
import { Members } from './members.ts';
import { canonicalText, type Fields, isScalar, memberOf, type Value } from './value.ts';

/** Names of ids, best first. A list is keyed by the first two kinds even if some ids repeat. */
const ID_NAMES: readonly RegExp[] = [
  /^_?(?:id|uuid|guid|pk)$/i,
  /^_?(?:key|k)$/i,
  /^(?:metadata\.name|name|uid|path|sku)$/i,
  /[_ -](?:id|ID|Id|key|uuid)$|[a-z](?:Id|ID|Key)$/,
  /^(?:index|idx|seq|sequence|offset|lsn|slot)$/i,
];
const CERTAIN_KINDS = 2;
/** At least this share of the ids of a certain kind must be distinct. */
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
   * @param isTable whether the rows are those of a CSV file, whose first column is usually the key
   */
  choose(rows: readonly Fields[], list: string, isTable: boolean): string[] | undefined {
    const inAll = (name: string): boolean => rows.every((row) => idPart(row, name) !== undefined);
    const given = this.#given.filter((name) => rows.some((row) => idPart(row, name) !== undefined));
    for (const name of given) this.used.add(name);
    if (given.length > 0) return given;
    const names = [...Object.keys(rows[0] ?? {}), 'metadata.name'];
    const kinds = ID_NAMES.map((kind) => names.filter((name) => kind.test(name) && inAll(name)).sort());
    const ids = kinds.flat();
    if (ids.length === 0 && !isTable) return undefined;
    const signature = `${list}\n${ids.join('\n')}`;
    if (!this.#chosen.has(signature)) {
      const candidates = [...ids, ...(isTable ? names.slice(0, 1).filter(inAll) : [])];
      const certain = kinds.slice(0, CERTAIN_KINDS).flat();
      const best = candidates.find((name) => {
        const distinct = new Members<true>();
        for (const row of rows) distinct.set(idPart(row, name) ?? '', true);
        return distinct.size >= rows.length * (certain.includes(name) ? MIN_DISTINCT : 1);
      });
      this.#chosen.set(signature, best === undefined ? undefined : [best]);
      if (best !== undefined && !this.inferred.has(best)) this.inferred.set(best, list);
    }
    return this.#chosen.get(signature);
  }
}

function idPart(row: Fields, name: string): string | undefined {
  const own = row[name];
  if (typeof own === 'string') return own || undefined;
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
): Members<Value> {
  const byId = new Members<Value>();
  const [only = ''] = key;
  const idOf = (row: Fields): string =>
    key.length === 1
      ? (idPart(row, only) ?? '')
      : key.map((name) => (idPart(row, name) ?? '').replaceAll(',', '\\,')).join(',');
  for (const row of rows) byId.set(idOf(row), row);
  if (byId.size === rows.length) return byId;
  const repeated = new Map<string, Value[]>();
  for (const row of rows) {
    const id = idOf(row);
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
