import { UserError } from '../logs/user-error.ts';
import { isCalled } from './objects/models/function-names.ts';
import type { Operation } from './operation.ts';
import { MODELS, type ModelName } from './request.ts';
import { isList, isMap, textOf, type Value } from './value.ts';

export interface Choice {
  model: ModelName;
  reason: string;
}

/** Infers the model from the functions and values of a history. Throws a `UserError` if none fits. */
export function chooseModel(operations: readonly Operation[]): Choice {
  const has = (name: string): boolean => operations.some(({ f }) => isCalled(f, name));
  const chosen = (model: ModelName, reason: string): Choice => ({ model, reason });
  const parts = operations.flatMap(({ input }) => (isList(input) ? input.filter(isList) : []));
  const functions = new Set(parts.map(([f]) => f));
  if (functions.has('append')) return chosen('list-append', 'transactions append to lists');
  if (functions.has('w') || functions.has('r'))
    return chosen('rw-register', 'transactions read and write registers');
  if (functions.has('write') || functions.has('read'))
    return chosen('multi-register', 'operations read and write several registers at once');
  if (has('acquire') || has('release')) return chosen('mutex', 'operations acquire and release');
  if (has('enqueue') || has('dequeue')) return chosen('queue', 'operations enqueue and dequeue');
  const answers = operations.filter(({ f, outcome }) => outcome === 'ok' && isCalled(f, 'read'));
  const answerIs = (test: (value: Value) => boolean): boolean =>
    answers.length > 0 && answers.every(({ output }) => output === null || test(output));
  if (has('transfer') || (!has('write') && !has('add') && answerIs(isMap)))
    return chosen('bank', 'reads return account balances');
  if (has('add')) {
    const added = operations.filter(({ f }) => isCalled(f, 'add')).map(({ input }) => textOf(input));
    const isRepeated = answers.length === 0 && new Set(added).size < added.length;
    return isRepeated || answerIs((value) => typeof value === 'number')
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
