import { describe, expect, it } from 'vitest';
import { fitSize } from '../../../src/old-diagnosis/answer/size/fit-size.ts';
import { every, log4j } from '../../synthetic/write-log.ts';
import { analyzeFiles } from '../analyze-files.ts';

const snapshot = (node, indent) => JSON.stringify({ node, version: 3, plan: { owner: node } }, null, indent);
const jsonLog = (node) =>
  [1, 2].map((s) => JSON.stringify({ time: `2026-11-02T10:00:0${s}Z`, node, msg: 'served' })).join('\n');
const answer = async (files) =>
  fitSize(await analyzeFiles(files), { detail: 'concise', maxBytes: 16_000, call: { paths: ['.'] } });
const compareCalls = ({ next_steps = [] }) => next_steps.filter(({ tool }) => tool === 'compare_state');

describe('state snapshots given as logs', () => {
  it.each([0, 2])('get no all-clear, at an indentation of %i', async (indent) => {
    const result = await answer({ 'a.json': snapshot('a', indent), 'b.json': snapshot('b', indent) });
    expect(result.verdict).toMatch(/^No incident stands out .*compare_state/);
    expect(compareCalls(result)).toHaveLength(1);
    expect(result).not.toHaveProperty('onlySnapshots');
  });

  it('are suggested for comparison if there are logs too', async () => {
    const log = log4j(every(2, 0, 60, 'INFO served request'));
    const result = await answer({ 'a.json': snapshot('a', 2), 'b.json': snapshot('b', 2), 'app.log': log });
    expect(result.verdict).not.toContain('snapshots');
    expect(compareCalls(result)[0].arguments.paths).toEqual([
      expect.stringMatching(/a\.json$/),
      expect.stringMatching(/b\.json$/),
    ]);
  });

  it.each([
    ['JSON logs', { 'a.json': jsonLog('a'), 'b.json': jsonLog('b') }],
    ['a single document', { 'a.json': snapshot('a', 2), 'b.json': jsonLog('b') }],
  ])('are not seen in %s', async (_, files) => {
    expect(compareCalls(await answer(files))).toEqual([]);
  });
});
