import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { warmUp } from '#app/service/warm-up';
import { analyzeLogs } from '#index';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { within } from './process-settings.ts';

describe('a warm-up', () => {
  it('writes nothing and changes no later analysis', async () => {
    const baseFolder = fileURLToPath(new URL('../../sessions/etcd-disk-full', import.meta.url));
    const analyze = async (): Promise<object> => {
      const analysis = await analyzeLogs({ paths: ['logs'] }, { baseFolder });
      return JSON.parse(JSON.stringify(analysis).replaceAll(analysis.analysis_id, 'id'));
    };
    const before = await analyze();
    const home = temporaryFolder();
    const env = { DSDEBUG_CACHE: join(home, 'cache'), DSDEBUG_DB: join(home, 'memory.db') };
    await within({ cwd: home, env }, () => warmUp(new AbortController().signal));
    expect(readdirSync(home)).toEqual([]);
    expect(await analyze()).toEqual(before);
  });

  it('ends in the middle of an analysis when it is canceled', async () => {
    const { signal } = new AbortController();
    let checks = 0;
    signal.throwIfAborted = () => {
      if (++checks >= 20) throw new Error('canceled');
    };
    await expect(warmUp(signal)).rejects.toThrow('canceled');
  });
});
