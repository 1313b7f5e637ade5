// What answers to real recordings claim beside pattern and culprit, held against what the lab did.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../src/analysis/analyze-logs.ts';
import type { Analysis } from '../../src/analysis/types.ts';
import { temporaryFolder } from '../logs/files/temporary-folder.ts';
import { REQUEST } from '../synthetic/diagnose-logs.ts';

async function answerTo(system: string, scenario: string): Promise<Analysis> {
  const folder = temporaryFolder({});
  const archive = fileURLToPath(new URL('../recordings/fixtures/claims.tar.gz', import.meta.url));
  execFileSync('tar', ['-xzf', archive, '-C', folder]);
  const paths = [`${system}-${scenario}/logs`];
  return (await analyzeLogs({ ...REQUEST, paths }, { baseFolder: folder })).analysis;
}

describe('the answer to a recording', { timeout: 60_000 }, () => {
  it('says that a dead master had the lead, and shows the line in which another takes it', async () => {
    const { root, findings, timeline = [] } = await answerTo('redis-sentinel', 'master-crash');
    expect(findings[0]?.summary).toContain('cache1 was the leader');
    const lines = timeline
      .filter(({ event }) => event === 'becomes leader')
      .map(({ file = '', line = 0 }) => readFileSync(join(root, file), 'utf8').split('\n')[line - 1]);
    expect(lines).toEqual([expect.stringContaining('MASTER MODE enabled')]);
  });

  it('tells a pause of 20 s, of which the first 7 went unnoticed, as at least the rest', async () => {
    const { findings } = await answerTo('postgres', 'primary-pause');
    expect(findings[0]?.title).toBe('db1 was paused or unreachable for at least 13 s');
  });

  it('says that the length of a pause of 28 s is estimated, where its node writes seldom', async () => {
    const { findings } = await answerTo('rabbitmq', 'process-pause');
    const roots = findings.filter(({ role }) => role === 'root-cause');
    expect(roots.map(({ title }) => title)).toEqual(['mq2 was paused for about 23 s']);
    expect(roots[0]?.summary).toContain('the start at 22:55:28 is an estimate');
  });

  it('does not count replicas without a vote among those who are left', async () => {
    const { findings } = await answerTo('redis-cluster', 'quorum-loss');
    expect(findings[0]?.title).toBe('quorum lost: shard-a1 and shard-b1 unavailable');
  });
});
