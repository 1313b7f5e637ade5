import { UserError } from '../logs/user-error.ts';
import type { Budget } from './budget.ts';
import type { Anomaly, Check } from './check.ts';
import { checkBank } from './invariants/check-bank.ts';
import { checkCounter } from './invariants/check-counter.ts';
import { checkLongFork } from './invariants/check-long-fork.ts';
import { checkSet } from './invariants/check-set.ts';
import { checkAsObject } from './objects/check-as-object.ts';
import { isCalled } from './objects/models/function-names.ts';
import { partition } from './objects/partition.ts';
import type { Operation } from './operation.ts';
import type { HistoryRequest, ModelName } from './request.ts';
import { checkTransactions } from './transactions/check-transactions.ts';

/** Dispatches to the checker of a model. Throws a `UserError` for operations or options that it does not support. */
export async function runCheck(
  operations: readonly Operation[],
  model: ModelName,
  request: HistoryRequest,
  budget: Budget,
): Promise<Check> {
  if (model === 'list-append' || model === 'rw-register')
    return checkTransactions(operations, model, request, budget);
  const { consistencyModels = [], anomalies } = request;
  if (anomalies !== undefined || consistencyModels.some((name) => name !== 'linearizable')) {
    throw new UserError(
      `"consistency_models" and "anomalies" apply only to transactional models (list-append, rw-register). Omit them for the ${model} model.`,
    );
  }
  if (model === 'bank') return checkBank(operations, request);
  if (model === 'long-fork') return checkLongFork(operations, request);
  const grows = !operations.some(({ f }) => isCalled(f, 'delete'));
  if (model === 'counter') return eachKey(operations, request, async (ofKey) => checkCounter(ofKey, request));
  if (model === 'set-full' || (model === 'set' && grows))
    return eachKey(operations, request, (ofKey) => checkSet(ofKey, model === 'set-full', budget));
  return checkAsObject(operations, model, request, budget);
}

/** Checks each key separately and merges the results. */
async function eachKey(
  operations: readonly Operation[],
  request: HistoryRequest,
  check: (operations: readonly Operation[]) => Promise<Check>,
): Promise<Check> {
  const parts = request.partition ? partition(operations) : [];
  if (parts.length < 2) return check(parts[0]?.operations ?? operations);
  const checks: Check[] = [];
  for (const { key, operations: ofKey } of parts) {
    const { anomalies, ...rest } = await check(ofKey);
    const named = anomalies.map((one): Anomaly => ({ ...one, summary: `key ${key}: ${one.summary}` }));
    checks.push({ ...rest, anomalies: named });
  }
  const verdicts = new Set(checks.map(({ verdict }) => verdict));
  const open = checks.find(({ progress }) => progress !== undefined)?.progress;
  const counterexample = checks.find((one) => one.counterexample)?.counterexample;
  return {
    verdict: verdicts.has('invalid') ? 'invalid' : verdicts.has('unknown') ? 'unknown' : 'valid',
    anomalies: checks.flatMap(({ anomalies }) => anomalies),
    ...(counterexample && { counterexample }),
    ...(open !== undefined && { progress: open }),
    notes: [...new Set(checks.flatMap(({ notes }) => notes))],
  };
}
