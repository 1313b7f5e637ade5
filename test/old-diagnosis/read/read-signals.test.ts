import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';
import { generate } from '../../requests/telemetry/generate.ts';
import { answerFor, answerIn } from '../changes/answer-for.ts';

const { files, truth } = generate('pool-saturation', { seed: 3, requests: 1_200 });
const { 'traces.jsonl': traces = '', 'logs.jsonl': logs = '', 'metrics.jsonl': metrics = '' } = files;
const onsetMs = truth.onsetMs ?? 0;
const POOL = 'timed out acquiring';

const START_US = Date.parse('2026-10-13T14:00:00Z') * 1_000;
const tags = (pairs: object) => Object.entries(pairs).map(([key, value]) => ({ key, value }));

/** One span for each second. Those from `failsFrom` on fail if they are of the second process. */
function jaeger(count: number, failsFrom: number, more: object = {}): string {
  const data = Array.from({ length: count }, (_, i) => ({
    traceID: `a${i}`,
    spans: [
      {
        traceID: `a${i}`,
        spanID: 'b1',
        operationName: 'sign',
        processID: 'p',
        startTime: START_US + i * 1e6,
        duration: 9_000,
        tags: tags(
          i >= failsFrom && i % 3 === 1 ? { error: true, 'error.message': 'key is locked', ...more } : {},
        ),
      },
    ],
    processes: { p: { serviceName: 'notary', tags: tags({ hostname: `notary-${i % 3}` }) } },
  }));
  return JSON.stringify({ data }, null, 1);
}

describe('analyze_logs', { timeout: 60_000 }, () => {
  it('reads spans alone, and suggests a trace instead of a query', async () => {
    const { verdict, findings, summary } = await answerFor({ 'traces.jsonl': traces });
    expect(verdict).toContain(POOL);
    expect(findings[0]?.next_steps?.map(({ tool }) => tool)).toEqual(['reconstruct_trace']);
    expect(summary).toMatchObject({
      files: 1,
      events: 0,
      spans: expect.any(Number),
      start: expect.any(String),
    });
  });

  it('quotes a span verbatim, at its line', async () => {
    const text = jaeger(600, 400);
    const { findings, changes } = await answerFor({ 'jaeger.json': text });
    const { line = 0, text: quoted = '?' } = findings[0]?.evidence[0] ?? {};
    expect(
      text
        .split('\n')
        .slice(line - 1, line + 20)
        .join(),
    ).toContain(quoted);
    expect(text.split('\n')[line]).toContain('"a400"');
    expect(changes?.[0]?.only_where).toEqual(['hostname=notary-1 (1 of 3 instances): 100% against 0%']);
  });

  it('reads metrics alone', async () => {
    const { episodes, verdict, changes } = await answerFor({ 'metrics.jsonl': metrics });
    expect(episodes?.[0]?.nodes[0]).toMatch(/^rates/);
    expect(verdict).toContain('db.client.connection');
    expect(changes?.find(({ episode }) => episode === 'E1')?.values?.length).toBeGreaterThan(8);
  });

  it('reads all signals from one file, as a collector writes them', async () => {
    const { episodes, verdict } = await answerFor({ 'otel.jsonl': logs + traces + metrics });
    expect(verdict).toContain(POOL);
    expect(episodes?.[0]?.metrics?.join()).toContain('db.client.connection');
  });

  it('names the files of separate folders from their common one', async () => {
    const { changes = [] } = await answerFor({ 'logs/all.jsonl': logs, 'traces/all.jsonl': traces });
    expect(new Set(changes.map(({ file }) => file))).toEqual(new Set(['logs/all.jsonl', 'traces/all.jsonl']));
  });

  it('sees no fault before its onset, and takes the time before `since` as normal', async () => {
    const folder = temporaryFolder({ 'traces.jsonl': traces });
    expect((await answerIn(folder, { untilMs: onsetMs - 1_000 })).episodes).toBeUndefined();
    expect((await answerIn(folder, { sinceMs: onsetMs })).verdict).toMatch(/0% otherwise/);
    await expect(answerIn(folder, { sinceMs: onsetMs + 864e5 })).rejects.toThrow(/run from 2026-10-13T14:00/);
  });

  it('compares a fault that fills the spans with a baseline', async () => {
    const folder = temporaryFolder({ 'now/a.json': jaeger(300, 0), 'before/a.json': jaeger(300, 300) });
    const { verdict } = await answerIn(folder, { paths: ['now'], baseline_paths: ['before'] });
    expect(verdict).toMatch(/key is locked.*0% otherwise/);
    const same = await answerIn(folder, { paths: ['now'], baseline_paths: ['now'] });
    expect(same.episodes).toBeUndefined();
  });

  it('shows the only failure among a few traces', async () => {
    const { verdict } = await answerFor({ 'a.json': jaeger(3, 0) });
    expect(verdict).toContain('key is locked');
    expect(verdict).not.toMatch(/^No failure/);
  });

  it('accepts a service without logs in `nodes`', async () => {
    const { findings } = await answerFor({ 'a.json': jaeger(600, 400) }, { nodes: ['notary'] });
    expect(findings[0]?.culprits).toEqual(['notary-1']);
  });

  it('masks secrets in attributes', async () => {
    const answer = await answerFor({ 'a.json': jaeger(600, 400, { 'db.password': 'hunter2hunter2' }) });
    expect(JSON.stringify(answer)).toContain('db.password=[REDACTED]');
    expect(JSON.stringify(answer)).not.toContain('hunter2');
  });

  it('gives no all-clear if spans are cut off', async () => {
    const { verdict, warnings } = await answerFor({ 'a.json': jaeger(600, 400).slice(0, 60_000) });
    expect(verdict).toMatch(/^Partial result/);
    expect(warnings?.join()).toContain('truncated');
  });
});
