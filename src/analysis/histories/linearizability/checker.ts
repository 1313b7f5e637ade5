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
import { buildSchedule, type ScheduledOperation, Transitions } from './schedule.ts';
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
    const history = new ObjectHistory(effective, createModel(part.operations));
    const { end, ordered, total } = await history.check(budget);
    const object = objectName(name, part, parts.length);
    if (end === 'timeout' || end === 'out-of-memory')
      unfinished.push(`${object}: a valid order was found for ${countedOf(ordered, total, 'operation')}`);
    if (end !== 'impossible') continue;
    violations += 1;
    if (violations > MAX_EXPLAINED_KEYS) continue;
    const contradiction = await history.explain(budget);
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

/** The result of the search on one object. */
interface ObjectCheck {
  end: SearchOutcome;
  /** The length of the longest linearizable prefix found, and the number of operations to order. */
  ordered: number;
  total: number;
}

/** The operations on one object, prepared for the search. */
class ObjectHistory {
  readonly #steps: ScheduledOperation[];
  readonly #transitions: Transitions;
  readonly #initial: number;
  #search: LinearizationSearch | undefined;

  /** @param operations the operations that may have taken effect */
  constructor(operations: readonly ClientOperation[], model: ObjectModel) {
    this.#transitions = new Transitions(model);
    this.#initial = this.#transitions.internState(model.initial);
    this.#steps = operations.map((operation) => {
      const action = model.toAction(operation);
      return {
        operation,
        actionId: this.#transitions.internAction(action),
        isReadOnly: model.isReadOnly(action),
        calledAt: operation.invoked ? operation.calledAt : -1,
        endedAt: operation.endedAt,
        optional: false,
      };
    });
  }

  /** Searches for a linearization. */
  async check(budget: CheckBudget): Promise<ObjectCheck> {
    const schedule = buildSchedule(this.#steps);
    if (schedule === undefined) return { end: 'out-of-memory', ordered: 0, total: this.#steps.length };
    const search = new LinearizationSearch(schedule, this.#transitions, this.#initial);
    this.#search = search;
    let end: SearchOutcome = 'timeout';
    while (end === 'timeout') {
      end = search.run(budget.sliceEndMs, budget.maxBytes);
      if (end === 'timeout' && budget.isExpired) break;
      if (budget.shouldYield) await budget.pause();
    }
    return { end, ordered: search.reached, total: schedule.steps.length };
  }

  /** Builds a counterexample after {@link check} returned `impossible`. */
  async explain(budget: CheckBudget): Promise<Contradiction | undefined> {
    const search = this.#search;
    const stuck = search?.schedule.steps[search.reached];
    if (search === undefined || stuck === undefined) return undefined;
    const kept = await shrink(
      this.#steps,
      stuck,
      this.#transitions,
      this.#initial,
      budget.limitTo(SHRINK_MS),
    );
    return {
      stuck: stuck.operation,
      initial: this.#transitions.stateValue(this.#initial),
      states: search.states.map((state) => this.#transitions.stateValue(state)),
      operations: kept.map(({ operation }) => operation),
    };
  }
}
