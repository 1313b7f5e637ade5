/**
 * Reads one field, such as `status`, of many rows without parsing each row. A plan says which slots of a form determine
 * the field, so a row is parsed only if those slots hold a new combination of values.
 *
 * The table (table.ts) has a row for each log record. A form is a group of records that differ only in their variable
 * parts, called slots: `17` in `job 17 failed`. A stream is the records of one file that name the same writer.
 */

import type { FieldValue } from '#formats/logs/fields/record-values';
import { parseTarget } from '#formats/logs/requests/served-request';
import { Hash, HashMap } from './hashing.ts';
import { secretPositions } from './secret-slots.ts';
import { type Form, hasVariableKeys } from './table.ts';
import type { Dependency, TableAccess } from './table-access.ts';

/** How the rows of one form get their value. */
interface Plan {
  /** Rows with the same id and the same values at `positions` have the same value. */
  id: number;
  positions: readonly number[];
  /** Whether rows must also be in the same stream, because the value may be a name of the writer. */
  isByStream: boolean;
  /** Set if the value is the number at the only position, with a sign, a unit or a factor. */
  fromNumber?: ((value: number) => FieldValue) | undefined;
}

/** The id of the plans for a JSON member of the field's own name, whose value means the same in any form. */
const MEMBER = -1;
/** Finding a plan takes a parse for each slot, which pays only for a form with more rows than this. */
const ROWS_BEFORE_PLAN = 8;
/** A form that looks like a request is taken to lack the field only after this many of its rows have lacked it. */
const ROWS_BEFORE_MISSING = 64;
/** The plan of the forms that lack the field. */
const MISSING: Plan = { id: -2, positions: [], isByStream: false };
const MAX_KNOWN_VALUES = 500_000;
/**
 * Fields that get no plan. Whether a record has a trace id depends on the digits of a value. The others are an element
 * or the length of a list, which is a single slot.
 */
const UNPLANNED = /^(?:trace|span)_id$|(?:^|\.)(?:\d+|length)$/;

export class FieldColumn {
  readonly name: string;
  readonly #access: TableAccess;
  /** By form: its plan, false if its rows must be parsed, or the number of its rows that were parsed so far. */
  readonly #plans: (Plan | false | number | undefined)[];
  readonly #known = new HashMap<FieldValue | null>();
  readonly #hash = new Hash();

  constructor(access: TableAccess, name: string) {
    this.name = name;
    this.#access = access;
    this.#plans = new Array(access.loaded.table.forms.length);
  }

