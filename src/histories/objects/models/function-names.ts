import { UserError } from '../../../logs/user-error.ts';
import type { Operation } from '../../operation.ts';

/** The function names found in histories, by their canonical name. */
const ALIASES: Readonly<Record<string, readonly string[]>> = {
  read: ['read', 'r', 'get', 'load', 'list', 'elements'],
  write: ['write', 'w', 'put', 'set', 'store'],
  cas: ['cas', 'compare-and-set', 'compare-and-swap', 'compareandset', 'compareandswap'],
  append: ['append'],
  delete: ['delete', 'del', 'remove'],
  acquire: ['acquire', 'lock'],
  release: ['release', 'unlock'],
  enqueue: ['enqueue', 'enq', 'push', 'offer', 'send', 'publish'],
  dequeue: ['dequeue', 'deq', 'pop', 'poll', 'receive', 'take'],
  drain: ['drain'],
  add: ['add', 'insert', 'increment', 'inc', 'incr'],
  decrement: ['decrement', 'dec', 'decr'],
  transfer: ['transfer'],
};

/** The canonical name of an operation's function. Throws a `UserError` if the model has no such function. */
export function functionOf<Name extends string>(
  operation: Operation,
  known: readonly Name[],
  model: string,
): Name {
  const found = known.find((name) => isCalled(operation.f, name));
  if (found !== undefined) return found;
  throw new UserError(
    `Line ${operation.line}: the ${model} model has no function '${operation.f.slice(0, 60)}'; expected ${known.join(', ')}. Choose another "model", or omit it to detect the model.`,
  );
}

/** Whether `f` is an alias of the canonical function `name`. */
export function isCalled(f: string, name: string): boolean {
  return ALIASES[name]?.includes(f.toLowerCase().replaceAll('_', '-')) === true;
}
