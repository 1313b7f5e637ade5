import { identityOf, isList } from '../../value.ts';
import type { ObjectModel } from '../object-model.ts';
import { functionOf } from './function-names.ts';

/** A FIFO queue. A dequeue of nil means that it was empty. A drain removes all elements. */
export const queueModel: ObjectModel = {
  initial: [],
  actionOf(operation) {
    const f = functionOf(operation, ['enqueue', 'dequeue', 'drain'], 'queue');
    const known = operation.outcome === 'ok' && f !== 'enqueue';
    return {
      f,
      input: f === 'enqueue' ? operation.input : null,
      output: known ? operation.output : undefined,
    };
  },
  reads: ({ f, output }) => f === 'dequeue' && output === null,
  apply(state, { f, input, output }) {
    const waiting = isList(state) ? state : [];
    if (f === 'enqueue') return [...waiting, input];
    if (f === 'drain')
      return output === undefined || identityOf(output) === identityOf(waiting) ? [] : undefined;
    const [first = null, ...rest] = waiting;
    return output === undefined || identityOf(first) === identityOf(output) ? rest : undefined;
  },
};
