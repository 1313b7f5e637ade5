/**
 * Reads the cells of a CSV or TSV row other than its time and its message. A label is a cell that may give the row's
 * level or writer, such as `severity` or `pod`. The parsers run once for each combination of labels, not for each row.
 */

import type { JsonObject } from '#common/json';
import { withoutMetadata } from '#formats/logs/fields/attributes';
import type { FormatContext } from '#formats/logs/parsers/format';
import { holdsLevel, holdsTime } from '#formats/logs/parsers/json/content';
import { attributesIn } from '#formats/logs/parsers/json/envelopes';
import { roleOfKey } from '#formats/logs/parsers/json/keys';
import type { TableHeader } from '#formats/logs/parsers/tables/columns';
import { isPlainNumber, readEnvelope } from '#formats/logs/parsers/tables/exports';
import type { Cell } from '#formats/tables/cells';
import { Hash, HashMap } from '../hashing.ts';

/** What the rows have in common that agree in their labels, and in the types of their other cells. */
export interface Labels {
  /**
   * A hash that is equal for labels under which the parsers read a message alike, apart from the name of its writer.
   */
  readonly seed: number;
  /** The stream of each writer pattern. See `LineSource`. */
  readonly streamsByHash: HashMap<number>;
  /** The attributes of the first such row. */
  readonly fields: JsonObject | undefined;
  /** The attributes that each row has its own value of. */
  readonly values: readonly { column: number; key: string; isNumber: boolean }[];
}

/** With more combinations than this, a label is an id. Further ones are left to the parsers. */
const MAX_KNOWN = 10_000;
const [EMPTY, NUMBER, TIME, TEXT, LABEL] = [0, 1, 2, 3, 4];

export class RowLabels {
  readonly #header: TableHeader;
  /** The columns that may give a level or a name, such as `severity` and `pod`. */
  readonly #labelColumns: readonly number[];
  /** The others, such as `request_id` and `duration_ms`. */
  readonly #valueColumns: readonly number[];
  readonly #known = new HashMap<Labels | false>();
  readonly #hash = new Hash();

  constructor(header: TableHeader) {
    const { keys, message, times } = header;
    const columns = [...keys.keys()].filter((column) => column !== message && !times.includes(column));
    this.#header = header;
    this.#labelColumns = columns.filter((column) => isLabel(keys[column] ?? ''));
    this.#valueColumns = columns.filter((column) => !this.#labelColumns.includes(column));
  }

  /** False if the parsers must read the row. */
  of(cells: readonly Cell[], context: FormatContext): Labels | false {
    const hash = this.#hash.start(0);
    for (const column of this.#labelColumns) hash.addText(cells[column]?.value ?? '');
    for (const column of this.#valueColumns) {
      const type = this.#typeOf(cells, column);
      hash.addInt(type);
      if (type === LABEL) hash.addText(cells[column]?.value ?? '');
    }
    const known = this.#known.get(hash);
    if (known !== undefined) return known;
    return this.#known.size < MAX_KNOWN && this.#known.add(hash, this.#read(cells, context));
  }

  #typeOf(cells: readonly Cell[], column: number): number {
    const value = cells[column]?.value.trim() ?? '';
    if (value === '' || value === '-') return EMPTY;
    if (value.startsWith('{') || holdsLevel(value)) return LABEL;
    if (holdsTime(this.#header.keys[column] ?? '', value)) return TIME;
    return isPlainNumber(value) ? NUMBER : TEXT;
  }

  #read(cells: readonly Cell[], context: FormatContext): Labels | false {
    const header = this.#header;
    const { outer, attributes } = readEnvelope(cells, header, header.message, context);
    const fields = attributes && withoutMetadata(attributes);
    const values = this.#valueColumns.flatMap((column) => {
      const [key = '', type] = [header.keys[column], this.#typeOf(cells, column)];
      const isOwn = fields?.[key] !== undefined && type !== EMPTY && type !== LABEL;
      return isOwn ? { column, key, type, isNumber: typeof fields[key] === 'number' } : [];
    });
    // Of two further times, the later one of each row is taken for a part of its header.
    if (values.some(({ type }) => type === TIME)) return false;
    const { level, node, isStream, resource } = outer;
    const names = [node, resource?.service, resource?.host].map((name) => name !== undefined);
    const seed = new Hash().addText(`${level} ${isStream} ${names} ${Object.keys(fields ?? {})}`).low;
    return { seed, streamsByHash: new HashMap(), fields, values };
  }
}

/** The attributes of a row. They are valid until the next call. */
export function fieldsOf({ fields, values }: Labels, cells: readonly Cell[]): JsonObject | undefined {
  if (fields === undefined) return undefined;
  for (const { column, key, isNumber } of values) {
    const value = cells[column]?.value.trim() ?? '';
    fields[key] = isNumber ? Number(value) : value;
  }
  return fields;
}

/** A column whose attribute has another name, as `attributes.user` has, counts as a label too. */
function isLabel(key: string): boolean {
  const role = roleOfKey(key)?.role;
  const renamed = Object.keys(attributesIn({ [key]: '-' }, '') ?? {}).some((name) => name !== key);
  return renamed || (role !== undefined && role !== 'message');
}
