import { describe, expect, it } from 'vitest';
import { missedIn } from '../../../src/diagnosis/absences/missed-in.ts';
import { caseWith, says, stream } from '../observe.ts';
import { atSecond } from '../write-log.ts';

const [quiet, b, c] = [stream('a'), stream('b'), stream('c')];
const lost = says(20, b, 'peer-unreachable', [quiet]);
const missedWith = (back: typeof lost): unknown[] =>
  missedIn(caseWith([quiet, b, c], [lost, back]), quiet, { fromMs: atSecond(10), toMs: atSecond(100) });

describe('a complaint of a silent node', () => {
  it('is of another trouble where it is taken back long before the silence ends', () =>
    expect(missedWith(says(40, b, 'peer-reachable', [quiet]))).toEqual([]));

  it('counts where it is taken back as the silence ends', () =>
    expect(missedWith(says(99, b, 'peer-reachable', [quiet]))).toEqual([lost]));

  it('counts where another reaches that node', () =>
    expect(missedWith(says(40, c, 'peer-reachable', [quiet]))).toEqual([lost]));
});
