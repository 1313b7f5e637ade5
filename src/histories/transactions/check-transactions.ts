import { AnomalyList } from '../anomaly-list.ts';
import type { Budget } from '../budget.ts';
import type { Anomaly, Check } from '../check.ts';
import type { Operation } from '../operation.ts';
import type { HistoryRequest } from '../request.ts';
import { inspectAppends } from './append-history.ts';
import { processOrder, realtimeOrder } from './client-orders.ts';
import { Dependencies, PROCESS, REALTIME } from './dependencies.ts';
import { explainCycle } from './explain-cycle.ts';
import { CYCLES, findCycles, ORDERS } from './find-cycles.ts';
import { findLostUpdates, indexWriters } from './inspect-transactions.ts';
import { forbidden, ruledOut, STRICTEST } from './isolation-levels.ts';
import { inspectRegisterHistory } from './register-history.ts';
import { readTransactions } from './transaction.ts';

const EMPTY = 'empty-transaction-graph';
/** Examples listed in a note. */
const NAMED = 3;

/** Most severe first: dirty writes and reads, then what only stricter levels forbid. */
const GRAVITY = [
  'cyclic-versions',
  'duplicate-elements',
  'incompatible-order',
  'G1a',
  'dirty-update',
  'G1b',
  'internal',
  'future-read',
  'lost-update',
  ...ORDERS.flatMap((order) => CYCLES.map((kind) => kind + order)),
  EMPTY,
];

/**
 * Checks transaction isolation as Elle does (Kingsbury and Alvaro, VLDB 2020). Reads imply dependencies between
 * transactions, and a cycle of dependencies is an anomaly.
 * @throws UserError for a malformed transaction, or an unknown isolation level or anomaly name
 */
export async function checkTransactions(
  operations: readonly Operation[],
  model: 'list-append' | 'rw-register',
  request: HistoryRequest,
  budget: Budget,
): Promise<Check> {
  const levels = request.consistencyModels ?? (request.anomalies === undefined ? [STRICTEST] : []);
  const unwanted = forbidden(levels, request.anomalies ?? []);
  const isList = model === 'list-append';
  const transactions = readTransactions(operations, isList ? ['append'] : ['w', 'write']);
  const { writers, twice } = indexWriters(transactions);
  const anomalies = new AnomalyList();
  const dependencies = new Dependencies(transactions.length);
  findLostUpdates(transactions, anomalies);
  if (isList) inspectAppends(transactions, writers, dependencies, anomalies);
  const unwritten = isList
    ? []
    : inspectRegisterHistory(transactions, writers, request, dependencies, anomalies);
  const orders = ORDERS.findLastIndex((order) => [...unwanted].some((type) => type.endsWith(order))) + 1;
  if (orders > 1) for (const [a, b] of processOrder(transactions)) dependencies.add(a.id, b.id, PROCESS);
  if (orders > 2) for (const [a, b] of realtimeOrder(transactions)) dependencies.add(a.id, b.id, REALTIME);
  const { cycles, isComplete } = await findCycles(transactions.length, dependencies.all, orders, budget);
  for (const cycle of cycles) {
    const { type, summary, operations: involved } = explainCycle(cycle, transactions);
    anomalies.add(type, involved, () => summary);
  }
  const found = anomalies.select((type) => unwanted.has(type));
  found.sort(
    (a, b) => GRAVITY.indexOf(a.type) - GRAVITY.indexOf(b.type) || a.operations.length - b.operations.length,
  );
  const isEmpty = dependencies.all.length === 0;
  const empty: Anomaly = {
    type: EMPTY,
    summary: 'no dependencies between transactions were found, so their isolation cannot be checked',
    operations: [],
  };
  return {
    verdict: found.length > 0 ? 'invalid' : isEmpty || !isComplete || twice.length > 0 ? 'unknown' : 'valid',
    anomalies: isEmpty ? [...found, empty] : found,
    ...(found[0] && { counterexample: found[0].operations }),
    ...(!isComplete && { progress: 'the search for dependency cycles did not finish' }),
    notes: [
      ...noteOf('written more than once, so reads cannot be attributed to one write', twice),
      ...noteOf('read but never written; assumed to be the initial state', unwritten),
    ],
    levels: [...levels],
    ruledOut: ruledOut(anomalies.types),
  };
}

function noteOf(what: string, cases: readonly string[]): string[] {
  if (cases.length === 0) return [];
  const more = cases.length > NAMED ? ` and ${cases.length - NAMED} more` : '';
  return [`${cases.slice(0, NAMED).join(', ')}${more}: ${what}`];
}
