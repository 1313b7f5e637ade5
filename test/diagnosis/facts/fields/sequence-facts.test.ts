import { describe, expect, it } from 'vitest';
import { every, factsOf, record } from '../record.ts';

describe('sequence holes', () => {
  const received = (seconds: number, i: number) => record(seconds, `received seq=${i}`);

  it('reports missing values of a sequence', () => {
    const events = every(0.2, 0, 60, received).filter((_, i) => i < 100 || i > 160 || i % 3 !== 0);
    const [fact, ...others] = factsOf('sequence-hole', events);
    expect(others).toEqual([]);
    expect(fact).toMatchObject({ field: 'seq', missing: 20 });
  });

  it('ignores a sequence that always skips values, before and after a pause', () => {
    const leaping = every(0.2, 0, 60, received).filter((_, i) => i % 5 !== 0 && (i < 140 || i > 240));
    expect(factsOf('sequence-hole', leaping)).toEqual([]);
  });

  it('ignores late values, values in another template, and a reset', () => {
    const late = every(0.2, 0, 60, received);
    for (let i = 50; i < 150; i += 7) late.splice(i, 2, ...late.slice(i, i + 2).reverse());
    expect(factsOf('sequence-hole', late)).toEqual([]);
    const refused = every(0.2, 0, 60, (s, i) =>
      i % 9 === 5 ? record(s, `refused seq=${i}`) : received(s, i),
    );
    expect(factsOf('sequence-hole', refused)).toEqual([]);
    expect(
      factsOf('sequence-hole', [...every(0.2, 0, 60, received), ...every(0.2, 60, 90, received)]),
    ).toEqual([]);
  });
});
