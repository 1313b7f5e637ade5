/**
 * The checkers for workloads whose history (the operations of clients, with their results) can be checked
 * against an invariant, without a search for an order: bank, counter, long fork and grow-only set. An
 * operation's outcome is `ok`, `fail` (it had no effect) or `info` (it may have had one).
 */
import { tally } from '#common/collections';
import { highestFirst } from '#common/counting';
import { counted, plural } from '#common/plural';
import { UserError } from '#common/user-error';
import type { HistoryArguments } from './arguments.ts';
import { AnomalyList, type CheckBudget, type CheckResult } from './check.ts';
import { type ClientOperation, describeClient, isFunction, resolveFunction } from './operation.ts';
import { externalReads, readTransactions } from './transactions/transaction.ts';
import { formatValue, type HistoryValue, isList, isMap, jsonToValue, valueKey } from './value.ts';

/** Transfers between accounts: every read must return the same total, and no negative balance unless allowed. */
export function checkBank(operations: readonly ClientOperation[], request: HistoryArguments): CheckResult {
  const anomalies = new AnomalyList();
  const reads = operations.flatMap((operation) => {
    const { f, outcome, output } = operation;
    return outcome === 'ok' && isFunction(f, 'read') && isMap(output)
      ? [{ operation, balances: output }]
      : [];
  });
  const given = totalBalance(jsonToValue(request.initial_value));
  const expected =
    given ?? mostCommon(reads.map(({ balances }) => totalBalance(balances) ?? 0).filter(Number.isFinite));
  for (const { operation, balances } of reads) {
    const who = describeClient(operation);
    const missing = [...balances].find(([, balance]) => typeof balance !== 'number');
    if (missing !== undefined) {
      anomalies.add('nil-balance', [operation], () => `${who} read no balance for account ${missing[0]}`);
      continue;
    }
    const total = totalBalance(balances);
    if (total !== expected)
      anomalies.add(
        'wrong-total',
        [operation],
        () =>
          `${who} read a total balance of ${total} instead of ${expected}: it saw a partial transfer, or money was lost or created`,
      );
    const negative = [...balances].find(([, balance]) => Number(balance) < 0);
    if (negative !== undefined && !request.allow_negative)
      anomalies.add(
        'negative-value',
        [operation],
        () => `${who} read ${formatValue(negative[1])} in account ${negative[0]}`,
      );
  }
  const notes =
    given === undefined && reads.length > 0
      ? [`${expected} is assumed to be the total: most reads return it`]
      : [];
  return toResult(anomalies, reads.length, notes);
}

/** The sum of all balances. A plain number is the total itself. */
function totalBalance(value: HistoryValue | undefined): number | undefined {
  if (typeof value === 'number') return value;
  if (!isMap(value)) return undefined;
  let total = 0;
  for (const balance of value.values()) total += typeof balance === 'number' ? balance : 0;
  return total;
}

/** Ties go to the first value. */
function mostCommon(totals: readonly number[]): number {
  return highestFirst(tally(totals))[0]?.[0] ?? 0;
}

/** Running totals of increments and decrements, of the operations invoked and of those completed. */
interface Sums {
  addedByCalled: number;
  addedByEnded: number;
  subtractedByCalled: number;
  subtractedByEnded: number;
}

/** Every read of a counter must lie between the lowest and the highest value possible while it ran. */
export function checkCounter(operations: readonly ClientOperation[], request: HistoryArguments): CheckResult {
  const events: { at: number; operation: ClientOperation; ends: boolean }[] = [];
  for (const operation of operations) {
    if (operation.outcome === 'fail') continue;
    events.push({ at: operation.calledAt, operation, ends: false });
    if (operation.outcome === 'ok') events.push({ at: operation.endedAt, operation, ends: true });
  }
  events.sort((a, b) => a.at - b.at || Number(a.ends) - Number(b.ends));
  const anomalies = new AnomalyList();
  const sums: Sums = { addedByCalled: 0, addedByEnded: 0, subtractedByCalled: 0, subtractedByEnded: 0 };
  const atCall = new Map<ClientOperation, Sums>();
  const initial = typeof request.initial_value === 'number' ? request.initial_value : 0;
  let reads = 0;
  for (const { operation, ends } of events) {
    const f = resolveFunction(operation, ['add', 'decrement', 'read'], 'counter');
    if (f !== 'read') {
      const amount = (typeof operation.input === 'number' ? operation.input : 1) * (f === 'add' ? 1 : -1);
      if (!Number.isFinite(amount))
        throw new UserError(
          `Line ${operation.line}: a counter that changes by ${amount} has no bounds to check. Expected a finite number; remove the operation, or choose another "model".`,
        );
      const sum =
        amount > 0
          ? ends
            ? 'addedByEnded'
            : 'addedByCalled'
          : ends
            ? 'subtractedByEnded'
            : 'subtractedByCalled';
      sums[sum] += amount;
      continue;
    }
    if (!ends) atCall.set(operation, { ...sums });
    const before = atCall.get(operation);
    if (!ends || before === undefined) continue;
    reads += 1;
    const low = initial + before.addedByEnded + sums.subtractedByCalled;
    checkBounds(operation, low, initial + sums.addedByCalled + before.subtractedByEnded, anomalies);
  }
  return toResult(anomalies, reads);
}

