import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { app } from './everyday-logs.ts';
import { every } from './write-log.ts';

const findingWith = (error: string): string =>
  JSON.stringify(
    diagnoseLogs({ 'mill.log': app('mill', every(2, 50, 56, `error "write 7.seg: ${error}"`)) })[0],
  );

describe('the advice on a disk', () => {
  it('is to look at the device where that fails', () =>
    expect(findingWith('input/output error')).toContain('read the kernel log of mill'));
  it('is not where it is only full', () =>
    expect(findingWith('no space left on device')).not.toContain('read the kernel log of mill'));
});
