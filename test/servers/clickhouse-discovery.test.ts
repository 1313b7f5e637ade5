import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { FetchTelemetryAnswer } from '#app/library/types';
import { parseSources } from '#sources/config';
import { startChdb, startClickHouse } from './support/clickhouse.ts';
import { INCIDENTS, loadIncident } from './support/incidents.ts';
import { firstFinding, runTool } from './support/run.ts';

const { folder, lines, since, until } = loadIncident(INCIDENTS[0]);
const OWN = '(ts DateTime, pod String, message String) ENGINE = Memory';

describe.each([
  ['two shards of 18.16', startClickHouse, 'default.app_logs'],
  ['the current engine', startChdb, 'otel.otel_logs'],
])('%s', (_name, start, table) => {
  let engine: Awaited<ReturnType<typeof start>>;
  const call = (input: object, options = '') =>
    runTool<FetchTelemetryAnswer>(
      'fetch_telemetry',
      { source: 'test', since, until, ...input },
      { sources: parseSources([`test=clickhouse:${engine.url}${options}`], {}) },
    );

  beforeAll(async () => {
    engine = await start();
    for (const database of ['otel', 'team']) await engine.sql(`CREATE DATABASE ${database}`);
    await engine.load(table.replace('default.', ''), lines);
    await engine.sql('CREATE TABLE team.users (ts DateTime, password String) ENGINE = Memory');
    await engine.sql(
      `CREATE VIEW team.seen AS SELECT now() AS ts, 'n' AS pod, name AS message FROM system.tables`,
    );
    await engine.sql(`CREATE TABLE otel.otel_traces (Timestamp DateTime, TraceId String, SpanId String,
      ParentSpanId String, SpanName String, ServiceName String, Duration UInt64) ENGINE = Memory`);
    await engine.sql(
      `INSERT INTO otel.otel_traces SELECT toDateTime(${Math.ceil(Date.parse(since) / 1000)}), 'a', 'b', '', 'GET', 'cart', 1`,
    );
  });
  afterAll(() => engine?.stop());

  it('leads from no name to the first finding in three calls', async () => {
    const { sources, next_steps } = await call({ describe: true });
    expect(sources[0].scopes.values).toEqual([table, 'otel.otel_traces']);
    expect(sources[0].labels.find(({ name }) => name === 'node').values.join()).toContain(lines[0].node);
    expect(next_steps[0].arguments.scope).toBe(table);
    const { path } = await call(next_steps[0].arguments);
    expect(await firstFinding(path)).toEqual(await firstFinding(folder));
  });

  it('gives the newest record of a table whose window is empty', async () => {
    const newestMs = Math.max(...lines.map(({ timeNs }) => Number(timeNs / 1_000_000n)));
    const later = {
      since: new Date(newestMs + 864e5).toISOString(),
      until: new Date(newestMs + 9e7).toISOString(),
    };
    const { sources } = await call({ describe: true, ...later });
    expect(Date.parse(sources[0].newest)).toBe(newestMs);
  });

  it('describes a table of spans', async () => {
    const { sources } = await call({ describe: true, scope: 'otel_traces' });
    expect(sources[0].labels[0]).toEqual({ name: 'ServiceName', values: ['cart (1)'] });
  });

  it('names the nearest value after an empty result, and the tables after a missing one', async () => {
    const { node } = lines[0];
    await expect(call({ selector: `node=${node}x` })).rejects.toThrow(`node=${node}`);
    await expect(call({}, '#table=absent')).rejects.toThrow(`Its log tables: ${table}.`);
  });

  it.each([
    ['system.query_log', ''],
    ['team.users', ''],
    ['team.seen', ''],
    ['numbers(1)', ''],
    ['app_logs_local', ''],
    [table, '#database=team'],
    [table, '#table=team.seen'],
  ])('refuses the scope %s with the options %j', async (scope, options) => {
    await expect(call({ scope }, options)).rejects.toThrow(
      /not a table of logs or spans that this source allows/,
    );
  });

  it('asks for a scope if no log table stands out', async () => {
    await engine.sql(`CREATE TABLE team.${table.split('.')[1]} ${OWN}`);
    await expect(call({})).rejects.toThrow(/Several tables hold logs.*Each table is a "scope": .*team\./);
    await expect(call({ scope: table.split('.')[1] })).rejects.toThrow(/Several databases/);
    const { warnings, next_steps } = await call({ describe: true });
    expect(warnings).toContainEqual(expect.stringContaining(`describes the table ${table}`));
    expect(await call(next_steps[0].arguments)).toMatchObject({ records: lines.length });
  });
});
