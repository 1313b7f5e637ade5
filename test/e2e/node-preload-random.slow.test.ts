import { describe, it } from 'vitest';
import { checkRandomPrograms } from './node-preload/random-programs.ts';

describe.skipIf(process.platform === 'win32')('random Node.js programs', () => {
  it.each([1, 2, 1109])('do the same without the preload, with it, and with holds (seed %i)', (seed) =>
    checkRandomPrograms({ seed, numRuns: 1, endOnFailure: true }),
  );
});
