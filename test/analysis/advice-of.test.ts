import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { adviceOf } from '../../src/analysis/advice-of.ts';
import { type Hypothesis, proofOf } from '../../src/diagnosis/hypothesis.ts';
import { loadCatalogue } from '../../src/patterns/load-catalogue.ts';
import { says, stream } from '../diagnosis/observe.ts';
import { atSecond } from '../synthetic/write-log.ts';

const node = stream('db2');
const { patterns } = loadCatalogue();

function advice(more: Partial<Hypothesis> = {}): string[] {
  const fault: Hypothesis = {
    pattern: 'quorum-loss',
    culprits: [node],
    nodes: [node],
    startMs: atSecond(10),
    endMs: atSecond(40),
    title: '',
    summary: '',
    proofs: [proofOf(says(10, node, 'quorum-lost'))],
    support: 1,
    strength: 0.9,
    ...more,
  };
  const pattern = patterns.get(fault.pattern);
  return pattern ? adviceOf(fault, pattern) : [];
}

describe('advice', () => {
  it('is how to end a fault that lasts, and names its node', () => {
    expect(advice({ endMs: undefined })[0]).toContain('bring back one of the missing members (db2)');
  });
  it('is not how to end a fault that is over, but where and when to look', () => {
    expect(advice().join()).not.toContain('bring back');
    expect(advice()[0]).toMatch(/db2.*10:00:10/);
  });
  it('takes a fault to last whose end nothing confirms', () => {
    expect(advice({ endUnconfirmed: true })).toEqual(advice({ endMs: undefined }));
  });
  it('is not to free a port that has been freed', () => {
    const reason = patterns.get('crash-loop')?.reasons.find(({ signal }) => signal === 'port-taken');
    const loop = { pattern: 'crash-loop', ...(reason && { reason }) };
    expect(advice(loop)[0]).toMatch(/^find what held the port on db2 at 10:00:10/);
    expect(advice({ ...loop, endMs: undefined })[0]).toMatch(/^find what holds the port/);
  });
  it('tells no time where the logs have none', () => {
    const proofs = [proofOf(says(10, node, 'quorum-lost', [], { untimed: true }))];
    expect(advice({ proofs })).toEqual(advice({ endMs: undefined }));
  });
  it('is that of the pattern where no node is at fault', () => {
    expect(advice({ culprits: [] })).toEqual(patterns.get('quorum-loss')?.mitigations);
  });
  it('begins with what the rule knows better, for the time that it is meant for', () => {
    const firstMove = { lasting: 'start db2' };
    expect(advice({ firstMove, endMs: undefined })[0]).toBe('start db2');
    expect(advice({ firstMove })).not.toContain('start db2');
  });
  it('tells no more of the time than is known, in what the rule knows too', () => {
    const onset = { earliestMs: atSecond(2), latestMs: atSecond(10) };
    const [own, usual] = advice({ onset, firstMove: { over: 'look at the switch at <time>' } });
    expect(own).toBe('look at the switch between 10:00:02 and 10:00:10');
    expect(usual).toContain('between 10:00:02 and 10:00:10');
  });
  it('takes a name as it is', () => {
    expect(advice({ culprits: [stream('a$&<time>')] })[0]).toContain('a$&<time>');
  });
});

it('has advice in each pattern that a rule can find', () => {
  const folder = new URL('../../src/diagnosis/', import.meta.url);
  const found = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => [...readFileSync(new URL(file, folder), 'utf8').matchAll(/pattern: '([a-z-]+)'/g)])
    .map(([, slug]) => slug ?? '');
  expect(found.length).toBeGreaterThan(40);
  expect(found.filter((slug) => patterns.get(slug)?.advice === undefined)).toEqual([]);
});
