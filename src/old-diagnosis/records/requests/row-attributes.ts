/** The attributes of rows, as the split by attribute needs them. */

import { memoize } from '../../../common/collections.ts';
import { eventAttributes } from '../../../logs/fields/attributes.ts';
import { retain } from '../../../logs/lazy-event.ts';
import { type Attribute, AttributeTable, MAX_VALUES, roleOf } from '../../../requests/attributes.ts';
import type { RecordTable, RowForm } from '../table/record-table.ts';
import { releaseOf } from '../table/row-fields.ts';

const MAX_ATTRIBUTES = 32;

/** The attributes of one name, by the number or hash that the table holds. */
interface Dictionary {
  readonly name: string;
  readonly isSize: boolean;
  readonly byValue: Map<number, Attribute | undefined>;
}

/** Reads attributes from the columns. A record is parsed only for the text of a value that is new. */
export class RowAttributes {
  readonly #rows: RecordTable;
  readonly #attributes = new AttributeTable();
  /** An outcome is no cause, and a version is the writer's. */
  readonly #dictionaryOf = memoize((name: string): Dictionary | undefined => {
    const role = roleOf(name);
    return role === undefined || role === 'outcome' || role === 'version'
      ? undefined
      : { name, isSize: role === 'size', byValue: new Map() };
  });
  readonly #columnsOf = memoize(({ fields }: RowForm) => ({
    releaseAt: fields.findIndex(({ role }) => role === 'release'),
    columns: fields.flatMap(({ key, name, unit }, at) => {
      const dictionary = key === undefined ? undefined : this.#dictionaryOf(name);
      return dictionary ? { dictionary, at, isNumber: unit !== 'word' } : [];
    }),
  }));
  readonly #releases = new Map<number, string | undefined>();
  readonly #resources = memoize((node: string) =>
    memoize((release: string | undefined): Attribute[] =>
      [this.#attributes.intern('version', release, true) ?? [], this.#instance('instance')(node)].flat(),
    ),
  );
  readonly #instance = memoize((name: string) =>
    memoize((value: string): Attribute => ({ name, value, role: 'instance' })),
  );

  constructor(rows: RecordTable) {
    this.#rows = rows;
  }

  /**
   * The scalar fields of a row.
   * @param upstream the server that its request was sent to. It replaces the field that names it.
   */
  of(row: number, upstream?: string): Attribute[] {
    const rows = this.#rows;
    const found = upstream === undefined ? [] : [this.#instance('upstream')(upstream)];
    let texts: Map<string, unknown> | undefined;
    for (const { dictionary, at, isNumber } of this.#columnsOf(rows.formOf(row)).columns) {
      const { name, isSize, byValue } = dictionary;
      const value = rows.valueAt(row, at);
      let attribute = byValue.get(value);
      if (attribute === undefined && !byValue.has(value)) {
        const hasRoom = byValue.size < MAX_VALUES;
        if (isNumber && (isSize || !hasRoom)) attribute = this.#attributes.intern(name, value);
        else if (hasRoom) {
          texts ??= new Map(eventAttributes(retain(rows.event(row))).map((one) => [one.name, one.value]));
          attribute = this.#attributes.intern(name, texts.get(name));
        }
        if (hasRoom) byValue.set(value, attribute);
      }
      if (attribute && attribute.value !== upstream && found.push(attribute) >= MAX_ATTRIBUTES) break;
    }
    // A copy has no spare room.
    return found.slice();
  }

  /** The instance and the release that wrote a row. */
  resourceOf(row: number, node: string): readonly Attribute[] {
    return this.#resources(node)(this.#releaseOf(row));
  }

  #releaseOf(row: number): string | undefined {
    const rows = this.#rows;
    const { releaseAt } = this.#columnsOf(rows.formOf(row));
    // The records of a batch share a release that is not in their own text.
    if (releaseAt < 0) return rows.isIndexed(row) ? undefined : releaseOf(rows.event(row));
    const hash = rows.valueAt(row, releaseAt);
    if (!this.#releases.has(hash) && this.#releases.size < MAX_VALUES)
      this.#releases.set(hash, releaseOf(retain(rows.event(row))));
    return this.#releases.get(hash);
  }
}
