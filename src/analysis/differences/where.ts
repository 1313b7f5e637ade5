/**
 * Divides requests into a bad and a good group by the conditions of the `where` argument, such as
 * `duration_ms>1000`. It also tells which fields only restate a condition (`isGiven`), since those differ
 * between the groups by definition. An item is one line or span, and a kind is all items of one type.
 */

import { memoize } from '#common/collections';
import { UserError } from '#common/user-error';
import { baseName } from '#telemetry/system/names';
import { FieldAccess } from '../query/field-access.ts';
import { type FieldCondition, toQuantity } from '../query/field-conditions.ts';
import type { Evidence } from './compare.ts';
import type { ItemField, ItemKind, Store } from './evidence/evidence.ts';
import { type Judge, Requests } from './groups/requests.ts';

/**
 * These fields describe a request as a whole. If the conditions name no others, the spans inside a request
 * are not tested.
 */
const OUTCOMES = new Set(['duration_ms', 'status', 'outcome', 'error']);
/** A field that agrees with that of a condition in this many items is the same under another name. */
const COMPARED_ITEMS = 50;

/**
 * A request is bad if one of its lines or spans meets all conditions. Where there are no requests, or none is bad, each
 * record that has the fields is one.
 * @throws UserError if either group is empty
 */
export function selectRequests(
  { kinds, sides, context }: Evidence,
  conditions: readonly FieldCondition[],
): { requests: Requests; isGiven(kind: ItemKind, field: ItemField): boolean } {
  const readersOf = memoize(({ requests }: Store) =>
    conditions.map(({ field, isNumeric }) => requests?.field(field, isNumeric) ?? (() => undefined)),
  );
  const isOfOutcome = conditions.every(({ field }) => OUTCOMES.has(field));
  const judgeAny: Judge = ({ store }, item) => {
    if (isOfOutcome && store.requests?.roleOf(item) === 'inner') return undefined;
    const values = readersOf(store).map((read) => read(item));
    if (values.includes(undefined)) return undefined;
    return conditions.every((condition, i) => condition.test(values[i] ?? '')) ? 'bad' : 'good';
  };
  const traced = new Set(kinds.flatMap(({ store, owner }) => (store.noun === 'span' ? baseName(owner) : [])));
  const judgeRequest: Judge = (kind, item) => {
    const view = kind.store.requests;
    // A service with spans logs the same requests again, often without their trace id.
    if (kind.store.noun === 'line' && traced.has(kind.owner)) return undefined;
    return view && (view.roleOf(item) || !Number.isNaN(view.idOf(item))) ? judgeAny(kind, item) : undefined;
  };
  const searched = kinds.filter(({ store }) => store.requests);
  const proper = new Requests(searched, judgeRequest);
  const requests = proper.bad.length > 0 ? proper : new Requests(searched, judgeAny);
  const { bad, good } = requests;
  if (bad.length === 0 || good.length === 0) {
    const [side] = sides;
    const access = side && side.rows.length > 0 ? new FieldAccess(side.access.loaded, context) : undefined;
    const hints = conditions.map(
      ({ field }) => access?.describeField(field, Array.from(side?.rows ?? [])) ?? '',
    );
    const problem =
      bad.length > 0
        ? `selects all ${bad.length} requests that have its fields, so there is none to compare them with`
        : good.length > 0
          ? `selects none of ${good.length} requests`
          : 'names a field that no request has';
    throw new UserError(`"where" ${problem}. ${hints.join(' ')}`.trim());
  }
  const isGiven = (kind: ItemKind, field: ItemField): boolean =>
    !(isOfOutcome && kind.store.requests?.roleOf(kind.items[0] ?? 0) === 'inner') &&
    conditions.some(
      (condition, i) =>
        condition.field.toLowerCase() === field.name.toLowerCase() ||
        isAlias(kind, field, readersOf(kind.store)[i]),
    );
  return { requests, isGiven };
}

/**
 * Whether a field has the same text as a condition's field, or the same number in another unit, such as
 * seconds for milliseconds.
 */
function isAlias(
  { items }: ItemKind,
  field: ItemField,
  read: ((item: number) => unknown) | undefined,
): boolean {
  const step = Math.ceil(items.length / COMPARED_ITEMS);
  const pairs = items.flatMap((item, i) =>
    i % step === 0 && !Number.isNaN(field.read(item))
      ? { ours: field.read(item), theirs: String(read?.(item)) }
      : [],
  );
  const isScaled = (factor: number): boolean =>
    pairs.every(
      ({ ours, theirs }) =>
        Math.abs(ours * factor - (toQuantity(theirs)?.value ?? Number.NaN)) <= 1e-6 * ours * factor,
    );
  return field.isNumber
    ? [1, 1e3, 1e-3, 1e-6].some(isScaled)
    : pairs.every(({ ours, theirs }) =>
        field.labels.get(ours)?.some((label) => `=${label}`.endsWith(`=${theirs}`)),
      );
}
