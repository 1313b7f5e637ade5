import { describe, it } from 'vitest';
import { checkRandomPrograms } from '../e2e/node-preload/random-programs.ts';

describe.skipIf(process.platform === 'win32')('random Node.js programs', () => {
  it.each([100, 101])('do the same without the preload, with it, and with holds (seed %i)', (seed) =>
    checkRandomPrograms({ seed, numRuns: 10, endOnFailure: true }),
  );
});