function checkBounds(read: ClientOperation, low: number, high: number, anomalies: AnomalyList): void {
  const { output } = read;
  if (typeof output !== 'number' || (output >= low && output <= high)) return;
  const who = `${describeClient(read)} read ${output}`;
  if (output < low)
    anomalies.add(
      'lost-update',
      [read],
      () => `${who}, but the counter was at least ${low}: increments were lost or not yet visible`,
    );
  else anomalies.add('counted-twice', [read], () => `${who}, but the counter was at most ${high}`);
}

interface GroupRead {
  operation: ClientOperation;
  values: ReadonlyMap<string, HistoryValue>;
  /** How many of the keys had a value. */
  written: number;
}

/**
 * Each key is written once, and transactions read groups of keys. Of two reads of a group, one must include every
 * write that the other includes. Otherwise they observed two writes in different orders, which snapshot isolation
 * forbids.
 */
export function checkLongFork(
  operations: readonly ClientOperation[],
  request: HistoryArguments,
): CheckResult {
  const anomalies = new AnomalyList();
  const reads: GroupRead[] = [];
  const writers = new Map<string, ClientOperation>();
  const rewritten: string[] = [];
  let others = 0;
  for (const transaction of readTransactions(operations, ['w', 'write'])) {
    const { operation, ops } = transaction;
    for (const { key } of operation.outcome === 'fail' ? [] : ops.filter(({ f }) => f === 'write')) {
      if (writers.has(key)) rewritten.push(key);
      writers.set(key, operation);
    }
    const values = externalReads(transaction);
    if (values.size < 2 || operation.outcome !== 'ok') continue;
    if (request.group_size !== undefined && values.size !== request.group_size) others += 1;
    else
      reads.push({
        operation,
        values,
        written: [...values.values()].filter((value) => value !== null).length,
      });
  }
  for (const group of Map.groupBy(reads, ({ values }) => [...values.keys()].sort().join(' ')).values()) {
    group.sort((a, b) => a.written - b.written);
    for (const [i, later] of group.entries()) {
      const earlier = group[i - 1];
      const onlyEarlier = [...(earlier?.values ?? [])].find(
        ([key, value]) => value !== null && later.values.get(key) === null,
      )?.[0];
      const onlyLater = [...later.values].find(
        ([key, value]) => value !== null && earlier?.values.get(key) === null,
      )?.[0];
      if (earlier === undefined || onlyEarlier === undefined || onlyLater === undefined) continue;
      const involved = [
        writers.get(onlyEarlier),
        writers.get(onlyLater),
        earlier.operation,
        later.operation,
      ].filter((operation) => operation !== undefined);
      anomalies.add(
        'long-fork',
        involved.sort((a, b) => a.calledAt - b.calledAt),
        () =>
          `the transaction on line ${earlier.operation.line} saw the write to ${onlyEarlier} but not the write to ${onlyLater}; the transaction on line ${later.operation.line} saw the reverse`,
      );
    }
  }
  const check = toResult(
    anomalies,
    reads.length,
    others === 0
      ? []
      : [
          `${counted(others, 'read does', 'reads do')} not cover exactly ${request.group_size} ${plural(request.group_size ?? 0, 'key')} and ${plural(others, 'was', 'were')} not compared`,
        ],
  );
  if (rewritten.length === 0) return check;
  return {
    ...check,
    verdict: 'unknown',
    progress: `key ${rewritten[0]} was written more than once, but this model requires one write per key; set "model" to rw-register`,
  };
}

interface SetElement {
  value: HistoryValue;
  add: ClientOperation;
  /** The last-invoked read that contains it, and the last-invoked read that should have but does not. */
  present?: ClientOperation;
  absent?: ClientOperation;
  /** When it was first known to exist: the completion of its add, or of a read that contains it. */
  knownAt: number;
}

/**
 * Checks a grow-only set. If it is linearizable, a read contains everything added before its invocation and
 * nothing added after its completion, and of any two reads one is a subset of the other.
 * @param allowStale an element may be missing temporarily if it appears eventually
 */
