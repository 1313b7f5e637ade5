import { describe, expect, it } from 'vitest';
import { renderMarkdown } from '../../../../src/diagnosis/answer/render/markdown.ts';
import { fitSize } from '../../../../src/diagnosis/answer/size/fit-size.ts';
import { renderVerdict } from '../../../../src/diagnosis/explain/verdict.ts';
import type { Finding } from '../../../../src/diagnosis/types.ts';
import { sampleAnalysis, sampleFinding } from '../../sample-analysis.ts';

const sampleAnswer = (size: number, changes = {}) =>
  fitSize(sampleAnalysis(size, changes), { detail: 'concise', maxBytes: 16_000, call: { paths: ['logs'] } });

describe('renderMarkdown', () => {
  it('says that no recovery was logged for an unconfirmed end', () => {
    const verdictWith = (changes: Partial<Finding>): string | undefined => {
      const findings = [sampleFinding('F1', 1, { end: '2026-11-02T10:00:40.000Z', ...changes })];
      return renderVerdict(sampleAnalysis(1, { findings }));
    };
    expect(verdictWith({ end_unconfirmed: true })).toContain(
      'last seen at 2026-11-02T10:00:40.000Z, no recovery logged',
    );
    expect(verdictWith({})).not.toContain('no recovery logged');
  });

  it('names the consequences in the verdict, unless they are minor', () => {
    const verdictWith = (changes: Partial<Finding>): string => {
      const effect = { role: 'consequence' as const, caused_by: ['F1'], title: 'db2 crashed', ...changes };
      const findings = [sampleFinding('F1', 1), sampleFinding('F2', 1, effect)];
      return renderVerdict(sampleAnalysis(1, { findings }));
    };
    expect(verdictWith({ severity: 'high' })).toContain(' It led to: db2 crashed. ');
    expect(verdictWith({ severity: 'low' })).not.toContain('It led to');
  });

  it('starts with the verdict: what, where, when, confidence and first action', () => {
    const [first] = renderMarkdown(sampleAnswer(2)).split('\n');
    expect(first).toMatch(/^\*\*Root cause: node-3 was cut off/);
    for (const fact of [
      'network-partition on node-3',
      '2026-11-02T10:00:32.000Z',
      'ongoing',
      '0.91',
      '(F2)',
      'look at the switch',
    ])
      expect(first).toContain(fact);
  });

  it('holds what the structured answer holds', () => {
    const answer = sampleAnswer(3);
    const text = renderMarkdown(answer);
    for (const finding of answer.findings) {
      expect(text).toContain(finding.title);
      for (const line of finding.evidence) expect(text).toContain(`${line.file}:${line.line}`);
      for (const step of finding.next_steps ?? []) expect(text).toContain(step.why);
    }
    for (const other of answer.ruled_out ?? []) expect(text).toContain(other.would_tell);
    for (const warning of answer.warnings ?? []) expect(text).toContain(warning);
    for (const omission of answer.omissions ?? []) expect(text).toContain(omission.what);
  });

  it('says plainly that nothing was found', () => {
    const text = renderMarkdown(sampleAnswer(2, { findings: [], ruled_out: [], timeline: [] }));
    expect(text).toMatch(/^\*\*No failure found in 1980 records from 2 nodes between .*\*\*/);
  });

  it('names separate causes once each', () => {
    const crash = { pattern: 'node-crash', culprits: ['node-2'], start: '2026-11-02T10:20:00.000Z' };
    const findings = [
      sampleFinding('F1', 1),
      sampleFinding('F2', 1),
      sampleFinding('F3', 1, crash),
      sampleFinding('F4', 1, { ...crash, start: '2026-11-02T10:40:00.000Z' }),
      sampleFinding('F5', 1, { pattern: 'disk-full', culprits: ['node-1'] }),
    ];
    expect(sampleAnswer(1, { findings }).verdict).toMatch(
      /confidence 0\.91; 1 more like it\)\. .* At the same time: node-crash on node-2 2 times from 10:20:00; disk-full on node-1 at 10:00:32\.$/,
    );
  });

  it('lists later causes separately, and counts those that do not fit', () => {
    const first = sampleFinding('F1', 1, { end: '2026-11-02T10:00:40.000Z' });
    const later = Array.from({ length: 9 }, (_, i) =>
      sampleFinding(`F${i + 2}`, 1, {
        pattern: `pattern-with-a-long-name-${i}`,
        culprits: [`node-${i}`],
        start: `2026-11-02T10:3${i}:00.000Z`,
        end: `2026-11-02T10:3${i}:30.000Z`,
      }),
    );
    const { verdict } = sampleAnswer(1, { findings: [first, ...later] });
    expect(verdict).toMatch(/ After it: pattern-with-a-long-name-0 on node-0 at 10:30:00;.*; \d more\.$/);
    expect(verdict).not.toContain('At the same time');
    expect(verdict).not.toContain('…');
  });

  describe('with causes whose rank differs from their time order', () => {
    const at = (time: string, pattern: string): Finding =>
      sampleFinding(pattern, 1, {
        pattern,
        start: `2026-11-${time}:00.000Z`,
        end: `2026-11-${time}:30.000Z`,
      });
    const findings = [
      at('02T10:30', 'node-crash'),
      at('02T10:50', 'disk-full'),
      at('02T10:40', 'slow-disk'),
      at('02T10:20', 'crash-loop'),
      at('01T23:10', 'clock-skew'),
    ];

    it('lists them in time order, with the date if it differs', () =>
      expect(renderVerdict(sampleAnalysis(1, { findings }))).toContain(
        ' Before it: clock-skew on node-3 at 2026-11-01T23:10:00.000Z; crash-loop on node-3 at 10:20:00. After it: slow-disk on node-3 at 10:40:00; disk-full on node-3 at 10:50:00.',
      ));

    it('names the earliest where there is room for one', () =>
      expect(renderVerdict(sampleAnalysis(1, { findings }), 290)).toMatch(
        / Before it: clock-skew on node-3 at \S+; 1 more\. After it: 2 more causes\.$/,
      ));
  });

  it('names ongoing faults only if the first cause has ended', () => {
    const crashed = sampleFinding('F2', 1, { pattern: 'node-crash', title: 'node-2 crashed', end: null });
    const verdictWith = (end: string | null) =>
      sampleAnswer(1, { findings: [sampleFinding('F1', 1, { end }), crashed] }).verdict;
    expect(verdictWith('2026-11-02T10:00:40.000Z')).toContain('Ongoing when the logs end: node-2 crashed.');
    expect(verdictWith(null)).not.toContain('Ongoing when');
  });

  it('lists the shutdowns that were assumed planned in a healthy run', () => {
    const stop = { time: '2026-11-02T10:10:00.000Z', node: 'node-2', event: 'shuts down gracefully' };
    const crash = { time: '2026-11-02T10:20:00.000Z', node: 'node-1', event: 'crashes' };
    const quiet = { findings: [], ruled_out: [] };
    expect(sampleAnswer(2, { ...quiet, timeline: [stop, crash] }).verdict).toMatch(
      / Assumed planned: graceful shutdown of node-2\.$/,
    );
    expect(sampleAnswer(2, { ...quiet, timeline: [crash] }).verdict).not.toContain('planned');
  });

  it('omits the date if all records are from one day', () => {
    expect(renderMarkdown(sampleAnswer(1))).toContain('- `node-1.log:100` 10:00:32.000 node-1: lost');
    const { summary } = sampleAnalysis(1);
    const days = sampleAnswer(1, { summary: { ...summary, end: '2026-11-03T00:00:00.000Z' } });
    expect(renderMarkdown(days)).toContain('- `node-1.log:100` 2026-11-02T10:00:32.000Z node-1: lost');
  });

  it('shows how to verify the fix and what to watch for', () => {
    const findings = [sampleFinding('F1', 1, { verify: ['all reach all', 'writes on both sides'] })];
    const text = renderMarkdown(sampleAnswer(1, { findings }));
    expect(text).toContain('- Verify: all reach all\n- Watch for: writes on both sides');
    expect(renderMarkdown(sampleAnswer(1))).not.toMatch(/Verify|Watch for/);
  });

  it('calls an uncertain cause possible', () => {
    const findings = [sampleFinding('F1', 1, { confidence: 0.4 })];
    expect(sampleAnswer(1, { findings }).verdict).toMatch(/^Possible root cause/);
  });

  it('raises no alarm over minor findings', () => {
    const findings = [sampleFinding('F1', 1, { severity: 'low' })];
    expect(sampleAnswer(1, { findings }).verdict).toMatch(
      /^No known failure pattern.* Uncertain: node-3 was cut off/,
    );
  });
});
