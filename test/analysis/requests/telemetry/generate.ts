/** Seeded OpenTelemetry data with known problems, as OTLP JSON lines or as flat request logs. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { SCENARIOS, type Scenario, STEADY_ERRORS, type Truth } from './scenarios.ts';
import { type Attributes, DATABASE_USERS, HOUR, MINUTE, type Pod, Random, Simulation } from './simulator.ts';

export type ScenarioName = keyof typeof SCENARIOS;

export const START_MS = Date.parse('2026-10-13T14:00:00Z');

export interface Options {
  seed: number;
  /** The number of entry requests, before any shift of traffic. */
  requests?: number;
  /** `lines` replaces `traces.jsonl` with one request log for each gateway pod. */
  format?: 'spans' | 'lines';
}

/** The times in `truth` are milliseconds since the epoch. */
export interface Telemetry {
  files: Record<string, string>;
  truth: Truth;
}

const EXPORT_INTERVAL = 30_000;
const POOL_SIZE = 20;
const SPAN_KINDS = { internal: 1, server: 2, client: 3 };
const SEVERITIES = { INFO: 9, WARN: 13, ERROR: 17 };
const scope = { name: 'parcels' };

export function generate(
  name: ScenarioName,
  { seed, requests = 6000, format = 'spans' }: Options,
): Telemetry {
  // Scenarios with the same seed get independent noise.
  const random = new Random(
    [...name].reduce((hash, char) => (Math.imul(hash, 31) + char.charCodeAt(0)) | 0, seed),
  );
  const scenario: Scenario = SCENARIOS[name](26 * MINUTE + 1000 * random.below(480));
  const problems = [...(scenario.problems ?? []), ...STEADY_ERRORS];
  const simulation = new Simulation({ ...scenario, problems }, random, requests);
  const files = {
    ...(format === 'spans' ? { 'traces.jsonl': renderTraces(simulation) } : renderRequestLogs(simulation)),
    'logs.jsonl': renderLogs(simulation),
    'metrics.jsonl': renderMetrics(simulation),
  };
  return { files, truth: truthOf(scenario, simulation) };
}

export function writeFiles(folder: string, files: Record<string, string>): void {
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
}

function truthOf({ truth, pods: wanted }: Scenario, { pods }: Simulation): Truth {
  const isWanted = (pod: Pod) =>
    wanted &&
    ('slot' in wanted ? pod.slot === wanted.slot : pod.resource['service.version'] === wanted.version);
  const names = pods.filter((pod) => pod.service === truth.service && isWanted(pod)).map((pod) => pod.name);
  return {
    ...truth,
    healthy: truth.kind === undefined,
    phrases: truth.phrases ?? names,
    ...(truth.onsetMs && { onsetMs: START_MS + truth.onsetMs }),
    ...(truth.endMs && { endMs: START_MS + truth.endMs }),
    ...(wanted && { where: { ...truth.where, 'k8s.pod.name': names } }),
  };
}

const nanos = (time: number): string => `${START_MS * 1000 + Math.round(time * 1000)}000`;
const jsonLines = (rows: unknown[]): string => rows.map((row) => `${JSON.stringify(row)}\n`).join('');
const resourceOf = (pod: Pod) => ({ attributes: keyValues(pod.resource) });

function keyValues(attributes: Attributes) {
  return Object.entries(attributes).map(([key, value]) => ({
    key,
    value: typeof value === 'number' ? { intValue: String(value) } : { stringValue: value },
  }));
}

/** Groups items, in order of time, by pod and interval. */
function batches<T>(items: T[], place: (item: T) => [Pod, number], interval = EXPORT_INTERVAL): [Pod, T[]][] {
  const groups = new Map<string, [Pod, T[]]>();
  for (const item of items.toSorted((a, b) => place(a)[1] - place(b)[1])) {
    const [pod, time] = place(item);
    const key = `${pod.name} ${Math.floor(time / interval)}`;
    const group = groups.get(key) ?? [pod, []];
    group[1].push(item);
    groups.set(key, group);
  }
  return [...groups.values()];
}

