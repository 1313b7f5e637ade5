import { UserError } from '../../../logs/user-error.ts';
import { identityOf, isList, isMap, textOf, type Value } from '../../value.ts';
import type { ObjectModel } from '../object-model.ts';
import { isCalled } from './function-names.ts';

/**
 * Several registers that are read and written atomically: `[[:read :x 1] [:write :y 2]]`, or `{:x 1, :y 2}` with
 * the function read or write.
 */
export function multiRegisterModel(initial: Value, nilIsUnknown: boolean): ObjectModel {
  return {
    initial: isMap(initial) ? initial : new Map(),
    actionOf({ f, input, output, outcome, line }) {
      const value = outcome === 'ok' ? output : input;
      const parts = isMap(value) ? [...value].map(([key, member]): Value => [f, key, member]) : value;
      if (!isList(parts)) {
        throw new UserError(
          `Line ${line}: ${textOf(value).slice(0, 80)} does not name any register; expected [[:read :x 1] [:write :y 2]] or {:x 1}.`,
        );
      }
      const whole = parts.map((part): Value => (isList(part) && part.length === 2 ? [f, ...part] : part));
      return { f: 'txn', input: whole, output: outcome === 'ok' ? true : undefined };
    },
    reads: ({ input }) =>
      isList(input) && input.every((part) => isList(part) && isCalled(String(part[0]), 'read')),
    apply(state, { input, output }) {
      const registers = new Map(isMap(state) ? state : []);
      for (const part of isList(input) ? input : []) {
        const [f, name = null, value = null] = isList(part) ? part : [];
        const key = textOf(name);
        if (!isCalled(String(f), 'read')) registers.set(key, value);
        else if (
          output !== undefined &&
          !(value === null && nilIsUnknown) &&
          identityOf(registers.get(key) ?? null) !== identityOf(value)
        )
          return undefined;
      }
      return registers;
    },
  };
}
