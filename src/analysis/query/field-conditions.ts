/** Parses and evaluates the `where` conditions of `query_logs`, such as `took>1.5s`, converting between units. */

import { parseQuantity, type Quantity, unitOfSuffix } from '#common/quantity';
import { UserError } from '#common/user-error';
import type { FieldValue } from '#formats/logs/fields/record-values';

const COMPARISONS = {
  '=': (a: number, b: number): boolean => a === b,
  '!=': (a: number, b: number): boolean => a !== b,
  '<': (a: number, b: number): boolean => a < b,
  '<=': (a: number, b: number): boolean => a <= b,
  '>': (a: number, b: number): boolean => a > b,
  '>=': (a: number, b: number): boolean => a >= b,
} as const;
type Operator = keyof typeof COMPARISONS;

const OPERATOR = /[=!<>~]{1,3}/;
const SECOND_CONDITION = /(?:,| and | or |&&|\|\|) ?[\w.@-]{1,64} ?(?:[=<>]|!=)/i;
/**
 * Scientific notation. Without an exponent sign or a point only short forms count: `4217e803` is more likely a hash.
 */
const SCIENTIFIC = /^-?\d{1,17}(?:\.\d{1,20})?e[+-]\d{1,3}$|^-?\d{1,17}\.\d{1,20}e\d{1,3}$|^-?\de\d{1,2}$/i;
/** A unit at the end of a field name: `took_ms`, `elapsedSeconds`, `size.bytes`. */
const NAME_SUFFIX = /[_.-]([a-z]{1,12})$|[a-z]([A-Z][A-Za-z]{1,11})$/;
/** Longer integers are ids, which a double cannot tell apart. */
const MAX_EXACT_DIGITS = 15;

/** One entry of `where`, such as `status>=500`. */
export class FieldCondition {
  readonly field: string;
  /** Set once a value without a unit was compared with an operand that has one. */
  assumedUnit: Quantity['unit'] | undefined;
  readonly #operator: Operator;
  readonly #text: string;
  readonly #number: Quantity | undefined;
  readonly #withUnit: (quantity: Quantity) => Quantity;

  /** @throws UserError if the condition is malformed. */
  constructor(condition: string) {
    const found = OPERATOR.exec(condition);
    if (found === null) throw malformed(condition, 'it has no operator');
    const operator = found[0] === '==' ? '=' : found[0];
    if (!isOperator(operator)) throw malformed(condition, `"${operator}" is not an operator`);
    this.#operator = operator;
    this.field = condition.slice(0, found.index).trim();
    if (this.field === '') throw malformed(condition, 'it has no field name');
    const operand = condition.slice(found.index + found[0].length).trim();
    if (operand === '') throw malformed(condition, 'it has no value');
    const isQuoted = operand.length > 1 && /^["']/.test(operand) && operand.endsWith(operand.charAt(0));
    if (!isQuoted && SECOND_CONDITION.test(operand))
      throw malformed(condition, 'pass each condition separately, or quote the value');
    const written = isQuoted ? operand.slice(1, -1) : operand;
    this.#text = written.toLowerCase();
    this.#number = isQuoted && this.#isEquality() ? undefined : toQuantity(written);
    if (this.#number === undefined && !this.#isEquality())
      throw malformed(condition, `${operator} needs a number, with or without a unit such as ms, s or MB`);
    this.#withUnit = unitFromName(this.field);
  }

  /** Whether only the quantity of a value matters, and not how it is written. */
  get isNumeric(): boolean {
    return !this.#isEquality();
  }

  /**
   * Numbers compare by value across units; an operand without a unit counts as ms or bytes if the value has one.
   * Anything else compares as text, ignoring case.
   */
  test(value: FieldValue): boolean {
    const operand = this.#number;
    const written = operand && toQuantity(value);
    if (operand !== undefined && written !== undefined) {
      const actual = operand.unit === '' ? written : this.#withUnit(written);
      const compare = COMPARISONS[this.#operator];
      if (!this.#isEquality()) {
        if (actual.unit === '' && operand.unit !== '') this.assumedUnit = operand.unit;
        else if (operand.unit !== '' && operand.unit !== actual.unit) return false;
        return compare(actual.value, operand.value);
      }
      if (actual.unit === operand.unit && this.#text.length <= MAX_EXACT_DIGITS)
        return compare(actual.value, operand.value);
    }
    return this.#isEquality() && (String(value).toLowerCase() === this.#text) === (this.#operator === '=');
  }

  #isEquality(): boolean {
    return this.#operator === '=' || this.#operator === '!=';
  }
}

/** A value as a number: durations in ms, sizes in bytes. Undefined if it is not numeric. */
export function toQuantity(value: FieldValue): Quantity | undefined {
  if (typeof value === 'number') return { value, unit: '' };
  // Text of more than 40 characters is too long to be a number with a unit.
  if (typeof value === 'boolean' || value.length > 40) return undefined;
  if (SCIENTIFIC.test(value)) return { value: Number(value), unit: '' };
  const quantity = parseQuantity(value.trim().replace(/ (?=\D)/, ''));
  return quantity && quantity.unit !== '' ? scaled(quantity.value, 1, quantity.unit) : quantity;
}

/** Returns a function that gives a bare number the unit that its field name ends in, if any. */
export function unitFromName(field: string): (quantity: Quantity) => Quantity {
  const [, separated, camelCase] = NAME_SUFFIX.exec(field) ?? [];
  const suffix = (separated ?? camelCase ?? '').toLowerCase();
  const named = suffix === '' ? undefined : unitOfSuffix(suffix);
  return (quantity) =>
    named === undefined || quantity.unit !== '' ? quantity : scaled(quantity.value, named.factor, named.unit);
}

/** Rounds away the error of the multiplication, so that 1.1s equals 1100ms. */
function scaled(value: number, factor: number, unit: Quantity['unit']): Quantity {
  const product = value * factor;
  return { value: Number.isInteger(product) ? product : Number(product.toPrecision(15)), unit };
}

function isOperator(text: string): text is Operator {
  return Object.hasOwn(COMPARISONS, text);
}

function malformed(condition: string, reason: string): UserError {
  return new UserError(
    `"where": cannot parse "${condition.slice(0, 100)}": ${reason}. ` +
      'Expected FIELD, one of = != < <= > >=, and a value, such as status>=500, host=pg3 or took>1.5s',
  );
}
