import type { z } from 'zod';
import { createAnalysisStore } from '#analysis/query/analysis-store';
import { querySqlInput } from '#analysis/sql/arguments';
import { querySql, type SqlContext } from '#analysis/sql/query-sql';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

export const START_MS = Date.parse('2026-03-01T10:00:00Z');
export const ENDLESS = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT max(i) FROM n';

export const at = (seconds: number): string => new Date(START_MS + seconds * 1000).toISOString();

export const jsonLines = (records: readonly object[]): string =>
  records.map((record) => `${JSON.stringify(record)}\n`).join('');

const otlpAttributes = (attributes: object) =>
  Object.entries(attributes).map(([key, value]) => ({
    key,
    value: typeof value === 'number' ? { intValue: String(value) } : { stringValue: value },
  }));

/** One OTLP export of a service. Span `id` belongs to trace `id` and starts `id` seconds after the start. */
export function otlpExport(service: string, spans: { id: number; failed?: boolean; attributes?: object }[]) {
  const nanos = (ms: number): string => `${START_MS + ms}000000`;
  const written = spans.map(({ id, failed, attributes = {} }) => ({
    traceId: traceId(id),
    spanId: String(id).padStart(16, 'b'),
    name: 'chat',
    kind: 2,
    startTimeUnixNano: nanos(id * 1000),
    endTimeUnixNano: nanos(id * 1000 + 250),
    attributes: otlpAttributes(attributes),
    status: failed ? { code: 2, message: 'timed out' } : {},
  }));
  const resource = {
    attributes: otlpAttributes({ 'service.name': service, 'k8s.pod.name': `${service}-0` }),
  };
  return { resourceSpans: [{ scopeSpans: [{ spans: written }], resource }] };
}

export const traceId = (id: number): string => String(id).padStart(32, 'a');

function worker(jobs: readonly [id: number, durationMs?: number][]): string {
  return jsonLines(
    jobs.flatMap(([id, duration_ms]) => [
      { time: at(id), level: 'info', msg: `job-${id} started`, trace_id: traceId(id) },
      ...(duration_ms ? [{ time: at(id + 0.5), level: 'info', msg: `job-${id} finished`, duration_ms }] : []),
    ]),
  );
}

function usage(input: number, output: number, route: string, region: string): object {
  return {
    'gen_ai.usage.input_tokens': input,
    'gen_ai.usage.output_tokens': output,
    'http.route': route,
    'cloud.region': region,
  };
}

/** Two workers, of which `w2` never finishes job 4; the spans of two agents; and the depth of a queue. */
export function threeSignals(): string {
  return temporaryFolder({
    'w1.log': worker([
      [1, 100],
      [2, 300],
      [5, 200],
    ]),
    'w2.log': worker([[3, 900], [4]]),
    'spans.jsonl': jsonLines([
      otlpExport('planner', [
        { id: 1, attributes: usage(100, 10, '/plan', 'us') },
        { id: 2, attributes: usage(200, 20, '/plan', 'us') },
      ]),
      otlpExport('coder', [
        { id: 3, attributes: usage(1000, 50, '/code', 'eu') },
        { id: 4, failed: true, attributes: usage(3000, 0, '/code', 'eu') },
      ]),
    ]),
    'metrics.csv': `time,broker:queue_depth\n${[0, 1, 2, 3].map((i) => `${at(i * 30)},${2 * 10 ** i}\n`).join('')}`,
  });
}

/** Queries all files of a folder. */
export function ask(
  folder: string,
  sql?: string,
  args: z.input<typeof querySqlInput> = {},
  context: Partial<SqlContext> = {},
) {
  const parsed = querySqlInput.parse({ paths: [folder], sql, ...args });
  return querySql(parsed, { baseFolder: folder, analyses: createAnalysisStore(), ...context });
}

export const rowsOf = async (...args: Parameters<typeof ask>) => (await ask(...args)).rows;
