import { describe, expect, it } from 'vitest';
import { compare } from './compare-files.ts';

const DOUBT = 'A counter cannot rule out concurrent writes';

describe('the summary', () => {
  it.each([
    ['a version', { version: 7, owner: 'ann' }, { version: 8, owner: 'bob' }],
    ['a position in a log', { term: 2, index: 7, owner: 'ann' }, { term: 3, index: 9, owner: 'bob' }],
    ['the revision of an entry', { job: { revision: 1, by: 'ann' } }, { job: { revision: 2, by: 'bob' } }],
    ['a version alone', { version: 7, owner: 'ann' }, { version: 8, owner: 'ann' }],
    ['one of two entries', { a: { seq: 1, by: 'ann' }, b: 1 }, { a: { seq: 2, by: 'bob' }, b: 2 }],
  ])('does not rule out concurrent writes if a node is behind by %s', async (_, older, newer) => {
    const { summary } = await compare([older, newer]);
    expect(summary).toContain('a is behind');
    expect(summary).toContain(DOUBT);
    expect(summary).not.toContain('from lag');
  });

  it('does not call equal counters a broken merge', async () => {
    const { summary } = await compare(['ann', 'bob'].map((owner) => ({ version: 7, owner })));
    expect(summary).toContain(`1 difference under equal versions. ${DOUBT}`);
  });

  it.each([
    [2, 'a is behind'],
    [1, 'a broken merge'],
  ])('has no such doubt of vector clocks: %s', async (count, finding) => {
    const { summary } = await compare([
      { clock: { a: 1, b: 1 }, owner: 'ann' },
      { clock: { a: 1, b: count }, owner: 'bob' },
    ]);
    expect(summary).toContain(finding);
    expect(summary).not.toContain(DOUBT);
  });
});
