import { describe, expect, it } from 'vitest';
import { endedByRestart } from '../../../src/diagnosis/ends/ended-by-restart.ts';
import type { Ranked } from '../../../src/diagnosis/ranking/rank.ts';
import { stream } from '../observe.ts';
import { guess } from '../ranking/guess.ts';

const node = stream('n1');

function after(pattern: string, restartS: number, mayBeBenign = true): { cause: Ranked; restart: Ranked } {
  const cause = { hypothesis: guess(pattern, [node], 20, 60), causedBy: undefined, confidence: 0.9 };
  const hypothesis = guess('node-crash', [node], restartS, restartS + 1, { mayBeBenign });
  const restart = { hypothesis, causedBy: cause, confidence: 0.5 };
  endedByRestart(restart);
  return { cause, restart };
}

describe('a restart without a goodbye', () => {
  it.each(['clock-skew', 'dns-failure', 'tls-auth-failure'])('is how %s ended, at its end', (pattern) => {
    const { cause, restart } = after(pattern, 59);
    expect(cause.hypothesis.summary).toContain('It ended when n1 restarted at 10:00:59.');
    expect(restart).toMatchObject({ causedBy: undefined, hypothesis: { background: true } });
  });
  it.each([
    ['the fault goes on', after('clock-skew', 40)],
    ['the process said that it died', after('clock-skew', 59, false)],
    ['the fault kills', after('memory-exhaustion', 59)],
  ])('stays a consequence where %s', (_, { cause, restart }) => {
    expect(restart.causedBy).toBe(cause);
  });
});
