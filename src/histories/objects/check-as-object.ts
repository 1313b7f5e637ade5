import type { Budget } from '../budget.ts';
import type { Check } from '../check.ts';
import type { Operation } from '../operation.ts';
import type { HistoryRequest, ModelName } from '../request.ts';
import { identityOf, isList, textOf, type Value } from '../value.ts';
import { checkObjects, type ObjectsRequest } from './check-objects.ts';
import { isCalled } from './models/function-names.ts';
import { multiRegisterModel } from './models/multi-register.ts';
import { mutexModel } from './models/mutex.ts';
import { queueModel } from './models/queue.ts';
import { registerModel } from './models/register.ts';
import { setModel } from './models/set.ts';
import type { ObjectModel } from './object-model.ts';

export type ObjectName = Exclude<
  ModelName,
  'set-full' | 'counter' | 'bank' | 'long-fork' | 'list-append' | 'rw-register'
>;

/** Checks linearizability against the sequential model with the given name. */
export async function checkAsObject(
  operations: readonly Operation[],
  model: ObjectName,
  request: HistoryRequest,
  budget: Budget,
): Promise<Check> {
  const { partition: byKey, initialValue = null, nilRead } = request;
  const one = (name: string, object: ObjectModel): Promise<Check> =>
    checkObjects(operations, { name, byKey, modelOf: () => object }, budget);
  if (model === 'mutex') return one('lock', mutexModel);
  if (model === 'queue') return one('queue', queueModel);
  if (model === 'set') return one('set', setModel);
  if (model === 'multi-register') {
    const registers = multiRegisterModel(initialValue, nilRead !== 'absent');
    return checkObjects(operations, { name: 'registers', byKey: false, modelOf: () => registers }, budget);
  }
  const notes = new Set<string>();
  const modelOf: ObjectsRequest['modelOf'] = (ofObject) => {
    const initial = request.initialValue === undefined ? guessInitial(ofObject) : request.initialValue;
    if (request.initialValue === undefined && initial !== null)
      notes.add(`${textOf(initial)} is assumed to be the initial value: it is read but never written`);
    return registerModel({
      initial,
      nilIsUnknown: nilRead === 'unknown',
      emptyIsNil: model === 'kv',
    });
  };
  // Linearizability is local, so a key-value store can always be checked key by key.
  const check = await checkObjects(
    operations,
    { name: 'register', byKey: byKey || model === 'kv', modelOf },
    budget,
  );
  return { ...check, notes: [...notes, ...check.notes] };
}

/** Infers the initial value: the only value that is read but never written, or else nil. */
function guessInitial(operations: readonly Operation[]): Value {
  const written = new Set<string>();
  const read = new Map<string, Value>();
  for (const { f, input, output, outcome } of operations) {
    if (isCalled(f, 'append')) return null;
    if (isCalled(f, 'write')) written.add(identityOf(input));
    else if (isCalled(f, 'cas') && isList(input)) written.add(identityOf(input[1] ?? null));
    else if (isCalled(f, 'read') && outcome === 'ok' && output !== null) read.set(identityOf(output), output);
  }
  const foreign = [...read].filter(([name]) => !written.has(name));
  return foreign.length === 1 ? (foreign[0]?.[1] ?? null) : null;
}
