/**
 * Maps isolation levels to the types of anomaly that they forbid, and anomalies to the levels that they rule
 * out.
 *
 * The names are Adya's. G1a is a read of an aborted write, and G1b a read of an intermediate one. The others
 * are cycles of dependencies among transactions: G0 has only write-write edges, G1c also write-read edges,
 * G-single one read-write edge, G-nonadjacent several that are never adjacent, and G2 any read-write edges.
 */
import { unknownValue } from '#common/nearest-name';
import { UserError } from '#common/user-error';
import { CYCLES, ORDERS } from './cycles.ts';

/** Reads of uncommitted data, and other contradictory reads. */
const UNCOMMITTED = ['G1a', 'G1b', 'dirty-update', 'incompatible-order', 'future-read'];

interface IsolationLevel {
  /**
   * The level forbids this many of {@link CYCLES}, from the first on. `also` lists its other forbidden
   * anomalies.
   */
  cycles: number;
  also: readonly string[];
}

const READ_UNCOMMITTED: IsolationLevel = { cycles: 1, also: ['duplicate-elements', 'cyclic-versions'] };
const READ_COMMITTED: IsolationLevel = { cycles: 2, also: [...READ_UNCOMMITTED.also, ...UNCOMMITTED] };
const READ_ATOMIC: IsolationLevel = { cycles: 2, also: [...READ_COMMITTED.also, 'internal'] };
const CURSOR_STABILITY: IsolationLevel = { cycles: 2, also: [...READ_COMMITTED.also, 'lost-update'] };
const CONSISTENT_VIEW: IsolationLevel = { ...CURSOR_STABILITY, cycles: 3 };
const SNAPSHOT: IsolationLevel = { cycles: 4, also: [...CURSOR_STABILITY.also, 'internal'] };
const SERIALIZABLE: IsolationLevel = { ...SNAPSHOT, cycles: 5 };

/**
 * What each isolation level forbids, weakest first. After Adya, Liskov and O'Neil ("Generalized isolation level
 * definitions", 2000), Bailis et al. ("Highly available transactions", 2013) and Cerone and Gotsman ("Analysing
 * snapshot isolation", 2016).
 */
const LEVELS: Readonly<Record<string, IsolationLevel>> = {
  'read-uncommitted': READ_UNCOMMITTED,
  'read-committed': READ_COMMITTED,
  'monotonic-atomic-view': READ_COMMITTED,
  'read-atomic': READ_ATOMIC,
  'causal-consistency': READ_ATOMIC,
  'cursor-stability': CURSOR_STABILITY,
  'consistent-view': CONSISTENT_VIEW,
  'parallel-snapshot-isolation': { cycles: 2, also: SNAPSHOT.also },
  'snapshot-isolation': SNAPSHOT,
  'repeatable-read': SERIALIZABLE,
  serializable: SERIALIZABLE,
};
/** Prefixes of the levels that also preserve process order or real-time order. */
const SESSION = 'strong-session-';
const STRONG = 'strong-';
const ORDERED = ['read-uncommitted', 'read-committed', 'snapshot-isolation', 'serializable'];
export const STRICTEST = 'strict-serializable';

/** Adya's names, and levels that a history cannot distinguish from a supported one. */
const ALIASES: Readonly<Record<string, string>> = {
  'pl-1': 'read-uncommitted',
  'pl-2': 'read-committed',
  'pl-2+': 'consistent-view',
  'pl-2.99': 'repeatable-read',
  'pl-3': 'serializable',
  'pl-si': 'snapshot-isolation',
  'pl-ss': STRICTEST,
  'monotonic-view': 'read-committed',
  'forward-consistent-view': 'consistent-view',
  'update-serializable': 'consistent-view',
  'conflict-serializable': 'serializable',
  'view-serializable': 'serializable',
  'strong-serializable': STRICTEST,
  linearizable: STRICTEST,
};

