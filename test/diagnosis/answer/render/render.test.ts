import { describe, expect, it } from 'vitest';
import { renderMarkdown } from '../../../../src/diagnosis/answer/render/markdown.ts';
import { fitSize } from '../../../../src/diagnosis/answer/size/fit-size.ts';
import type { Finding } from '../../../../src/diagnosis/answer/types.ts';
import { sampleAnalysis, sampleFinding } from '../../sample-analysis.ts';

const sampleAnswer = (size: number, changes = {}) =>
  fitSize(sampleAnalysis(size, changes), { detail: 'concise', maxBytes: 16_000, call: { paths: ['logs'] } });

describe('renderMarkdown', () => {
  const textWith = (...findings: Finding[]) =>
    renderMarkdown(sampleAnswer(1, { findings, verdict: 'Errors.' }));

  it('says that no recovery was logged for an unconfirmed end', () => {
    const end = '2026-11-02T10:00:40.000Z';
    expect(textWith(sampleFinding('F1', 1, { end, end_unconfirmed: true }))).toContain(
      `last seen at ${end}, no recovery logged`,
    );
    expect(textWith(sampleFinding('F1', 1, { end }))).not.toContain('no recovery logged');
  });

  it('presents only a confirmed finding as the cause', () => {
    const effect = sampleFinding('F2', 1, { role: 'consequence', caused_by: ['F1'], confirmed: undefined });
    expect(textWith(sampleFinding('F1', 1), effect)).toMatch(
      /, root-cause,.*Fault on: node-3.*, consequence of F1/s,
    );
    const text = textWith(sampleFinding('F1', 1, { confirmed: undefined }), effect);
    expect(text).toMatch(/, lead,.*Look at: node-3.*, possible consequence of F1/s);
    expect(text).not.toMatch(/root.cause|Fault on/i);
  });

  it('starts with the verdict, the episodes and the changes', () => {
    const text = renderMarkdown(sampleAnswer(2));
    expect(text.split('\n')[0]).toBe('**Root cause: node-3 was cut off.**');
    expect(text.match(/(?<=^## ).*/gm)?.slice(0, 2)).toEqual(['Episodes', 'What changed']);
  });

  it('holds what the structured answer holds', () => {
    const answer = sampleAnswer(3);
    const text = renderMarkdown(answer);
    for (const finding of answer.findings) {
      expect(text).toContain(finding.title);
      for (const line of finding.evidence) expect(text).toContain(`${line.file}:${line.line}`);
      for (const step of finding.next_steps ?? []) expect(text).toContain(step.why);
    }
    for (const { summary } of answer.episodes) expect(text).toContain(summary);
    for (const row of answer.changes) expect(text).toContain(`${row.line}\`: ${row.text}`);
    for (const row of answer.steady) expect(text).toContain(row);
    for (const other of answer.ruled_out ?? []) expect(text).toContain(other.would_tell);
    for (const warning of answer.warnings ?? []) expect(text).toContain(warning);
    for (const omission of answer.omissions ?? []) expect(text).toContain(omission.what);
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
});
