import type { ObjectModel } from '../object-model.ts';
import { functionOf } from './function-names.ts';

/** A lock, initially free. An acquire requires it to be free, and a release requires it to be held. */
export const mutexModel: ObjectModel = {
  initial: 'free',
  actionOf: (operation) => ({
    f: functionOf(operation, ['acquire', 'release'], 'mutex'),
    input: null,
    output: undefined,
  }),
  reads: () => false,
  apply(state, { f }) {
    const wanted = f === 'acquire' ? 'free' : 'held';
    if (state !== wanted) return undefined;
    return f === 'acquire' ? 'held' : 'free';
  },
};
