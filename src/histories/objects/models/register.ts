import { UserError } from '../../../logs/user-error.ts';
import type { Operation } from '../../operation.ts';
import { identityOf, isList, isMap, textOf, type Value } from '../../value.ts';
import type { ObjectModel } from '../object-model.ts';
import { functionOf } from './function-names.ts';

const FUNCTIONS = ['read', 'write', 'cas', 'append', 'delete'] as const;

export interface RegisterOptions {
  initial: Value;
  /** A read of nil means an unknown result instead of an absent value. */
  nilIsUnknown: boolean;
  /** An empty string means an absent value, as in many key-value stores. */
  emptyIsNil: boolean;
}

/** A register, or one key of a store, with read, write, compare-and-set, append and delete. */
export function registerModel({ initial, nilIsUnknown, emptyIsNil }: RegisterOptions): ObjectModel {
  const plain = (value: Value): Value => (value === '' && emptyIsNil ? null : value);
  return {
    initial: plain(initial),
    actionOf(operation) {
      const f = functionOf(operation, FUNCTIONS, 'register');
      const input = f === 'cas' ? expectedAndNew(operation) : f === 'read' ? null : plain(operation.input);
      const known = f === 'read' && operation.outcome === 'ok';
      return { f, input, output: known ? plain(operation.output) : undefined };
    },
    reads: ({ f }) => f === 'read',
    apply(state, { f, input, output }) {
      if (f === 'read') {
        const fits = output === undefined || (output === null && nilIsUnknown) || same(state, output);
        return fits ? state : undefined;
      }
      if (f === 'cas' && isList(input)) return same(state, input[0] ?? null) ? (input[1] ?? null) : undefined;
      if (f === 'append') return appended(state, input);
      return f === 'delete' ? null : input;
    },
  };
}

function same(a: Value, b: Value): boolean {
  return a === b || (typeof a === 'object' && typeof b === 'object' && identityOf(a) === identityOf(b));
}

function appended(state: Value, more: Value): Value {
  if (isList(state)) return [...state, more];
  return `${state === null ? '' : textOf(state)}${textOf(more)}`;
}

/** The arguments of a compare-and-set: `[old new]`, or a map with the usual names for the two. */
function expectedAndNew({ input, line }: Operation): Value {
  if (isList(input) && input.length === 2) return input;
  if (isMap(input)) {
    const [from, to] = [
      ['old', 'from', 'expected', 'expect'],
      ['new', 'to', 'value', 'update'],
    ].map((names) => names.map((name) => input.get(name)).find((value) => value !== undefined));
    if (from !== undefined && to !== undefined) return [from, to];
  }
  throw new UserError(`Line ${line}: a cas has the value ${textOf(input).slice(0, 80)}; expected [old new].`);
}
