import { describe, expect, it } from 'vitest';
import { buildFindings } from '../../../../src/old-diagnosis/answer/explain/findings.ts';
import { nextSteps } from '../../../../src/old-diagnosis/answer/explain/next-steps.ts';
import type { Finding } from '../../../../src/old-diagnosis/answer/types.ts';
import type { Candidate, EvidenceLine } from '../../../../src/old-diagnosis/causes/detectors/detector.ts';
import { conclude, type Scope } from '../../../../src/old-diagnosis/causes/ranking/conclusions.ts';
import { candidate, findingsFor, ranking } from '../../../synthetic/candidates.ts';
import { nodeOf } from '../../../synthetic/observations.ts';
import { atSecond } from '../../../synthetic/write-log.ts';

const [a, b] = ['n1', 'n2'].map(nodeOf);

const line = (line: number, weight: number, text = `line ${line}`): EvidenceLine => ({
  file: 'n1.log',
  line,
  timeMs: atSecond(line),
  text,
  node: a,
  weight,
});
const ranked = (pattern: string, more: Partial<Candidate> = {}): Candidate =>
  candidate(pattern, a, [10, 20], 0.9, more);
const find = (list: Candidate[], scope: Scope = {}): Finding[] => findingsFor(list, { scope });

describe('findings', () => {
  const full = ranked('disk-full');
  const crash = ranked('node-crash', { evidence: full.evidence });

  it('name their cause by its id', () => {
    expect(find([full, crash]).map(({ id, role, caused_by }) => ({ id, role, caused_by }))).toEqual([
      { id: 'F1', role: 'root-cause', caused_by: undefined },
      { id: 'F2', role: 'consequence', caused_by: ['F1'] },
    ]);
  });
  it('take their category and advice from the catalog', () => {
    const [finding] = find([full]);
    expect(finding?.category).toBe('performance');
    expect(finding?.recommendations?.length).toBeGreaterThan(0);
  });
  it('are less severe as a consequence or with a low score', () => {
    const order = ['critical', 'high', 'medium', 'low', 'info'];
    const rank = (finding: Finding | undefined): number => order.indexOf(finding?.severity ?? '');
    const [, consequence] = find([full, crash]);
    expect(rank(consequence)).toBeGreaterThan(rank(find([ranked('node-crash')])[0]));
    expect(rank(find([ranked('node-crash', { features: { score: 0.4 } })])[0])).toBeGreaterThan(1);
  });
  it('have no end while ongoing, and no time without timestamps', () => {
    expect(
      find([ranked('disk-full', { interval: { startMs: atSecond(10), endMs: undefined } })])[0]?.end,
    ).toBeNull();
    const timeless = ranked('disk-full', { evidence: [{ ...line(10, 1), timeMs: undefined }] });
    expect(find([timeless])[0]).not.toHaveProperty('start');
  });
  it('quote the strongest lines first, once each, with secrets masked', () => {
    const evidence = [
      line(10, 1),
      line(11, 5, 'login with password=hunter2 failed'),
      line(11, 4),
      line(12, 3),
      line(13, 9, '  '),
    ];
    const [finding] = find([ranked('disk-full', { evidence, support: 40 })]);
    expect(finding?.evidence.map((each) => each.line)).toEqual([11, 12, 10]);
    expect(finding?.evidence[0]?.text).toContain('[REDACTED]');
    expect(finding?.evidence_count).toBe(40);
  });
  it('quote a bounded number of lines', () => {
    const evidence = Array.from({ length: 60 }, (_, i) => line(i + 1, 1));
    expect(find([ranked('disk-full', { evidence })])[0]?.evidence.length).toBeLessThanOrEqual(12);
  });

  it("include the record's first line only for a continuation line", () => {
    const inside = {
      ...line(11, 5, 'java.io.EOFException'),
      head: 'WARN Exception when following, password=x1',
    };
    const [finding] = find([ranked('disk-full', { evidence: [line(10, 1), inside] })]);
    expect(finding?.evidence.map(({ record }) => record)).toEqual([
      'WARN Exception when following, password=[REDACTED]',
      undefined,
    ]);
    expect(Object.keys(finding?.evidence[1] ?? {})).not.toContain('record');
  });
  it('have verification steps only as a root cause, and advice otherwise only if severe', () => {
    const lag = ranked('replication-lag');
    const [cause, severe, minor] = find([full, crash, lag]);
    expect(cause?.verify).toHaveLength(2);
    expect(severe).toMatchObject({ severity: 'high', recommendations: expect.anything() });
    expect(severe).not.toHaveProperty('verify');
    expect(minor).not.toHaveProperty('recommendations');
  });
  it('suggest no call twice, and at most one unless they are a root cause', () => {
    const lag = ranked('replication-lag', { evidence: [line(12, 1)] });
    const findings = find([full, crash, lag]);
    const calls = findings.flatMap(({ next_steps = [] }) =>
      next_steps.map((step) => JSON.stringify(step.arguments)),
    );
    expect(new Set(calls).size).toBe(calls.length);
    expect(findings.map(({ next_steps = [] }) => next_steps.length)).toEqual([2, 0, 1]);
  });
  it('attribute a line to the sole writer of its file', () => {
    const own = buildFindings(conclude(ranking([full]).findings).shown, {
      paths: [],
      analysisId: 'an-1',
      writerOf: () => 'n7',
    });
    expect(own[0]?.evidence[0]?.node).toBe('n7');
    const several = buildFindings(conclude(ranking([full]).findings).shown, {
      paths: [],
      analysisId: 'an-1',
      writerOf: () => undefined,
    });
    expect(several[0]?.evidence[0]?.node).toBe('n1');
  });
  it('propose calls that name the analysis', () => {
    const steps = find([full])[0]?.next_steps ?? [];
    expect(steps.length).toBeGreaterThan(0);
    for (const step of steps) expect(step.arguments).toMatchObject({ analysis_id: 'an-1' });
  });
});

describe('`check` and `nodes`', () => {
  const list = [ranked('disk-full'), ranked('network-partition', { culprits: [b], evidence: [line(1, 1)] })];
  it('exclude other categories', () => {
    expect(find(list, { check: ['network-partition'] }).map((each) => each.pattern)).toEqual([
      'network-partition',
    ]);
  });
  it('exclude findings on other nodes', () => {
    expect(find(list, { nodes: ['n1'] }).map((each) => each.pattern)).toEqual(['disk-full']);
    expect(find(list, { nodes: ['n9'] })).toEqual([]);
  });
  it('turn a finding whose cause is excluded into a root cause', () => {
    const full = ranked('disk-full');
    const [finding] = find([full, ranked('network-partition')], {
      check: ['network-partition'],
    });
    expect(finding).toMatchObject({ id: 'F1', role: 'root-cause' });
  });
});

const CONTEXT = { analysisId: 'an-test', paths: ['logs'] };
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