function renderTraces(simulation: Simulation): string {
  return jsonLines(
    batches(simulation.spans, (span) => [span.pod, span.end]).map(([pod, batch]) => {
      const spans = batch.map((span) => ({
        traceId: span.traceId,
        spanId: span.spanId,
        parentSpanId: span.parentSpanId,
        name: span.name,
        kind: SPAN_KINDS[span.kind],
        startTimeUnixNano: nanos(span.start),
        endTimeUnixNano: nanos(span.end),
        attributes: keyValues(span.attributes),
        status: span.error ? { code: 2, message: span.error } : {},
      }));
      return { resourceSpans: [{ resource: resourceOf(pod), scopeSpans: [{ scope, spans }] }] };
    }),
  );
}

function renderLogs({ logs }: Simulation): string {
  return jsonLines(
    batches(logs, (log) => [log.pod, log.time]).map(([pod, batch]) => {
      const logRecords = batch.map(({ time, level, body, span }) => ({
        timeUnixNano: nanos(time),
        severityNumber: SEVERITIES[level],
        severityText: level,
        body: { stringValue: body },
        traceId: span?.traceId,
        spanId: span?.spanId,
      }));
      return { resourceLogs: [{ resource: resourceOf(pod), scopeLogs: [{ scope, logRecords }] }] };
    }),
  );
}

function renderRequestLogs({ requests }: Simulation): Record<string, string> {
  const files = batches(requests, ({ root }) => [root.pod, root.end], Infinity).map(([pod, batch]) => {
    const rows = batch.map(({ root, attributes, upstream }) => ({
      time: new Date(START_MS + root.end).toISOString(),
      level: root.error ? 'error' : 'info',
      msg: 'request completed',
      method: root.attributes['http.request.method'],
      path: root.attributes['url.path'],
      status: root.attributes['http.response.status_code'],
      duration_ms: Number((root.end - root.start).toFixed(1)),
      upstream,
      ...attributes,
    }));
    return [`${pod.name}.jsonl`, jsonLines(rows)];
  });
  return Object.fromEntries(files);
}

function renderMetrics({ pods, spans, plan, random }: Simulation): string {
  const spansOf = new Map(batches(spans, (span) => [span.pod, span.start], Infinity));
  const samples: { time: number; row: unknown }[] = [];
  for (const pod of pods) {
    const idleCpu = 0.08 + 0.1 * random.next();
    const liveHeap = 140e6 + 60e6 * random.next();
    const allocation = 15e6 + 25e6 * random.next();
    let garbage = pod.from < 0 ? 200e6 * random.next() : 0;
    for (let time = 0; time < HOUR; time += EXPORT_INTERVAL) {
      if (time < pod.from || time >= pod.to) continue;
      const work =
        spansOf.get(pod)?.filter(({ start }) => start <= time && start > time - EXPORT_INTERVAL).length ?? 0;
      garbage += allocation * (0.6 + 0.8 * random.next());
      if (garbage > 220e6) garbage = allocation * random.next();
      const gauge = (name: string, unit: string, value: number, attributes: Attributes = {}) => ({
        name,
        unit,
        gauge: {
          dataPoints: [
            {
              attributes: keyValues(attributes),
              timeUnixNano: nanos(time),
              asDouble: Number(value.toFixed(4)),
            },
          ],
        },
      });
      const metrics = [
        gauge(
          'process.cpu.utilization',
          '1',
          Math.min(1, (idleCpu + 0.001 * work) * Math.exp(0.12 * random.normal())),
        ),
        gauge('v8js.memory.heap.used', 'By', Math.round(liveHeap + garbage)),
      ];
      if (DATABASE_USERS.includes(pod.service)) {
        const { pool } = plan;
        const climb =
          pool?.service === pod.service ? Math.max(0, (time - pool.from) / (pool.fullAt - pool.from)) : 0;
        const demand = Math.max(
          0,
          Math.round(4 + 1.2 * random.normal() + (POOL_SIZE - 4) * Math.min(climb, 1.8)),
        );
        metrics.push(
          gauge('db.client.connection.count', '{connection}', Math.min(demand, POOL_SIZE), {
            'db.client.connection.state': 'used',
          }),
          gauge('db.client.connection.max', '{connection}', POOL_SIZE),
          gauge('db.client.connection.pending_requests', '{request}', Math.max(0, demand - POOL_SIZE)),
        );
      }
      samples.push({
        time,
        row: { resourceMetrics: [{ resource: resourceOf(pod), scopeMetrics: [{ scope, metrics }] }] },
      });
    }
  }
  return jsonLines(samples.sort((a, b) => a.time - b.time).map(({ row }) => row));
}
