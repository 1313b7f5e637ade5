/**
 * Checks a history of transactions against isolation levels: builds the graph of dependencies between the
 * transactions, searches it for cycles, and reports the anomalies that the requested levels forbid.
 * `isolation-levels.ts` explains names such as G1a.
 */
import { listAndCount } from '#common/shorten';
import type { HistoryArguments } from '../arguments.ts';
import { AnomalyList, type CheckBudget, type CheckResult, type HistoryAnomaly } from '../check.ts';
import type { ClientOperation } from '../operation.ts';
import { CYCLES, explainCycle, findCycles, ORDERS } from './cycles.ts';
import { PROCESS, processOrder, REALTIME, realtimeOrder, TransactionDependencies } from './dependencies.ts';
import { forbidden, ruledOut, STRICTEST } from './isolation-levels.ts';
import { analyzeListAppend } from './list-append.ts';
import { analyzeRwRegister } from './rw-register.ts';
import { findLostUpdates, indexWriters, readTransactions } from './transaction.ts';

const EMPTY = 'empty-transaction-graph';
/** Examples listed in a note. */
const MAX_NOTE_EXAMPLES = 3;

/** Most severe first: dirty writes and reads, then what only stricter levels forbid. */
const SEVERITY_ORDER = [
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
  operations: readonly ClientOperation[],
  model: 'list-append' | 'rw-register',
  request: HistoryArguments,
  budget: CheckBudget,
): Promise<CheckResult> {
  const levels = request.consistency_models ?? (request.anomalies === undefined ? [STRICTEST] : []);
  const forbiddenTypes = forbidden(levels, request.anomalies ?? []);
  const isList = model === 'list-append';
  const transactions = readTransactions(operations, isList ? ['append'] : ['w', 'write']);
  const { writers, duplicates } = indexWriters(transactions);
  const anomalies = new AnomalyList();
  const dependencies = new TransactionDependencies(transactions.length);
  findLostUpdates(transactions, anomalies);
  if (isList) analyzeListAppend(transactions, writers, dependencies, anomalies);
  const unwritten = isList ? [] : analyzeRwRegister(transactions, writers, request, dependencies, anomalies);
  // 1 if only data dependencies matter, 2 if process order does too, and 3 if real-time order does as well.
  const orders =
    ORDERS.findLastIndex((order) => [...forbiddenTypes].some((type) => type.endsWith(order))) + 1;
  if (orders > 1) for (const [a, b] of processOrder(transactions)) dependencies.add(a.id, b.id, PROCESS);
  if (orders > 2) for (const [a, b] of realtimeOrder(transactions)) dependencies.add(a.id, b.id, REALTIME);
  const { cycles, isComplete } = await findCycles(transactions.length, dependencies.all, orders, budget);
  for (const cycle of cycles) {
    const { type, summary, operations: involved } = explainCycle(cycle, transactions);
    anomalies.add(type, involved, () => summary);
  }
  const found = anomalies.select((type) => forbiddenTypes.has(type));
  found.sort(
    (a, b) =>
      SEVERITY_ORDER.indexOf(a.type) - SEVERITY_ORDER.indexOf(b.type) ||
      a.operations.length - b.operations.length,
  );
  const isEmpty = dependencies.all.length === 0;
  const empty: HistoryAnomaly = {
    type: EMPTY,
    summary: 'no dependencies between transactions were found, so their isolation cannot be checked',
    operations: [],
  };
  return {
    verdict:
      found.length > 0 ? 'invalid' : isEmpty || !isComplete || duplicates.length > 0 ? 'unknown' : 'valid',
    anomalies: isEmpty ? [...found, empty] : found,
    ...(found[0] && { counterexample: found[0].operations }),
    ...(!isComplete && { progress: 'the search for dependency cycles did not finish' }),
    notes: [
      ...formatNote('written more than once, so reads cannot be attributed to one write', duplicates),
      ...formatNote('read but never written; assumed to be the initial state', unwritten),
    ],
    levels: [...levels],
    ruledOut: ruledOut(anomalies.types),
  };
}

function formatNote(what: string, examples: readonly string[]): string[] {
  if (examples.length === 0) return [];
  return [`${listAndCount(examples, MAX_NOTE_EXAMPLES)}: ${what}`];
}
