import { identityOf, isList, isMap, type Value } from '../../value.ts';
import type { ObjectModel } from '../object-model.ts';
import { functionOf } from './function-names.ts';

/** A set with add, remove and a read of all members. */
export const setModel: ObjectModel = {
  initial: new Map(),
  actionOf(operation) {
    const f = functionOf(operation, ['add', 'delete', 'read'], 'set');
    const known = f === 'read' && operation.outcome === 'ok';
    return {
      f,
      input: f === 'read' ? null : operation.input,
      output: known ? membersOf(operation.output) : undefined,
    };
  },
  reads: ({ f }) => f === 'read',
  apply(state, { f, input, output }) {
    if (f === 'read')
      return output === undefined || identityOf(output) === identityOf(state) ? state : undefined;
    const members = new Map(isMap(state) ? state : []);
    if (f === 'add') members.set(identityOf(input), true);
    else members.delete(identityOf(input));
    return members;
  },
};

function membersOf(value: Value): Value {
  return new Map((isList(value) ? value : []).map((element) => [identityOf(element), true]));
}
