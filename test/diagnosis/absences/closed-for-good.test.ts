import { describe, expect, it } from 'vitest';
import { isClosedForGood } from '../../../src/diagnosis/absences/closed-for-good.ts';
import { activeBetween, caseWith, says, stream } from '../observe.ts';
import { atSecond } from '../write-log.ts';

const [quiet, ...others] = [stream('n1'), stream('n2'), stream('n3')];

function isDeadIfRefusedAt(second: number): boolean {
  const refusals = others.map((other) => says(second, other, 'connection-refused', [quiet]));
  const input = caseWith([quiet, ...others], refusals, new Map([[quiet, activeBetween(0, 0)]]));
  return isClosedForGood(input, quiet, atSecond(0), atSecond(0));
}

describe('a node that writes only as it starts', () => {
  it('has died where it refuses connections later', () => expect(isDeadIfRefusedAt(20)).toBe(true));
  it('has not where it refused them in that second alone', () => expect(isDeadIfRefusedAt(0)).toBe(false));
});

describe('a node whose last words are those of a further program that starts', () => {
  const isDead = (...refusedAtS: number[]): boolean => {
    const refusals = refusedAtS.flatMap((second) =>
      others.map((other) => says(second, other, 'connection-refused', [quiet])),
    );
    const said = [says(1, quiet, 'process-started'), ...refusals];
    const input = caseWith([quiet, ...others], said, new Map([[quiet, activeBetween(0, 3)]]));
    return isClosedForGood(input, quiet, atSecond(3), atSecond(0));
  };

  it('has died where it is refused again', () => expect(isDead(3, 7)).toBe(true));
  it('has not where the refusals end with those words', () => expect(isDead(3)).toBe(false));
});
