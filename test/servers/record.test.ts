// `dsdebug record` with the OpenTelemetry SDKs for Python and Node.js.
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { spawnCommand } from '../e2e/built-program.ts';
import { manifestIn, RECORD } from '../e2e/recording.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { fromConda } from './support/install.ts';

const python = () => [
  join(fromConda('opentelemetry-sdk', 'opentelemetry-exporter-otlp'), 'bin/python'),
  join(import.meta.dirname, 'record-program.py'),
];
const node = () => [process.execPath, join(import.meta.dirname, '../experiments/recording/sdk-program.mjs')];
/** The longer interval leaves only the export at shutdown. */
const ENV = { OTEL_METRIC_EXPORT_INTERVAL: '600000' };

it.each([
  ['Python', 'grpc', '', python],
  ['Python', 'grpc', 'gzip', python],
  ['Python', 'http', '', python],
  ['Node.js', 'grpc', '', node],
  ['Node.js', 'grpc', 'gzip', node],
])('records all signals of %s over %s %s', (_, protocol, compression, program) => {
  const cwd = temporaryFolder();
  const env = { ...ENV, ...(compression && { OTEL_EXPORTER_OTLP_COMPRESSION: compression }) };
  const { status, stderr } = spawnCommand([...RECORD, '--', ...program(), protocol], { cwd, env });
  expect([status, stderr]).toEqual([
    0,
    expect.stringMatching(/recorded 10 spans, 10 log records, [12] metric/),
  ]);
  expect(manifestIn(cwd).complete).toBe(true);
});

it('tells two replicas on one host apart by the names of their services', () => {
  const cwd = temporaryFolder();
  const services = ['stock-1', 'stock-2'].flatMap((name) => [
    `--service=${name}=${python()
      .map((word) => `'${word}'`)
      .join(' ')} grpc`,
    `--ready=${name}=exported`,
  ]);
  spawnCommand([...RECORD, ...services, '--', 'true'], { cwd, env: ENV });
  const nodes = (table: string, where: string) =>
    JSON.parse(
      spawnCommand(
        ['sql', 'run', '--json', '--sql', `select distinct node from ${table} where ${where} order by 1`],
        { cwd },
      ).stdout,
    ).rows.flat();
  expect(nodes('logs', "message like '%is low'")).toEqual(['stock-1', 'stock-2']);
  expect(nodes('spans', "service = 'stock'")).toEqual(['stock-1', 'stock-2']);
  expect(nodes('metrics', "name = 'requests'")).toEqual(['stock-1', 'stock-2']);
});
