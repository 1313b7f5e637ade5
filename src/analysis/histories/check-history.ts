/**
 * The entry point of `check_history`: loads a history (the operations that clients invoked, and their
 * results), chooses the model that says which results are correct, runs that model's checker and builds the
 * answer. An operation's `f` is the name of its function, such as `read`.
 */
import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { UserError } from '#common/user-error';
import { ANOMALY_PATTERNS } from './answer.ts';
import type { HistoryAnomalyRow, HistoryAnswer, OperationRow } from './answer-schema.ts';
import { type HistoryArguments, MODELS, type ModelName } from './arguments.ts';
import { CheckBudget, type CheckResult, type HistoryAnomaly } from './check.ts';
import { checkBank, checkCounter, checkLongFork, checkSet } from './invariants.ts';
import { checkLinearizability } from './linearizability/checker.ts';
import { type ClientOperation, describeOperation, isFunction, partition } from './operation.ts';
import { loadHistory, pairEvents } from './read/load.ts';
import { drawTimeline } from './timeline.ts';
import { checkTransactions } from './transactions/checker.ts';
import { formatValue, type HistoryValue, isList, isMap } from './value.ts';

/**
 * Checks whether a correct system could have produced a history of operations.
 * @throws UserError if the history or the request is invalid
 */
export async function checkHistory(request: HistoryArguments, context: RunContext): Promise<HistoryAnswer> {
  const startMs = performance.now();
  const endMs = Math.min(startMs + request.timeout_ms, context.deadlineMs ?? Infinity);
  const budget = new CheckBudget(endMs, request.max_memory_mb * 2 ** 20, context.signal);
  const { root, file, events, warnings } = await loadHistory(request, context);
  const operations = pairEvents(events);
  const choice: ModelChoice =
    request.model === 'auto' ? chooseModel(operations) : { model: request.model, reason: '' };
  const check = await runCheck(operations, choice.model, request, budget);
  const notes = [...warnings, ...check.notes];
  const diagram = check.counterexample && drawTimeline(check.counterexample, check.counterexample.at(-1));
  return {
    verdict: check.verdict,
    summary: summarize(check, choice.model, operations.length),
    ...(root !== undefined && { root }),
    ...(file !== undefined && { file }),
    model: choice.model,
    ...(choice.reason !== '' && { model_reason: choice.reason }),
    ...(check.levels && { consistency_models: check.levels }),
    ...(check.ruledOut !== undefined && check.ruledOut.length > 0 && { ruled_out: check.ruledOut }),
    operations: operations.length,
    anomalies: check.anomalies.map(anomalyRow),
    ...(check.counterexample && { smallest_counterexample: check.counterexample.map(operationRow) }),
    ...(diagram !== undefined && { visualization: diagram }),
    ...(check.progress !== undefined && { progress: check.progress }),
    elapsed_ms: Math.round(performance.now() - startMs),
    ...(notes.length > 0 && { warnings: notes }),
  };
}

function summarize({ verdict, anomalies, progress }: CheckResult, model: string, operations: number): string {
  const [first, ...more] = anomalies;
  if (verdict === 'invalid' && first !== undefined) {
    const others = new Set(more.map(({ type }) => type).filter((type) => type !== first.type));
    return `${first.summary}${others.size === 0 ? '' : `; also ${[...others].join(', ')}`}`;
  }
  if (verdict === 'unknown')
    return first?.summary ?? progress ?? 'the history does not determine which operation observed which';
  return `${counted(operations, 'operation is', 'operations are')} consistent with the ${model} model`;
}

function anomalyRow({ type, summary, operations, count }: HistoryAnomaly): HistoryAnomalyRow {
  const pattern = ANOMALY_PATTERNS[type];
  return {
    type,
    summary,
    ...(count !== undefined && { count }),
    ...(pattern !== undefined && { pattern }),
    operations: operations.map(operationRow),
  };
}

function operationRow(operation: ClientOperation): OperationRow {
  const { line, endLine, process, outcome } = operation;
  return {
    line,
    ...(endLine !== undefined && { end_line: endLine }),
    ...(process !== 'nil' && { process }),
    operation: describeOperation(operation),
    ...(outcome !== 'ok' && { outcome }),
  };
}

interface ModelChoice {
  model: ModelName;
  reason: string;
}

