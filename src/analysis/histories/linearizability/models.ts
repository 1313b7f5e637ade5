/**
 * The sequential models against which linearizability is checked: register, multi-register, mutex, queue and
 * set. A model says what an operation does to the object's state when it runs alone, and whether its recorded
 * result is possible there.
 */
import { UserError } from '#common/user-error';
import { type ClientOperation, isFunction, resolveFunction } from '../operation.ts';
import { canonicalize, formatValue, type HistoryValue, isList, isMap } from '../value.ts';

/** An operation as a model receives it: function, arguments and result. */
export interface ModelAction {
  f: string;
  input: HistoryValue;
  /** Undefined if the result is unknown. */
  output: HistoryValue | undefined;
}

/** The sequential specification of an object. */
export interface ObjectModel {
  initial: HistoryValue;
  /** Translates an operation. Throws a `UserError` if the model does not support it. */
  toAction(operation: ClientOperation): ModelAction;
  isReadOnly(action: ModelAction): boolean;
  /** The state after an action, or undefined if the action is illegal in this state. */
  apply(state: HistoryValue, action: ModelAction): HistoryValue | undefined;
}

const FUNCTIONS = ['read', 'write', 'cas', 'append', 'delete'] as const;

interface RegisterOptions {
  initial: HistoryValue;
  /** A read of nil means an unknown result instead of an absent value. */
  nilIsUnknown: boolean;
  /** An empty string means an absent value, as in many key-value stores. */
  emptyIsNil: boolean;
}

/** A register, or one key of a store, with read, write, compare-and-set, append and delete. */
export function registerModel({ initial, nilIsUnknown, emptyIsNil }: RegisterOptions): ObjectModel {
  const normalize = (value: HistoryValue): HistoryValue => (value === '' && emptyIsNil ? null : value);
  return {
    initial: normalize(initial),
    toAction(operation) {
      const f = resolveFunction(operation, FUNCTIONS, 'register');
      const input = f === 'cas' ? casArguments(operation) : f === 'read' ? null : normalize(operation.input);
      const known = f === 'read' && operation.outcome === 'ok';
      return { f, input, output: known ? normalize(operation.output) : undefined };
    },
    isReadOnly: ({ f }) => f === 'read',
    apply(state, { f, input, output }) {
      if (f === 'read') {
        const fits = output === undefined || (output === null && nilIsUnknown) || equals(state, output);
        return fits ? state : undefined;
      }
      if (f === 'cas' && isList(input))
        return equals(state, input[0] ?? null) ? (input[1] ?? null) : undefined;
      if (f === 'append') return appended(state, input);
      return f === 'delete' ? null : input;
    },
  };
}

function equals(a: HistoryValue, b: HistoryValue): boolean {
  return (
    a === b ||
    Object.is(a, b) ||
    (typeof a === 'object' && typeof b === 'object' && canonicalize(a) === canonicalize(b))
  );
}

function appended(state: HistoryValue, more: HistoryValue): HistoryValue {
  if (isList(state)) return [...state, more];
  return `${state === null ? '' : formatValue(state)}${formatValue(more)}`;
}

/** The arguments of a compare-and-set: `[old new]`, or a map with the usual names for the two. */
function casArguments({ input, line }: ClientOperation): HistoryValue {
  if (isList(input) && input.length === 2) return input;
  if (isMap(input)) {
    const [from, to] = [
      ['old', 'from', 'expected', 'expect'],
      ['new', 'to', 'value', 'update'],
    ].map((names) => names.map((name) => input.get(name)).find((value) => value !== undefined));
    if (from !== undefined && to !== undefined) return [from, to];
  }
  throw new UserError(
    `Line ${line}: a cas has the value ${formatValue(input).slice(0, 80)}; expected [old new].`,
  );
}

/**
 * Several registers that are read and written atomically: `[[:read :x 1] [:write :y 2]]`, or `{:x 1, :y 2}` with
 * the function read or write.
 */