  /** The value as it is written, with its secrets masked, so that no filter, group or statistic reveals them. */
  valueOf(row: number): FieldValue | undefined {
    const { table } = this.#access.loaded;
    const plan = this.#planOf(row);
    if (plan === false) return this.#parse(row);
    if (plan === MISSING) return undefined;
    const hash = this.#hash.start(plan.id, plan.isByStream ? table.stream[row] : 0);
    for (const position of plan.positions) {
      const value = table.valueAt(row, position);
      // The table has one number for `1.1` and `1.10`.
      if (!Number.isInteger(value)) return this.#parse(row);
      hash.addNumber(value);
    }
    const known = this.#known.get(hash);
    if (known !== undefined) return known ?? undefined;
    const value = this.#parse(row);
    if (this.#known.size < MAX_KNOWN_VALUES) this.#known.add(hash, value ?? null);
    return value;
  }

  /** Like `valueOf`, for a caller that needs only the quantity, and not its spelling. */
  quantityOf(row: number): FieldValue | undefined {
    const plan = this.#planOf(row);
    if (plan === false) return this.#parse(row);
    const { fromNumber, positions } = plan;
    return fromNumber === undefined
      ? this.valueOf(row)
      : fromNumber(this.#access.loaded.table.valueAt(row, positions[0] ?? 0));
  }

  #parse(row: number): FieldValue | undefined {
    const record = this.#access.record(row);
    const value = record.field(this.name);
    return value === undefined ? undefined : record.masked(this.name, value);
  }

  #planOf(row: number): Plan | false {
    const id = this.#access.loaded.table.form[row] ?? 0;
    const known = this.#plans[id] ?? 0;
    if (typeof known !== 'number') return known;
    const form = this.#access.loaded.table.formOf(row);
    const found = this.#firstPlan(form, row, known);
    // Whether a number in a secret slot is masked depends on its row, so such rows are always parsed.
    const isSecret = (position: number): boolean => secretPositions(this.#access, row).includes(position);
    const plan = typeof found === 'object' && found.positions.some(isSecret) ? false : (found ?? known + 1);
    this.#plans[id] = plan;
    return typeof plan !== 'number' && plan;
  }

  /** The plan of a form, or false if its rows must be parsed. Undefined if too few rows have been parsed to tell. */
  #firstPlan(form: Form, row: number, parsedRows: number): Plan | false | undefined {
    const { name } = this;
    if (!form.isScanned) return false;
    const position = form.isPlainJson ? form.slots.findIndex(({ member }) => member === name) : -1;
    if (position >= 0 && parsedRows === 0) return this.#memberPlan(form, position, row);
    const isInSlot = form.slots.some(({ member }) => name.startsWith(`${member}.`));
    // In a line of text, a name with a digit may itself be a slot.
    if (isInSlot || hasVariableKeys(form) || UNPLANNED.test(name) || (/\d/.test(name) && !form.isPlainJson))
      return false;
    if (this.#parse(row) === undefined && !isOfWriter(name)) {
      // The names in a line are among its fixed words. The fields of a request are there only if its numbers are valid.
      const isRequest = !form.isPlainJson && parseTarget(form.message) !== undefined;
      return isRequest && parsedRows < ROWS_BEFORE_MISSING ? undefined : MISSING;
    }
    if (parsedRows < ROWS_BEFORE_PLAN) return undefined;
    const found = this.#access.dependencies(row, (record) => record.field(name));
    if (found === undefined) return false;
    const [only] = found.length === 1 ? found : [];
    return {
      id: form.id,
      positions: found.map((dependency) => dependency.position),
      isByStream: isOfWriter(name),
      fromNumber: only && numberReader(only),
    };
  }

  #memberPlan(form: Form, position: number, row: number): Plan {
    if (form.slots[position]?.isNumber !== true)
      return { id: MEMBER, positions: [position], isByStream: false };
    // The slot has neither the unit of `"12ms"` nor its quotes. Both are the same in all rows of the form.
    const written = this.#access.reader.firstLine(row);
    const { scanner } = this.#access.loaded;
    this.#access.valuesIn(written, form);
    const unit = scanner.textOf(form.slots[position]?.index ?? 0).replace(/^[\d.]+/, '');
    const fromNumber = unit === '' ? Number : (value: number): string => `${value}${unit}`;
    return { id: form.id, positions: [position], isByStream: false, fromNumber };
  }
}

function isOfWriter(name: string): boolean {
  return /^(?:node|service|host|file)$/i.test(name);
}

/** How the number in a slot becomes a field's value, going by one trial. Undefined if that is not clear. */
function numberReader({ isCertain, probed }: Dependency): Plan['fromNumber'] {
  if (!isCertain || probed === undefined) return undefined;
  const { value, result } = probed;
  if (typeof result === 'number') {
    const factor = Number((result / value).toPrecision(12));
    // A unit of time or size is converted by a power of ten or of two.
    const isScale = [Math.log10, Math.log2].some((log) => Number.isInteger(log(Math.abs(factor))));
    return isScale ? (number) => Number((number * factor).toPrecision(15)) : undefined;
  }
  const [, sign, unit] = new RegExp(`^(-?)${value}( ?[a-zµ]{0,12})$`, 'i').exec(String(result)) ?? [];
  return unit === undefined ? undefined : (number) => `${sign}${number}${unit}`;
}
