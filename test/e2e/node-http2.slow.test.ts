import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Report } from '#experiments/preloads/protocol';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { reportsOf, runProgram } from './node-preload/gate.ts';
import { startRecording } from './recording.ts';

const PROGRAMS = join(import.meta.dirname, 'node-http2');
const FILES = Object.fromEntries(readdirSync(PROGRAMS).map((name) => [name, read(PROGRAMS, name)]));
const WAYS = ['plain', 'secure', 'unix', 'connected', 'upgraded'];
const REQUESTS: Record<string, string> = {
  ...Object.fromEntries(WAYS.map((way) => [way, `GET /${way} HTTP/2`])),
  grpc: 'gRPC /test.Talk/Say',
  undici: 'POST /undici HTTP/2',
};
const GRPC_UNAVAILABLE = 14;

function read(folder: string, name: string): string {
  return readFileSync(join(folder, name), 'utf8');
}

function lineOf(name: string, text: string): string {
  return `${name}:${(FILES[name] ?? '').split('\n').findIndex((line) => line.includes(text)) + 1}`;
}

const each = (names: string[], value: (name: string) => unknown) =>
  Object.fromEntries(names.map((name) => [name, value(name)]));

/** The programs load their libraries as this file would. */
async function record(program: string, faults: readonly object[] = []) {
  const options = faults.flatMap((fault) => ['--fault', JSON.stringify(fault)]);
  const command = [process.execPath, program, import.meta.filename];
  const { cwd, ended } = startRecording(['--instrument', ...options, '--', ...command], FILES);
  const { status, stderr } = await ended;
  expect(status, stderr).toBe(0);
  const lines = Array.from(read(cwd, 'run/wire.log').matchAll(/ #\d+: (.*)/g), ([, words = '']) => words);
  const starting = (words: string): string[] => lines.filter((line) => line.startsWith(words));
  return { starting, results: JSON.parse(read(cwd, 'results.json')) };
}

describe.skipIf(process.platform === 'win32')('record --instrument on HTTP/2 clients in Node.js', () => {
  it('records each request once, with its line and its response', async () => {
    const { starting, results } = await record('requests.mjs');
    expect(results).toEqual(each(Object.keys(REQUESTS), () => ['fine', true]));
    for (const words of Object.values(REQUESTS)) expect.soft(starting(words), words).toHaveLength(1);
    for (const way of WAYS)
      expect.soft(starting(`GET /${way} `)[0]).toContain(`(at ${lineOf('requests.mjs', 'session.request')})`);
    expect(starting('HTTP/2 200 fine')).toHaveLength(WAYS.length + 1);
    expect(starting('gRPC OK')).toHaveLength(1);
  });

  it("finds the project's line behind gRPC when it is told to trace", async () => {
    const cwd = temporaryFolder(FILES);
    const argv = [process.execPath, 'requests.mjs', import.meta.filename];
    const { reports } = await reportsOf(argv, cwd, ({ type }) => (type === 'hello' ? 't' : 'g'));
    const call = reports.find((report) => report.type === 'send' && atob(report.base64).includes('\x04grpc'));
    expect(call).toMatchObject({ site: join(cwd, lineOf('requests.mjs', 'return call(')) });
  });

  it.each([false, true])('cuts the connection (reply: %s)', async (reply) => {
    const faults = Object.values(REQUESTS).map((on) => ({ action: 'cut', on, reply }));
    const { results } = await record('requests.mjs', faults);
    expect(results).toEqual(
      each(Object.keys(REQUESTS), (name) => [name === 'grpc' ? GRPC_UNAVAILABLE : 'ECONNRESET', reply]),
    );
  });

  it('holds one of two requests that leave together, and tells their lines apart', async () => {
    const faults = WAYS.map((way) => ({
      action: 'hold',
      on: `GET /second-${way}`,
      until: `exists release-${way}`,
      ms: 3_600_000,
    }));
    const { starting, results } = await record('overtake.mjs', faults);
    expect(results).toEqual(each(WAYS, () => ['fine', false, 'fine']));
    for (const name of ['first', 'second']) {
      const site = expect.stringContaining(`(at ${lineOf('overtake.mjs', `const ${name}`)})`);
      expect(starting(`GET /${name}-`)).toEqual(WAYS.map(() => site));
    }
  });

  it('delivers responses that were held', async () => {
    const faults = Object.values(REQUESTS).map((on) => ({ action: 'hold', on, reply: true, ms: 1 }));
    const { starting, results } = await record('requests.mjs', faults);
    expect(results).toEqual(each(Object.keys(REQUESTS), () => ['fine', true]));
    expect(starting('').filter((line) => line.includes('(held '))).toHaveLength(faults.length);
  });

  it('changes nothing that a program sees of a session', async () => {
    const cwd = temporaryFolder(FILES);
    const ended = await runProgram([process.execPath, 'probe.mjs'], cwd, process.env);
    expect(ended).toEqual({ status: 0, stdout: '', stderr: '' });
    const { starting, results } = await record('probe.mjs');
    expect(results).toEqual(JSON.parse(read(cwd, 'results.json')));
    expect(results['secure properties'][0]).toMatchObject({ alpnProtocol: 'h2', isPeer: true });
    expect(results['plain unref']).toEqual([0, 1, 0]);
    expect(starting('GET /fail')).toHaveLength(WAYS.length);
  });

  it('leaves the gRPC exporters of OpenTelemetry to the receiver', async () => {
    const program = join(import.meta.dirname, '../experiments/recording/sdk-program.mjs');
    const { cwd, ended } = startRecording(['--instrument', '--', process.execPath, program, 'grpc']);
    expect(await ended).toEqual({ status: 0, stderr: expect.stringContaining('10 spans, 10 log records') });
    expect(readdirSync(join(cwd, 'run'))).not.toContain('wire.log');
  });

  it('reports no bytes of a link that the core ignores', async () => {
    const cwd = temporaryFolder(FILES);
    const answer = ({ type }: Report) => (type === 'connect' ? 'i' : 'g');
    const { reports } = await reportsOf(
      [process.execPath, 'requests.mjs', import.meta.filename],
      cwd,
      answer,
    );
    expect(JSON.parse(read(cwd, 'results.json'))).toEqual(each(Object.keys(REQUESTS), () => ['fine', true]));
    expect(reports.filter(({ type }) => type === 'send' || type === 'receive')).toEqual([]);
  });
});
