import { describe, expect, it } from 'vitest';
import { nextSteps } from '../../src/analysis/next-steps.ts';

const CONTEXT = { analysisId: 'an-test', paths: ['logs'], hasProblems: () => false };
const toolsFor = (text: string): string[] =>
  nextSteps(undefined, [{ file: 'a.log', line: 1, node: 'a', text }], CONTEXT).map(({ tool }) => tool);

describe('the next steps of a finding', () => {
  it('follow the trace that a quoted line belongs to', () => {
    expect(toolsFor('failed 4639b72bf3feffe3-7be89dfa4fe2cd7a-1')).toContain('reconstruct_trace');
  });

  it('do not take the name of a log segment for a trace', () => {
    expect(toolsFor('write wal/0000000000000001-000000000000001b.wal: failed')).not.toContain(
      'reconstruct_trace',
    );
  });
});
