import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Omission } from '#common/omission';
import { dropEmpty, jsonBytes, sanitize } from '#common/safety/safe-output';
import { fitToSize, type SizePolicy } from '#common/size/fit-to-size';

interface Answer {
  title: string;
  rows: string[];
  notes: string[];
  omissions?: Omission[];
}

type Policy = SizePolicy<{ rows: number; notes: number }, Answer>;

const delivered = (answer: Answer) => jsonBytes(dropEmpty(sanitize(answer)));
const lines = (count: number) => Array.from({ length: count }, (_, i) => `line ${i}`.padEnd(50, '.'));
const sample = (rows: number, notes: number) => ({ title: 't', rows: lines(rows), notes: lines(notes) });
const missing = (answer: Answer, name: string) =>
  answer.omissions?.find(({ what }) => what === name)?.count ?? 0;

/** Notes give way first, in two levels, and then rows. */
function policyFor(full: Answer, changes: Partial<Policy> = {}): Policy {
  return {
    caps: { rows: full.rows.length, notes: Infinity },
    reductions: [{ notes: 2 }, { notes: 0 }, { shrink: 'rows', to: 0 }],
    build: (caps, omitted) => ({
      ...full,
      rows: omitted.head('rows', full.rows, caps.rows),
      notes: omitted.head('notes', full.notes, caps.notes),
    }),
    ...changes,
  };
}

describe('any fitted answer', () => {
  // Masking lengthens the first and shortens the second.
  const special = fc.constantFrom('password=abc1', `password=${'abc1'.repeat(20)}`, '日本語', '\u007f"');
  const texts = fc.array(fc.oneof(fc.string({ minLength: 3, maxLength: 40 }), special), { maxLength: 40 });
  const answers = fc.record({ title: fc.string({ maxLength: 200, size: 'max' }), rows: texts, notes: texts });
  const check = (verify: (fitted: Answer, full: Answer, maxBytes: number) => void) =>
    fc.assert(
      fc.property(answers, fc.integer({ min: 0, max: 800 }), (full, maxBytes) =>
        verify(fitToSize(maxBytes, policyFor(full)), full, maxBytes),
      ),
      { numRuns: 300 },
    );

  it('is within the limit after masking, unless only its fixed part is left', () =>
    check((fitted, _, maxBytes) => {
      if (delivered(fitted) > maxBytes) expect([...fitted.rows, ...fitted.notes]).toEqual([]);
    }));

  it('counts everything that it leaves out', () =>
    check((fitted, full) => {
      for (const name of ['rows', 'notes'] as const)
        expect(fitted[name]).toEqual(full[name].slice(0, full[name].length - missing(fitted, name)));
    }));

  it('is unchanged and has no omissions if it fits', () =>
    check((fitted, full, maxBytes) => {
      if (delivered(full) <= maxBytes) expect(fitted).toEqual(full);
      expect(fitToSize(delivered(full), policyFor(full))).toEqual(full);
    }));

  it('loses rows only after the notes, and no more than it must', () =>
    check((fitted, full, maxBytes) => {
      if (missing(fitted, 'rows') === 0) return;
      expect(fitted.notes).toEqual([]);
      const caps = { rows: fitted.rows.length + 1, notes: 0 };
      expect(delivered(fitToSize(Infinity, policyFor(full, { caps })))).toBeGreaterThan(maxBytes);
    }));
});

describe('reductions', () => {
  it('stop at the first level that fits', () => {
    const { rows, notes } = fitToSize(400, policyFor(sample(3, 10)));
    expect([rows.length, notes.length]).toEqual([3, 2]);
  });

  it('never raise a cap, and skip a level that changes nothing', () => {
    const policy = policyFor(sample(3, 10), { caps: { rows: 3, notes: 1 } });
    const tried: number[] = [];
    fitToSize(0, {
      ...policy,
      reductions: [{ notes: 2 }, { notes: 1 }, { shrink: 'notes', to: 5 }, { notes: 0 }],
      build(caps, omitted) {
        tried.push(caps.notes);
        return policy.build(caps, omitted);
      },
    });
    expect(tried).toEqual([1, 0]);
  });

  it('go on from the lower bound of a search that finds nothing', () => {
    const reductions: Policy['reductions'] = [{ shrink: 'rows', to: 2 }, { notes: 1 }];
    const { rows, notes } = fitToSize(300, policyFor(sample(9, 9), { reductions }));
    expect([rows.length, notes.length]).toEqual([2, 1]);
  });

  it('search a long list in a few attempts', () => {
    let attempts = 0;
    const measure = (answer: Answer) => {
      attempts += 1;
      return jsonBytes(answer);
    };
    expect(fitToSize(2000, policyFor(sample(4000, 0), { measure })).rows).toHaveLength(36);
    expect(attempts).toBeLessThanOrEqual(15);
  });
});

describe('a policy', () => {
  it('keeps the omissions of the answer first, and adds calls to the reported ones', () => {
    const full = { ...sample(20, 3), omissions: [{ what: 'unread files' }] };
    const see = { tool: 'query_logs', arguments: {} };
    const followUp = (_: string, index: number) => (index === 0 ? see : undefined);
    expect(fitToSize(400, policyFor(full, { followUp })).omissions).toEqual([
      { what: 'unread files' },
      { what: 'rows', count: 16, see },
      { what: 'notes', count: 3 },
    ]);
  });

  it('can keep headroom, but cannot lift the limit', () => {
    const fit = (measure: (answer: Answer) => number) =>
      fitToSize(1000, policyFor(sample(40, 0), { measure }));
    expect(delivered(fit((answer) => jsonBytes(answer) + 500))).toBeLessThanOrEqual(500);
    expect(delivered(fit(() => 0))).toBeLessThanOrEqual(1000);
  });

  it.each([
    [1000, 500],
    [250, 100],
    [150, 10],
    [5, 10],
  ])('uses the first last resort that fits into %d bytes, or else the last', (maxBytes, length) => {
    const lastResorts = (smallest: Answer) =>
      [100, 10].map((chars) => ({ ...smallest, title: smallest.title.slice(0, chars) }));
    const full = { ...sample(3, 0), title: 'x'.repeat(500) };
    expect(fitToSize(maxBytes, policyFor(full, { lastResorts })).title).toHaveLength(length);
  });
});