export async function checkSet(
  operations: readonly ClientOperation[],
  allowStale: boolean,
  budget: CheckBudget,
): Promise<CheckResult> {
  const anomalies = new AnomalyList();
  const elements = new Map<string | number, SetElement>();
  const reads: { operation: ClientOperation; list: readonly HistoryValue[]; names: Set<string | number> }[] =
    [];
  for (const operation of operations) {
    const { input, output, outcome, endedAt } = operation;
    if (resolveFunction(operation, ['add', 'read'], 'set') === 'add') {
      const knownAt = outcome === 'ok' ? endedAt : Infinity;
      const known = elements.get(valueKey(input));
      if (known === undefined || known.add.outcome === 'fail')
        elements.set(valueKey(input), { value: input, add: operation, knownAt });
      else known.knownAt = Math.min(known.knownAt, knownAt);
    } else if (outcome === 'ok') {
      const list = isList(output) ? output : [];
      reads.push({ operation, list, names: new Set(list.map(valueKey)) });
    }
  }
  reads.sort((a, b) => a.operation.endedAt - b.operation.endedAt);
  for (const { operation, list, names } of reads) {
    if (budget.shouldYield) await budget.pause();
    const who = describeClient(operation);
    if (names.size < list.length && allowStale)
      anomalies.add('duplicate-elements', [operation], () => `${who} read a set with a duplicate element`);
    for (const value of list) {
      const element = elements.get(valueKey(value));
      if (element === undefined)
        anomalies.add(
          'unwritten-read',
          [operation],
          () => `${who} read ${formatValue(value)}, which was never added`,
        );
      else if (element.add.calledAt > operation.endedAt)
        anomalies.add(
          'future-read',
          [operation, element.add],
          () => `${who} read ${formatValue(value)} before it was added`,
        );
      else if (element.knownAt > operation.endedAt) element.knownAt = operation.endedAt;
    }
  }
  for (const { operation, names } of reads) {
    if (budget.shouldYield) await budget.pause();
    let latest: SetElement | undefined;
    let earliestMissing: SetElement | undefined;
    for (const [name, element] of elements) {
      if (names.has(name)) {
        if (element.add.calledAt > (latest?.add.calledAt ?? -1)) latest = element;
      } else if (element.add.endedAt < (earliestMissing?.add.endedAt ?? Infinity)) earliestMissing = element;
      const last = names.has(name) ? element.present : element.absent;
      if (!names.has(name) && element.knownAt >= operation.calledAt) continue;
      if (last === undefined || last.calledAt < operation.calledAt)
        element[names.has(name) ? 'present' : 'absent'] = operation;
    }
    if (!allowStale && latest && earliestMissing)
      reportReordered(operation, earliestMissing, latest, anomalies);
  }
  for (const element of elements.values()) reportMissing(element, allowStale, anomalies);
  if (!allowStale && anomalies.types.length === 0) findIncomparableReads(reads, anomalies);
  const check = toResult(anomalies, reads.length);
  const wasRead = allowStale
    ? elements.values().some(({ present }) => present !== undefined)
    : reads.length > 0;
  if (wasRead || check.verdict === 'invalid') return check;
  return { ...check, verdict: 'unknown', progress: 'no element was ever read' };
}

function reportMissing(
  { value, add, present, absent }: SetElement,
  allowStale: boolean,
  anomalies: AnomalyList,
): void {
  if (absent === undefined) return;
  const who = describeClient(absent);
  const what = `${who} did not find ${formatValue(value)}, although it was added on line ${add.line}`;
  if (present === undefined || present.calledAt < absent.calledAt)
    anomalies.add('lost-update', [add, absent], () => `${what}, and no later read contains it`);
  else if (!allowStale) anomalies.add('stale-read', [add, absent], () => `${what}; a later read contains it`);
}

/** Reports a read that contains an element but lacks one whose add completed before that element's add began. */
function reportReordered(
  read: ClientOperation,
  missing: SetElement,
  present: SetElement,
  anomalies: AnomalyList,
): void {
  if (missing.add.endedAt >= present.add.calledAt || missing.add.endedAt < read.calledAt) return;
  anomalies.add(
    'causal-order-violation',
    [missing.add, present.add, read],
    () =>
      `${describeClient(read)} found ${formatValue(present.value)} but not ${formatValue(missing.value)}, which was added earlier`,
  );
}

/** Finds two reads of which neither is a subset of the other. No order of the adds explains both. */
function findIncomparableReads(
  reads: readonly { operation: ClientOperation; names: ReadonlySet<string | number> }[],
  anomalies: AnomalyList,
): void {
  const bySize = [...reads].sort((a, b) => a.names.size - b.names.size);
  for (const [i, larger] of bySize.entries()) {
    const smaller = bySize[i - 1];
    if (smaller === undefined) continue;
    for (const name of smaller.names) {
      if (larger.names.has(name)) continue;
      const both = [smaller.operation, larger.operation].sort((a, b) => a.calledAt - b.calledAt);
      const lines = both.map(({ endLine, line }) => endLine ?? line);
      anomalies.add(
        'long-fork',
        both,
        () => `the reads on lines ${lines.join(' and ')} each contain an element that the other lacks`,
      );
      break;
    }
  }
}

/** The result of an invariant check. Without any read the invariant holds vacuously, and a note says so. */
function toResult(anomalies: AnomalyList, reads: number, notes: readonly string[] = []): CheckResult {
  const found = anomalies.select(() => true);
  const smallest = [...found].sort((a, b) => a.operations.length - b.operations.length)[0];
  return {
    verdict: found.length > 0 ? 'invalid' : 'valid',
    anomalies: found,
    ...(smallest && { counterexample: smallest.operations }),
    notes: reads === 0 ? [...notes, 'no read succeeded, so nothing could be checked'] : [...notes],
  };
}