export function multiRegisterModel(initial: HistoryValue, nilIsUnknown: boolean): ObjectModel {
  return {
    initial: isMap(initial) ? initial : new Map(),
    toAction({ f, input, output, outcome, line }) {
      const value = outcome === 'ok' ? output : input;
      const parts = isMap(value) ? [...value].map(([key, member]): HistoryValue => [f, key, member]) : value;
      if (!isList(parts)) {
        throw new UserError(
          `Line ${line}: ${formatValue(value).slice(0, 80)} does not name any register; expected [[:read :x 1] [:write :y 2]] or {:x 1}.`,
        );
      }
      const microOps = parts.map(
        (part): HistoryValue => (isList(part) && part.length === 2 ? [f, ...part] : part),
      );
      return { f: 'txn', input: microOps, output: outcome === 'ok' ? true : undefined };
    },
    isReadOnly: ({ input }) =>
      isList(input) && input.every((part) => isList(part) && isFunction(String(part[0]), 'read')),
    apply(state, { input, output }) {
      const registers = new Map(isMap(state) ? state : []);
      for (const part of isList(input) ? input : []) {
        const [f, name = null, value = null] = isList(part) ? part : [];
        const key = formatValue(name);
        if (!isFunction(String(f), 'read')) registers.set(key, value);
        else if (
          output !== undefined &&
          !(value === null && nilIsUnknown) &&
          canonicalize(registers.get(key) ?? null) !== canonicalize(value)
        )
          return undefined;
      }
      return registers;
    },
  };
}

/** A lock, initially free. An acquire requires it to be free, and a release requires it to be held. */
export const mutexModel: ObjectModel = {
  initial: 'free',
  toAction: (operation) => ({
    f: resolveFunction(operation, ['acquire', 'release'], 'mutex'),
    input: null,
    output: undefined,
  }),
  isReadOnly: () => false,
  apply(state, { f }) {
    const wanted = f === 'acquire' ? 'free' : 'held';
    if (state !== wanted) return undefined;
    return f === 'acquire' ? 'held' : 'free';
  },
};

/** A FIFO queue. A dequeue of nil means that it was empty. A drain removes all elements. */
export const queueModel: ObjectModel = {
  initial: [],
  toAction(operation) {
    const f = resolveFunction(operation, ['enqueue', 'dequeue', 'drain'], 'queue');
    const known = operation.outcome === 'ok' && f !== 'enqueue';
    return {
      f,
      input: f === 'enqueue' ? operation.input : null,
      output: known ? operation.output : undefined,
    };
  },
  isReadOnly: ({ f, output }) => f === 'dequeue' && output === null,
  apply(state, { f, input, output }) {
    const waiting = isList(state) ? state : [];
    if (f === 'enqueue') return [...waiting, input];
    if (f === 'drain')
      return output === undefined || canonicalize(output) === canonicalize(waiting) ? [] : undefined;
    const [first = null, ...rest] = waiting;
    return output === undefined || canonicalize(first) === canonicalize(output) ? rest : undefined;
  },
};

/** A set with add, remove and a read of all members. */
export const setModel: ObjectModel = {
  initial: new Map(),
  toAction(operation) {
    const f = resolveFunction(operation, ['add', 'delete', 'read'], 'set');
    const known = f === 'read' && operation.outcome === 'ok';
    return {
      f,
      input: f === 'read' ? null : operation.input,
      output: known ? toMembers(operation.output) : undefined,
    };
  },
  isReadOnly: ({ f }) => f === 'read',
  apply(state, { f, input, output }) {
    if (f === 'read')
      return output === undefined || canonicalize(output) === canonicalize(state) ? state : undefined;
    const members = new Map(isMap(state) ? state : []);
    if (f === 'add') members.set(canonicalize(input), true);
    else members.delete(canonicalize(input));
    return members;
  },
};

function toMembers(value: HistoryValue): HistoryValue {
  return new Map((isList(value) ? value : []).map((element) => [canonicalize(element), true]));
}
