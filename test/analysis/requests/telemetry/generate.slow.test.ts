import { describe, expect, it } from 'vitest';
import { generate, type ScenarioName, START_MS } from './generate.ts';

const rowsOf = (text = '') =>
  text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
const flat = ({ attributes }) =>
  Object.fromEntries(attributes.map(({ key, value }) => [key, value.stringValue ?? value.intValue]));
const share = (rows, holds) => rows.filter(holds).length / rows.length;
const failed = (span) => span.failed;
const median = (spans) => spans.map(({ ms }) => ms).sort((a, b) => a - b)[spans.length >> 1];

/** Reads the spans back, each with the attributes of its pod and of its root span. */
function load(name: ScenarioName) {
  const { files, truth } = generate(name, { seed: 1, requests: 3000 });
  const spans = rowsOf(files['traces.jsonl']).flatMap(({ resourceSpans: [{ resource, scopeSpans }] }) =>
    scopeSpans[0].spans.map((span) => ({
      ...span,
      pod: flat(resource),
      time: span.startTimeUnixNano / 1e6,
      ms: (span.endTimeUnixNano - span.startTimeUnixNano) / 1e6,
      failed: span.status.code === 2,
    })),
  );
  const roots = new Map(spans.filter((span) => !span.parentSpanId).map((span) => [span.traceId, flat(span)]));
  const isSelected = (span) =>
    Object.entries(truth.where ?? {}).every(([key, values]) =>
      values.includes(span.pod[key] ?? roots.get(span.traceId)?.[key]),
    );
  const isDuring = ({ time }) => time >= (truth.onsetMs ?? 0) && time < (truth.endMs ?? Infinity);
  const operation = truth.kind === 'traffic' ? truth.entry : truth.operation;
  const origin = spans.filter(
    (span) => span.pod['service.name'] === truth.service && span.name === (operation ?? span.name),
  );
  const affected = origin.filter((span) => isDuring(span) && isSelected(span));
  const others = origin.filter((span) => !isDuring(span) || !isSelected(span));
  return { files, truth, spans, affected, others, isSelected, isDuring };
}

describe('the telemetry generator', { timeout: 60_000 }, () => {
  it('gives the same data for the same seed only', () => {
    const run = (seed) => JSON.stringify(generate('partial-rollout', { seed, requests: 100 }));
    const first = run(1);
    expect(run(1) === first).toBe(true);
    expect(run(2) === first).toBe(false);
  });

  it.each(['healthy', 'healthy-novelties', 'healthy-swell'] as const)(
    'has only steady errors in %s',
    (name) => {
      const { spans, truth } = load(name);
      expect(truth.healthy).toBe(true);
      expect(share(spans, failed)).toBeGreaterThan(0.001);
      expect(share(spans, failed)).toBeLessThan(0.015);
    },
  );

  it.each([
    'deep-dependency',
    'two-attributes',
    'partial-rollout',
    'partial-rollout-rollback',
    'fault-before-deploy',
    'pool-saturation',
    'whole-hour-segment',
  ] as const)('fails the selected requests in %s', (name) => {
    const { affected, others, files, truth } = load(name);
    expect(share(affected, failed)).toBeGreaterThan(0.1);
    expect(share(others, failed)).toBeLessThan(0.03);
    expect(truth.phrases.some((phrase) => files['logs.jsonl']?.includes(phrase))).toBe(true);
  });

  it.each(['slow-segment', 'slow-pod', 'caller-timeout'] as const)(
    'slows the selected spans in %s',
    (name) => {
      const { affected, others } = load(name);
      expect(median(affected)).toBeGreaterThan(10 * median(others));
      expect(share(affected, failed)).toBeLessThan(0.02);
    },
  );

  it('fails the caller of a slow service', () => {
    const { spans, isDuring } = load('caller-timeout');
    const calls = spans.filter((span) => span.name === 'RenderLabel' && span.kind === 3);
    expect(share(calls.filter(isDuring), failed)).toBeGreaterThan(0.2);
    expect(
      share(
        calls.filter((span) => !isDuring(span)),
        failed,
      ),
    ).toBeLessThan(0.02);
  });

  it('leaves only failed client spans of a dead service', () => {
    const { spans, affected, isDuring } = load('dead-service');
    expect(affected).toEqual([]);
    expect(
      share(
        spans.filter((span) => span.name === 'ResolveAddress' && isDuring(span)),
        failed,
      ),
    ).toBe(1);
  });

  it('fills the pool before the errors begin', () => {
    const { files, truth } = generate('pool-saturation', { seed: 1, requests: 100 });
    const full = rowsOf(files['metrics.jsonl'])
      .flatMap((row) => row.resourceMetrics[0].scopeMetrics[0].metrics)
      .find(({ name, gauge }) => name === truth.metric && gauge.dataPoints[0].asDouble === 20);
    expect(full.gauge.dataPoints[0].timeUnixNano / 1e6).toBeLessThan(Number(truth.onsetMs) - 60_000);
  });

  it('shifts traffic', () => {
    const surge = load('tenant-surge');
    expect(surge.affected.length).toBeGreaterThan(4 * surge.others.filter(surge.isSelected).length);
    const stop = load('entry-stops');
    expect(stop.affected).toEqual([]);
    expect(stop.others.length).toBeGreaterThan(50);
  });

  it('writes one line for each request in place of spans', () => {
    const { files } = generate('healthy', { seed: 1, requests: 300, format: 'lines' });
    const rows = Object.keys(files)
      .filter((name) => name.startsWith('gateway-'))
      .flatMap((name) => rowsOf(files[name]));
    expect(Object.keys(files)).not.toContain('traces.jsonl');
    expect(rows).toHaveLength(300);
    expect(
      rows.every((row) => Date.parse(row.time) >= START_MS && row.status >= 200 && row['app.plan']),
    ).toBe(true);
  });
});