/** Infers the model from the functions and values of a history. Throws a `UserError` if none fits. */
function chooseModel(operations: readonly ClientOperation[]): ModelChoice {
  const has = (name: string): boolean => operations.some(({ f }) => isFunction(f, name));
  const chosen = (model: ModelName, reason: string): ModelChoice => ({ model, reason });
  const parts = operations.flatMap(({ input }) => (isList(input) ? input.filter(isList) : []));
  const functions = new Set(parts.map(([f]) => f));
  if (functions.has('append')) return chosen('list-append', 'transactions append to lists');
  if (functions.has('w') || functions.has('r'))
    return chosen('rw-register', 'transactions read and write registers');
  if (functions.has('write') || functions.has('read'))
    return chosen('multi-register', 'operations read and write several registers at once');
  if (has('acquire') || has('release')) return chosen('mutex', 'operations acquire and release');
  if (has('enqueue') || has('dequeue')) return chosen('queue', 'operations enqueue and dequeue');
  const reads = operations.filter(({ f, outcome }) => outcome === 'ok' && isFunction(f, 'read'));
  const readsReturn = (test: (value: HistoryValue) => boolean): boolean =>
    reads.length > 0 && reads.every(({ output }) => output === null || test(output));
  if (has('transfer') || (!has('write') && !has('add') && readsReturn(isMap)))
    return chosen('bank', 'reads return account balances');
  if (has('add')) {
    const added = operations.filter(({ f }) => isFunction(f, 'add')).map(({ input }) => formatValue(input));
    const isRepeated = reads.length === 0 && new Set(added).size < added.length;
    return isRepeated || readsReturn((value) => typeof value === 'number')
      ? chosen('counter', 'operations increment a number')
      : chosen('set', 'operations add elements, and reads return a collection');
  }
  if (has('append')) return chosen('kv', 'operations get, put and append');
  if (has('cas')) return chosen('cas-register', 'operations read, write, and compare-and-set');
  if (has('read') || has('write')) {
    return operations.some(({ key }) => key !== undefined)
      ? chosen('kv', 'operations read and write keys')
      : chosen('register', 'operations read and write');
  }
  const names = [...new Set(operations.map(({ f }) => f))].slice(0, 6).join(', ');
  throw new UserError(
    `No model fits the functions of this history (${names.slice(0, 200)}). Set "model" to one of: ${MODELS.join(', ')}.`,
  );
}

/** Dispatches to the checker of a model. Throws a `UserError` for operations or options that it does not support. */
async function runCheck(
  operations: readonly ClientOperation[],
  model: ModelName,
  request: HistoryArguments,
  budget: CheckBudget,
): Promise<CheckResult> {
  if (model === 'list-append' || model === 'rw-register')
    return checkTransactions(operations, model, request, budget);
  const { consistency_models = [], anomalies } = request;
  if (anomalies !== undefined || consistency_models.some((name) => name !== 'linearizable')) {
    throw new UserError(
      `"consistency_models" and "anomalies" apply only to transactional models (list-append, rw-register). Omit them for the ${model} model.`,
    );
  }
  if (model === 'bank') return checkBank(operations, request);
  if (model === 'long-fork') return checkLongFork(operations, request);
  const isGrowOnly = !operations.some(({ f }) => isFunction(f, 'delete'));
  if (model === 'counter')
    return checkEachKey(operations, request, async (forKey) => checkCounter(forKey, request));
  if (model === 'set-full' || (model === 'set' && isGrowOnly))
    return checkEachKey(operations, request, (forKey) => checkSet(forKey, model === 'set-full', budget));
  return checkLinearizability(operations, model, request, budget);
}

/** Checks each key separately and merges the results. */
async function checkEachKey(
  operations: readonly ClientOperation[],
  request: HistoryArguments,
  check: (operations: readonly ClientOperation[]) => Promise<CheckResult>,
): Promise<CheckResult> {
  const parts = request.partition ? partition(operations) : [];
  if (parts.length < 2) return check(parts[0]?.operations ?? operations);
  const checks: CheckResult[] = [];
  for (const { key, operations } of parts) {
    const { anomalies, ...rest } = await check(operations);
    const named = anomalies.map((found) => ({ ...found, summary: `key ${key}: ${found.summary}` }));
    checks.push({ ...rest, anomalies: named });
  }
  const verdicts = new Set(checks.map(({ verdict }) => verdict));
  const open = checks.find(({ progress }) => progress !== undefined)?.progress;
  const counterexample = checks.find((result) => result.counterexample)?.counterexample;
  return {
    verdict: verdicts.has('invalid') ? 'invalid' : verdicts.has('unknown') ? 'unknown' : 'valid',
    anomalies: checks.flatMap(({ anomalies }) => anomalies),
    ...(counterexample && { counterexample }),
    ...(open !== undefined && { progress: open }),
    notes: [...new Set(checks.flatMap(({ notes }) => notes))],
  };
}
