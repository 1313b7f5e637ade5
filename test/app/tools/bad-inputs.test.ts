import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openServer, type RunningServer, textOf } from '../start-server.ts';

const base = realpathSync(mkdtempSync(join(tmpdir(), 'dsdebug-')));
/** The tests share one server, since a rejected call does not change its state. */
let server: RunningServer;

beforeAll(async () => {
  const folder = join(base, 'allowed');
  mkdirSync(join(folder, 'empty'), { recursive: true });
  mkdirSync(join(base, 'outside'));
  writeFileSync(join(base, 'outside', 'secret.log'), '2026-11-02T10:00:00Z INFO secret\n');
  writeFileSync(join(folder, 'app.log'), '2026-11-02T10:00:00Z INFO started\n');
  writeFileSync(join(folder, 'empty.log'), '');
  symlinkSync(join(base, 'outside', 'secret.log'), join(folder, 'link.log'));
  symlinkSync(join(base, 'outside'), join(folder, 'linked'));
  server = await openServer(folder);
});

afterAll(async () => {
  await server.close();
  rmSync(base, { recursive: true, force: true });
});

describe('an invalid call', () => {
  it.each<[string, string, Record<string, unknown>, RegExp]>([
    ['an unknown tool', 'analyse_logs', {}, /analyze_logs/],
    [
      'an unknown parameter',
      'analyze_logs',
      { paths: ['.'], path: 'x' },
      /unknown parameter "path" \(did you mean "paths"\?\)/,
    ],
    ['no paths', 'analyze_logs', {}, /"paths" is missing/],
    ['neither paths nor analysis', 'query_logs', {}, /"analysis_id".*"paths"/],
    ['both paths and analysis', 'query_logs', { paths: ['.'], analysis_id: 'x' }, /one of the two/],
    ['a missing file', 'analyze_logs', { paths: ['nothing.log'] }, /nothing\.log/],
    ['a glob that matches nothing', 'query_logs', { paths: ['*.nothing'] }, /\*\.nothing/],
    ['an empty folder', 'analyze_logs', { paths: ['empty'] }, /empty/],
    ['an empty file', 'analyze_logs', { paths: ['empty.log'] }, /record|empty/],
    ['a path outside the allowed folders', 'query_logs', { paths: ['/etc/passwd'] }, /allowed/],
    ['a path that escapes through ..', 'query_logs', { paths: ['../../../../etc/passwd'] }, /allowed/],
    ['a symbolic link that leads out', 'query_logs', { paths: ['link.log'] }, /allowed/],
    ['a linked folder that leads out', 'analyze_logs', { paths: ['linked/secret.log'] }, /allowed/],
    [
      'bad runs outside the allowed folders',
      'find_differences',
      { paths: ['../outside'], baseline_paths: ['app.log'] },
      /"paths".*allowed/,
    ],
    [
      'good runs behind a link that leads out',
      'find_differences',
      { paths: ['app.log'], baseline_paths: ['link.log'] },
      /"baseline_paths".*allowed/,
    ],
    ['a malformed time', 'query_logs', { paths: ['app.log'], since: 'noon' }, /"since" is not a valid time/],
    [
      'a reversed time range',
      'analyze_logs',
      { paths: ['app.log'], since: '2026-11-03', until: '2026-11-02' },
      /swap/,
    ],
    ['a bad regular expression', 'query_logs', { paths: ['app.log'], text: '/(/' }, /RE2/],
    ['an unknown level', 'query_logs', { paths: ['app.log'], levels: ['loud'] }, /unknown value "loud"/],
    ['an unknown zone', 'analyze_logs', { paths: ['app.log'], timezone: 'Mars/Base' }, /IANA/],
    [
      'an unknown area',
      'analyze_logs',
      { paths: ['app.log'], check: ['network'] },
      /did you mean network-partition\?/,
    ],
    ['a number out of range', 'query_logs', { paths: ['app.log'], limit: 0 }, /"limit"/],
    [
      'filters together with around',
      'query_logs',
      { paths: ['app.log'], around: { file: 'app.log', line: 1 }, text: 'x' },
      /leave out "text"/,
    ],
    [
      'a line of an unknown file',
      'query_logs',
      { paths: ['app.log'], around: { file: 'b.log', line: 1 } },
      /app\.log/,
    ],
    ['a missing baseline', 'analyze_logs', { paths: ['app.log'], baseline_paths: ['gone'] }, /gone/],
  ])('gets an error that names the problem: %s', async (_name, tool, args, message) => {
    const result = await server.call(tool, args);
    expect(result.isError).toBe(true);
    expect(textOf(result)).toMatch(message);
    expect(Buffer.byteLength(JSON.stringify(result))).toBeLessThanOrEqual(2048);
  });

  it('gets a hint when nothing matches', async () => {
    const result = await server.call('query_logs', { paths: ['app.log'], text: 'no such words' });
    expect(result.structuredContent).toMatchObject({ total: 0, hint: expect.stringContaining('"text"') });
  });
});