/** The forbidden anomaly types of every level. */
const FORBIDDEN: ReadonlyMap<string, ReadonlySet<string>> = new Map([
  ...Object.keys(LEVELS).map((name) => [name, forbiddenBy(name, 1)] as const),
  ...ORDERED.map((name) => [SESSION + name, forbiddenBy(name, 2)] as const),
  ...ORDERED.slice(0, -1).map((name) => [STRONG + name, forbiddenBy(name, 3)] as const),
  [STRICTEST, forbiddenBy('serializable', 3)],
]);

/**
 * @param orders 1 for cycles of data dependencies only, 2 to add process order, and 3 to add real-time order
 */
function forbiddenBy(name: string, orders: number): Set<string> {
  const { cycles = 0, also = [] } = LEVELS[name] ?? {};
  const cycleTypes = ORDERS.slice(0, orders).flatMap((order) =>
    CYCLES.slice(0, cycles).map((kind) => kind + order),
  );
  return new Set([...cycleTypes, ...also]);
}

/** Expands an anomaly name to the types that it covers. */
function expandAnomaly(name: string): readonly string[] | undefined {
  const order = ORDERS.findLast((suffix) => name.endsWith(suffix)) ?? '';
  const plain = name.slice(0, name.length - order.length).replace(/-item$/, '');
  const orders = ORDERS.slice(0, ORDERS.indexOf(order) + 1);
  const cycleTypes = (from: number, to: number): string[] =>
    orders.flatMap((suffix) => CYCLES.slice(from, to).map((kind) => kind + suffix));
  if (plain === 'G0') return cycleTypes(0, 1);
  if (plain === 'G1c') return [...cycleTypes(0, 2), 'future-read'];
  if (plain === 'G1') return [...cycleTypes(0, 2), ...UNCOMMITTED];
  if (plain === 'G1a') return ['G1a', 'incompatible-order', 'dirty-update'];
  if (plain === 'G-single') return cycleTypes(2, 3);
  if (plain === 'G-nonadjacent') return cycleTypes(2, 4);
  if (plain === 'G2') return [...cycleTypes(2, 5), 'lost-update'];
  return FORBIDDEN.get(STRICTEST)?.has(name) === true ? [name] : undefined;
}

/**
 * The anomaly types that these levels forbid, plus the named anomalies.
 * @throws UserError for an unknown name
 */
export function forbidden(levels: readonly string[], anomalies: readonly string[]): Set<string> {
  const all = new Set<string>();
  for (const level of levels) {
    const types = FORBIDDEN.get(canonical(level));
    if (types === undefined) throw unknownName('consistency_models', level, [...FORBIDDEN.keys()]);
    for (const type of types) all.add(type);
  }
  for (const anomaly of anomalies) {
    const types = expandAnomaly(anomaly);
    if (types === undefined) {
      const known = [
        'G0',
        'G1',
        'G1a',
        'G1b',
        'G1c',
        'G-single',
        'G-nonadjacent',
        'G2',
        ...SERIALIZABLE.also,
      ];
      throw unknownName('anomalies', anomaly, [...new Set(known)]);
    }
    for (const type of types) all.add(type);
  }
  return all;
}

/** The weakest levels that these anomaly types violate. All stronger levels are violated too. */
export function ruledOut(types: readonly string[]): string[] {
  const violated = [...FORBIDDEN].filter(([, forbids]) => types.some((type) => forbids.has(type)));
  const isWeaker = (a: ReadonlySet<string>, b: ReadonlySet<string>): boolean =>
    a.size < b.size && a.isSubsetOf(b);
  return violated
    .filter(([, forbids]) => !violated.some(([, others]) => isWeaker(others, forbids)))
    .map(([name]) => name);
}

function canonical(level: string): string {
  const name = level.toLowerCase().replaceAll(/[_ ]/g, '-');
  return ALIASES[name] ?? name;
}

function unknownName(parameter: string, name: string, known: readonly string[]): UserError {
  return new UserError(unknownValue(`"${parameter}"`, name, known));
}
