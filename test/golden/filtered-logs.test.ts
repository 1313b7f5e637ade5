import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { diagnoseFiles } from '../analysis/diagnosis/diagnose-files.ts';

const PROBLEM_LEVEL = /"level":"(?:warn|error|fatal)"/;

/** The analysis of a recording's warnings and errors. */
function analyzeProblems(recording: string) {
  const logs = fileURLToPath(new URL(`${recording}/logs`, import.meta.url));
  const files = readdirSync(logs).map((file) => {
    const lines = readFileSync(join(logs, file), 'utf8').split('\n');
    return [file, `${lines.filter((line) => PROBLEM_LEVEL.test(line)).join('\n')}\n`];
  });
  return diagnoseFiles(Object.fromEntries(files));
}

describe('logs that were filtered to warnings and errors', () => {
  it('name no root cause for a planned restart', async () => {
    expect((await analyzeProblems('etcd-healthy-rolling-restart')).verdict).not.toMatch(/root cause/i);
  });

  it('still name what failed', async () => {
    expect((await analyzeProblems('etcd-cut-pair')).findings?.[0]?.pattern).toMatch(/partition/);
  });
});
