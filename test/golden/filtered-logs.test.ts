import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../src/old-diagnosis/analyze-logs.ts';
import { analyzeFiles } from '../old-diagnosis/analyze-files.ts';

const PROBLEM_LEVEL = /"level":"(?:warn|error|fatal)"/;

describe('logs that were filtered to warnings and errors', () => {
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'filtered-'));
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  /** The analysis of a recording's lines that match. */
  async function analyse(recording: string, kept: RegExp, banner = '') {
    const logs = fileURLToPath(new URL(`${recording}/logs`, import.meta.url));
    const out = mkdtempSync(join(folder, 'case-'));
    mkdirSync(out, { recursive: true });
    for (const file of readdirSync(logs)) {
      const lines = readFileSync(join(logs, file), 'utf8').split('\n');
      writeFileSync(join(out, file), `${banner}${lines.filter((line) => kept.test(line)).join('\n')}\n`);
    }
    const request = { paths: [out], max_findings: 10 };
    return (await analyzeLogs(request, { baseFolder: tmpdir() })).analysis;
  }
  const isAlarm = ({ severity }: { severity: string }): boolean =>
    severity === 'critical' || severity === 'high';

  it('raise no alarm over a planned restart, and say what is missing', async () => {
    const { findings, warnings } = await analyse('etcd-healthy-rolling-restart', PROBLEM_LEVEL);
    expect(findings.filter(isAlarm)).toEqual([]);
    expect(warnings?.join()).toContain('only warnings and errors');
  });

  it('are recognized behind a banner that has no level', async () => {
    const { warnings } = await analyse(
      'etcd-healthy-rolling-restart',
      PROBLEM_LEVEL,
      'Welcome to the store\n',
    );
    expect(warnings?.join()).toContain('only warnings and errors');
  });

  it('are recognized if they were filtered by keywords', async () => {
    const { findings, warnings } = await analyse('etcd-healthy-rolling-restart', /error|warn|fail/i);
    expect(findings.filter(isAlarm)).toEqual([]);
    expect(warnings?.join()).toContain('only warnings and errors');
  });

  it.each([
    ['each record counts its failures', (i: number) => `shop: INFO ok=${i} failed=0`],
    [
      'a failure is in the name of the program',
      (i: number) => `failover[7]: ${['looked', 'all is well', 'the next look is due soon'][i % 3]}`,
    ],
  ])('are not assumed if %s', async (_, text) => {
    const lines = Array.from({ length: 30 }, (_, i) => `Nov 20 10:00:${10 + i} mill ${text(i)}\n`);
    const { warnings } = await analyzeFiles({ 'mill.log': lines.join('') });
    expect(warnings?.join() ?? '').not.toContain('only warnings and errors');
  });

  it('still name what failed, without an alarm', async () => {
    const { findings } = await analyse('etcd-cut-pair', PROBLEM_LEVEL);
    expect(findings[0]?.pattern).toMatch(/partition/);
    expect(findings[0]?.severity).toBe('medium');
  });

  it('are not assumed if other records are among them', async () => {
    const { findings, warnings } = await analyse('etcd-cut-pair', /./);
    expect(findings.filter(isAlarm)).not.toEqual([]);
    expect(warnings?.join() ?? '').not.toContain('only warnings and errors');
  });
});
