/**
 * A fast path for `attr(attrs, 'key')` on logs: reads the few attributes that a query names without parsing each line.
 * A *form* is the records that differ only in their *slots*, or variable parts. For each form, trial parses find the
 * *source* of each attribute: a slot, or a fixed value.
 */

import { parseTarget } from '#formats/logs/requests/served-request';
import type { RowRecord } from '#telemetry/table/row-record';
import { type Form, hasVariableKeys } from '#telemetry/table/table';
import type { TableAccess } from '#telemetry/table/table-access';
import { typed } from '../values.ts';

type Attributes = Record<string, unknown>;

/** An attribute has the same value in all rows of a form, or is one of its slots. */
type Source = { key: string; value: unknown } | { key: string; slot: number; isMember: boolean };

/** Finding the sources takes a parse for each slot, which pays only for a form with more rows than this. */
const ROWS_BEFORE_SOURCES = 8;
const PLAIN_NUMBER = /^(?:0|[1-9]\d{0,14})(?:\.\d{1,15})?$/;
const QUOTE = 0x22;

export class NamedAttributes {
  readonly #access: TableAccess;
  readonly #keys: readonly string[];
  readonly #read: (record: RowRecord) => Attributes | undefined;
  /** By form: its sources, false if its rows must be parsed, or the number of its rows seen so far. */
  readonly #sources: (readonly Source[] | false | number | undefined)[];

  /** @param read gives the attributes of a parsed record, or undefined if they are masked one by one */
  constructor(
    access: TableAccess,
    keys: readonly string[],
    read: (record: RowRecord) => Attributes | undefined,
  ) {
    this.#access = access;
    this.#keys = keys;
    this.#read = read;
    this.#sources = new Array(access.loaded.table.forms.length);
  }

  /**
   * Undefined if the row must be parsed.
   * @param isPlain whether the parts of a line can be stored as they are written
   */
  of(row: number, isPlain: (line: string) => boolean): Attributes | undefined {
    const { loaded, reader } = this.#access;
    const sources = this.#sourcesOf(row);
    if (sources === undefined) return undefined;
    const attributes: Attributes = Object.create(null);
    if (sources.length === 0) return attributes;
    const line = reader.firstLine(row);
    if (!isPlain(line) || !this.#access.findsSlots(row, line)) return undefined;
    for (const source of sources) {
      const value = 'value' in source ? source.value : this.#valueIn(source, loaded.table.formOf(row));
      if (value === undefined) return undefined;
      attributes[source.key] = value;
    }
    return attributes;
  }

  #valueIn({ slot, isMember }: { slot: number; isMember: boolean }, { message }: Form): unknown {
    const { scanner } = this.#access.loaded;
    const text = scanner.textOf(slot);
    const isLiteral = isMember && scanner.bytes[(scanner.starts[slot] ?? 0) - 1] !== QUOTE;
    if (isLiteral) return PLAIN_NUMBER.test(text) ? Number(text) : undefined;
    // A value that repeats the message is no attribute.
    return text === '' || text === message ? undefined : typed(text);
  }

  /** Whether a value of the scanned line is among its fixed words. A trial may have failed to change its slot. */
  #isFixed(value: unknown, { slots }: Form): boolean {
    const { scanner } = this.#access.loaded;
    const text = JSON.stringify(value);
    return !/\d/.test(text) && !slots.some(({ index }) => text.includes(scanner.textOf(index)));
  }

  #sourcesOf(row: number): readonly Source[] | undefined {
    const form = this.#access.loaded.table.formOf(row);
    const known = this.#sources[form.id] ?? 0;
    if (typeof known !== 'number') return known || undefined;
    const isDue = form.isPlainJson || known >= ROWS_BEFORE_SOURCES;
    const found = form.isScanned && (isDue ? (this.#findSources(row, form) ?? false) : known + 1);
    this.#sources[form.id] = found;
    return typeof found === 'object' ? found : undefined;
  }

  #findSources(row: number, form: Form): Source[] | undefined {
    const access = this.#access;
    const attributes = this.#read(access.record(row));
    if (attributes === undefined) return undefined;
    const sources: Source[] = [];
    for (const key of this.#keys) {
      const value = attributes[key];
      const member = form.isPlainJson ? form.slots.find(({ member }) => member === key) : undefined;
      if (value === undefined) {
        if (member !== undefined || mayAppear(key, form)) return undefined;
        continue;
      }
      const found = member
        ? []
        : access.dependencies(row, (record) => JSON.stringify(this.#read(record)?.[key]));
      if (found === undefined || found.length > 1 || found[0]?.isCertain === false) return undefined;
      const slot = member ?? form.slots[found[0]?.position ?? -1];
      const source = slot && { key, slot: slot.index, isMember: slot.member !== undefined };
      if (!access.findsSlots(row, access.reader.firstLine(row))) return undefined;
      if (source ? this.#valueIn(source, form) !== value : !this.#isFixed(value, form)) return undefined;
      sources.push(source ?? { key, value });
    }
    return sources;
  }
}

/**
 * Whether other rows of a form may have a key that the parsed row lacks. Keys are normally fixed words, and so the same
 * in all rows. The exceptions are keys with a digit, keys within a slot, and the fields of a request line, which exist
 * only if its numbers are valid.
 */
function mayAppear(key: string, form: Form): boolean {
  const { slots, isPlainJson, message } = form;
  if (hasVariableKeys(form)) return true;
  const isInSlot = slots.some(({ member }) => member !== undefined && `${key}.`.startsWith(`${member}.`));
  return isInSlot || /\d/.test(key) || (!isPlainJson && parseTarget(message) !== undefined);
}
