/**
 * Checks whether a history of client operations is linearizable: whether some order of the operations
 * respects real time and gives the recorded results on a sequential model of the object. It chooses the
 * model, runs the search for each key, and explains violations.
 *
 * A step is an operation as the search sees it. An indeterminate step may or may not have taken effect. The
 * exact search uses such a step at most once. The relaxed search may repeat it, which is cheaper, but can
 * only prove a violation.
 */
import { countedOf } from '#common/plural';
import type { HistoryArguments, ModelName } from '../arguments.ts';
import type { CheckBudget, CheckResult, HistoryAnomaly } from '../check.ts';
import { type ClientOperation, type Partition, partition } from '../operation.ts';
import { formatValue, jsonToValue } from '../value.ts';
import { type Contradiction, explainContradiction, shrink } from './counterexample.ts';
import { inferInitialValue } from './initial-value.ts';
import {
  multiRegisterModel,
  mutexModel,
  type ObjectModel,
  queueModel,
  registerModel,
  setModel,
} from './models.ts';
import { checkQueueOrder } from './queue-order.ts';
import { buildSchedule, type Schedule, type ScheduledOperation, Transitions } from './schedule.ts';
import { LinearizationSearch, type SearchOutcome } from './search.ts';

type ObjectModelName = Exclude<
  ModelName,
  'set-full' | 'counter' | 'bank' | 'long-fork' | 'list-append' | 'rw-register'
>;

/** Checks linearizability against the sequential model with the given name. */
export async function checkLinearizability(
  operations: readonly ClientOperation[],
  model: ObjectModelName,
  request: HistoryArguments,
  budget: CheckBudget,
): Promise<CheckResult> {
  const { partition: byKey, nil_read } = request;
  const given = request.initial_value === undefined ? undefined : jsonToValue(request.initial_value);
  const checkAs = (name: string, object: ObjectModel): Promise<CheckResult> =>
    checkObjects(operations, { name, byKey, createModel: () => object }, budget);
  if (model === 'mutex') return checkAs('lock', mutexModel);
  if (model === 'queue') return checkAs('queue', queueModel);
  if (model === 'set') return checkAs('set', setModel);
  if (model === 'multi-register') {
    const registers = multiRegisterModel(given ?? null, nil_read !== 'absent');
    return checkObjects(
      operations,
      { name: 'registers', byKey: false, createModel: () => registers },
      budget,
    );
  }
  const notes = new Set<string>();
  const createModel: ObjectsRequest['createModel'] = (objectOperations) => {
    const initial = given === undefined ? inferInitialValue(objectOperations, nil_read === 'unknown') : given;
    if (given === undefined && initial !== null)
      notes.add(
        `${formatValue(initial)} is assumed to be the initial value: it is found before anything writes it`,
      );
    return registerModel({
      initial,
      nilIsUnknown: nil_read === 'unknown',
      emptyIsNil: model === 'kv',
    });
  };
  // Linearizability is local, so a key-value store can always be checked key by key.
  const check = await checkObjects(
    operations,
    { name: 'register', byKey: byKey || model === 'kv', createModel },
    budget,
  );
  return { ...check, notes: [...notes, ...check.notes] };
}

/** Keys whose violations are explained. Further ones are only counted. */
const MAX_EXPLAINED_KEYS = 5;

interface ObjectsRequest {
  /** Creates the model of one object from all operations on it. */
  createModel(operations: readonly ClientOperation[]): ObjectModel;
  /** The name of the object in messages. */
  name: string;
  /** Whether each key is a separate object. */
  byKey: boolean;
}

/**
 * Checks that each object is linearizable: every operation appears to take effect atomically between its
 * invocation and its completion.
 */
async function checkObjects(
  operations: readonly ClientOperation[],
  { createModel, name, byKey }: ObjectsRequest,
  budget: CheckBudget,
): Promise<CheckResult> {
  const parts = byKey ? partition(operations) : [{ key: undefined, operations: [...operations] }];
  // Small partitions first, so that as many as possible are decided before the deadline.
  parts.sort((a, b) => a.operations.length - b.operations.length);
  const anomalies: HistoryAnomaly[] = [];
  const unfinished: string[] = [];
  let violations = 0;
  for (const part of parts) {
    const effective = part.operations.filter(({ outcome }) => outcome !== 'fail');
    const { end, ordered, total, explain } = await checkObject(
      effective,
      createModel(part.operations),
      budget,
    );
    const object = objectName(name, part, parts.length);
    if (end === 'timeout' || end === 'out-of-memory')
      unfinished.push(`${object}: a valid order was found for ${countedOf(ordered, total, 'operation')}`);
    if (end !== 'impossible') continue;
    violations += 1;
    if (violations > MAX_EXPLAINED_KEYS) continue;
    const contradiction = await explain?.();
    if (contradiction !== undefined)
      anomalies.push(explainContradiction(contradiction, part.operations, object));
  }
  anomalies.sort((a, b) => a.operations.length - b.operations.length);
  const notes =
    violations > MAX_EXPLAINED_KEYS
      ? [`${violations} keys are not linearizable; ${MAX_EXPLAINED_KEYS} of them are explained`]
      : [];
  return {
    verdict: violations > 0 ? 'invalid' : unfinished.length > 0 ? 'unknown' : 'valid',
    anomalies,
    ...(anomalies[0] && { counterexample: anomalies[0].operations }),
    ...(unfinished.length > 0 && { progress: describeProgress(unfinished, parts.length) }),
    notes,
  };
}

