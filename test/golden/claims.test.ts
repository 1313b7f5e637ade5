// Checks what answers say of recordings against what was done to the cluster.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '#index';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

function answerTo(recording: string) {
  const folder = temporaryFolder({});
  const archive = fileURLToPath(new URL('../../eval/recordings/fixtures/claims.tar.gz', import.meta.url));
  execFileSync('tar', ['-xzf', archive, '-C', folder]);
  return analyzeLogs({ paths: [`${recording}/logs`], max_bytes: 40_000 }, { baseFolder: folder });
}

describe('the answer to a recording', () => {
  it('names a crashed master, and shows the line in which another takes over', async () => {
    const { root, findings = [], timeline = [] } = await answerTo('redis-sentinel-master-crash');
    expect(findings[0]).toMatchObject({ pattern: 'node-crash', culprits: ['cache1'] });
    const lines = timeline.map(
      ({ file, line }) => readFileSync(join(root, file), 'utf8').split('\n')[line - 1],
    );
    expect(lines).toContainEqual(expect.stringMatching(/MASTER MODE enabled|\+switch-master/));
  });

  it('names a paused node', async () => {
    const { findings = [] } = await answerTo('rabbitmq-process-pause');
    expect(findings[0]).toMatchObject({ pattern: 'process-pause', culprits: ['mq2'] });
  });
});
