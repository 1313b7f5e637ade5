import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { ready, synced, withSecond } from '../rules/started-twice.ts';

const titles = (...after: string[]): string[] => diagnoseLogs(withSecond(...after)).map(({ title }) => title);

describe('a process that finds its port taken', () => {
  it('ends no life where the one before it writes on', () => {
    expect(titles(synced(65, 120))).toEqual([
      'a second process of cache1 failed to start: the first is still running',
    ]);
  });

  it('is a start in vain where the next words under the old id are those of a start', () => {
    const told = titles(ready(70), synced(75, 120));
    expect(told[0]).toMatch(/^cache1 /);
    expect(told.join()).not.toContain('second process');
  });
});
