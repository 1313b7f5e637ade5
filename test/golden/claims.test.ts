// Checks what answers claim beyond the pattern and the culprit against what the lab did.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../src/old-diagnosis/analyze-logs.ts';
import type { Analysis } from '../../src/old-diagnosis/answer/types.ts';
import { temporaryFolder } from '../input/files/temporary-folder.ts';
import { REQUEST } from '../synthetic/diagnose-logs.ts';

async function answerTo(system: string, scenario: string): Promise<Analysis> {
  const folder = temporaryFolder({});
  const archive = fileURLToPath(new URL('../../eval/recordings/fixtures/claims.tar.gz', import.meta.url));
  execFileSync('tar', ['-xzf', archive, '-C', folder]);
  const paths = [`${system}-${scenario}/logs`];
  return (await analyzeLogs({ ...REQUEST, paths }, { baseFolder: folder })).analysis;
}

describe('the answer to a recording', () => {
  it('says that a crashed master was the leader, and shows the line in which another takes over', async () => {
    const { root, findings, timeline = [] } = await answerTo('redis-sentinel', 'master-crash');
    expect(findings[0]?.summary).toContain('cache1 was the leader');
    const lines = timeline
      .filter(({ event }) => event === 'becomes leader')
      .map(({ file = '', line = 0 }) => readFileSync(join(root, file), 'utf8').split('\n')[line - 1]);
    expect(lines).toEqual([expect.stringContaining('MASTER MODE enabled')]);
  });

  it.each([
    ['postgres', 'primary-pause', 'db1'],
    ['rabbitmq', 'process-pause', 'mq2'],
  ])('gives the length of a pause of %s as an estimate', async (system, scenario, node) => {
    const { findings } = await answerTo(system, scenario);
    const roots = findings.filter(({ role }) => role === 'root-cause');
    expect(roots).toMatchObject([
      { pattern: 'process-pause', culprits: [node], title: expect.stringMatching(/about \d+ s/) },
    ]);
  });

  it('does not count replicas without a vote among the remaining members', async () => {
    const { findings } = await answerTo('redis-cluster', 'quorum-loss');
    expect(findings[0]?.title).toBe('quorum lost: shard-a1 and shard-b1 unavailable');
  });
});
