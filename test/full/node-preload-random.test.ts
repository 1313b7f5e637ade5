import { describe, it } from 'vitest';
import { checkRandomPrograms } from '../e2e/node-preload/random-programs.ts';

describe.skipIf(process.platform === 'win32')('random Node.js programs', () => {
  it('do the same without the preload, with it, and with holds', () =>
    checkRandomPrograms({ seed: 100, numRuns: 60, endOnFailure: true }));
});