function objectName(name: string, { key }: Partition, count: number): string {
  return key === undefined || count === 1 ? `the ${name}` : `key ${key}`;
}

function describeProgress(unfinished: readonly string[], count: number): string {
  const done =
    count === 1 ? '' : `${countedOf(count - unfinished.length, count, 'key')} checked completely. `;
  return `${done}${unfinished.slice(0, 3).join('; ')}`;
}

/** Time limit for shrinking a counterexample. */
const SHRINK_MS = 1000;
/** A search that needs more work than this is going through the subsets of its indeterminate steps. */
const USUAL_SEARCH = { work: 1_000_000, workPerStep: 100 };

/** The result for one object. */
interface ObjectCheck {
  end: SearchOutcome;
  /** The length of the longest linearizable prefix found, and the number of operations to order. */
  ordered: number;
  total: number;
  /** Builds a counterexample if `end` is `impossible`. */
  explain?: () => Promise<Contradiction | undefined>;
}

/** @param operations the operations that may have taken effect */
async function checkObject(
  operations: readonly ClientOperation[],
  model: ObjectModel,
  budget: CheckBudget,
): Promise<ObjectCheck> {
  const unordered = { ordered: 0, total: operations.length };
  const decided = model === queueModel ? checkQueueOrder(operations) : undefined;
  if (decided === 'valid') return { end: 'found', ...unordered };
  if (decided !== undefined) return { end: 'impossible', ...unordered, explain: async () => decided };

  const transitions = new Transitions(model);
  const steps = operations.map((operation): ScheduledOperation => {
    const action = model.toAction(operation);
    return {
      operation,
      actionId: transitions.internAction(action),
      isReadOnly: model.isReadOnly(action),
      calledAt: operation.invoked ? operation.calledAt : -1,
      endedAt: operation.endedAt,
      optional: false,
    };
  });
  const schedule = buildSchedule(steps);
  if (schedule === undefined) return { end: 'out-of-memory', ...unordered };
  const initial = transitions.internState(model.initial);
  const searchOf = (of: Schedule, isRelaxed: boolean): LinearizationSearch =>
    new LinearizationSearch(of, transitions, initial, isRelaxed);
  // A relaxed search never ends if repeating a step makes ever new states, as with an append.
  const canRelax =
    schedule.indeterminate.length > 0 &&
    schedule.indeterminate.every(({ actionId }) => {
      const once = transitions.next(initial, actionId);
      return once < 0 || [once, -1].includes(transitions.next(once, actionId));
    });
  const { end, search } = await decide(schedule, searchOf, canRelax, budget);
  const explain = async (): Promise<Contradiction | undefined> => {
    const stuck = schedule.steps[search.reached];
    if (stuck === undefined) return undefined;
    const kept = await shrink(
      steps,
      stuck,
      (trial) => searchOf(trial, search.isRelaxed),
      budget.limitTo(SHRINK_MS),
    );
    return {
      stuck: stuck.operation,
      initial: transitions.stateValue(initial),
      states: search.states.map((state) => transitions.stateValue(state)),
      operations: kept.map(({ operation }) => operation),
    };
  };
  return { end, ordered: search.reached, total: schedule.steps.length, explain };
}

/** Runs the exact search. If that grows large, the relaxed one is tried before it goes on. */
async function decide(
  schedule: Schedule,
  searchOf: (schedule: Schedule, isRelaxed: boolean) => LinearizationSearch,
  canRelax: boolean,
  budget: CheckBudget,
): Promise<{ end: SearchOutcome; search: LinearizationSearch }> {
  const search = searchOf(schedule, false);
  const usualWork = USUAL_SEARCH.work + USUAL_SEARCH.workPerStep * schedule.steps.length;
  const end = await run(search, budget, canRelax ? usualWork : Infinity);
  if (end !== 'timeout' || budget.isExpired) return { end, search };
  const relaxed = searchOf(schedule, true);
  if ((await run(relaxed, budget)) === 'impossible') return { end: 'impossible', search: relaxed };
  return { end: await run(search, budget), search };
}

/**
 * Runs a search in time slices, until it ends or reaches a limit. Exceeding `maxWork` also gives `timeout`.
 */
async function run(
  search: LinearizationSearch,
  budget: CheckBudget,
  maxWork = Infinity,
): Promise<SearchOutcome> {
  for (;;) {
    const end = search.run(budget.sliceEndMs, budget.maxBytes);
    if (budget.shouldYield) await budget.pause();
    if (end !== 'timeout' || budget.isExpired || search.work > maxWork) return end;
  }
}
