import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { startServer, textOf } from '../start-server.ts';

const PARTITION = fileURLToPath(new URL('../../../sessions/etcd-leader-cut-off/logs', import.meta.url));

describe('the memory tools', () => {
  it('store, find, show, change, count and delete', async () => {
    const { call } = await startServer(temporaryFolder());
    const created = await call('memory_create', {
      content: 'etcd lost its quorum when two voters were drained. password=hunter2secret',
      title: 'Quorum lost',
      tags: 'etcd,quorum',
      importance: '0.8',
      outcome: 'resolved',
      evidence: [{ file: 'etcd1.log', line: 7, text: 'lost leader' }],
      links: [{ rel: 'pattern', to: 'quorum-loss' }],
    });
    expect(created.isError, textOf(created)).not.toBe(true);
    const { id } = created.structuredContent ?? {};
    expect(created.structuredContent).toMatchObject({
      type: 'episodic',
      status: 'confirmed',
      title: 'Quorum lost',
    });

    const found = await call('memory_search', { query: 'drained voters', alternatives: ['quorum lost'] });
    expect(found.structuredContent).toMatchObject({
      total: 1,
      results: [
        { id, tags: ['etcd', 'quorum'], outcome: 'resolved', links: [{ rel: 'pattern', to: 'quorum-loss' }] },
      ],
    });
    expect(textOf(found)).toContain('title: Quorum lost');

    const fetched = await call('memory_get', { id });
    expect(fetched.structuredContent).toMatchObject({
      memories: [
        { id, content: expect.stringContaining('[REDACTED]'), evidence: [{ file: 'etcd1.log', line: 7 }] },
      ],
    });
    const changed = await call('memory_update', { id, feedback: 'helped', note: 'same drain' });
    expect(changed.structuredContent).toMatchObject({ id, helped: 1 });
    const history = await call('memory_get', { id, history: true });
    expect(JSON.stringify(history.structuredContent)).toContain('same drain');
    const stats = await call('memory_stats', {});
    expect(stats.structuredContent).toMatchObject({
      total: 1,
      by_type: { episodic: 1 },
      by_outcome: { resolved: 1 },
    });
    const deleted = await call('memory_delete', { id });
    expect(deleted.structuredContent).toMatchObject({ deleted: id });
    expect((await call('memory_get', { id })).isError).toBe(true);
    for (const result of [created, found, fetched, changed, history, stats]) {
      expect(JSON.stringify(result)).not.toMatch(/hunter2secret|null|\[\]|""/);
    }
  });

  it.each<[string, string, Record<string, unknown>, RegExp]>([
    ['an unknown type', 'memory_create', { content: 'x', type: 'dream' }, /"type"/],
    ['importance above 1', 'memory_create', { content: 'x', importance: 1.5 }, /"importance"/],
    ['importance below 0', 'memory_search', { min_importance: -1 }, /"min_importance"/],
    ['no content', 'memory_create', {}, /content/],
    ['an unknown parameter', 'memory_search', { text: 'x' }, /unknown parameter "text"/],
    ['an unknown id', 'memory_get', { id: 'mem-000000000000' }, /no memory/],
    ['a malformed id', 'memory_delete', { id: '7' }, /ids look like/],
    ['neither id nor module', 'memory_get', {}, /give one of/],
    ['both', 'memory_get', { id: 'mem-000000000000', module: 'a.ts' }, /give one of/],
    ['an unknown module', 'memory_get', { module: 'src/nothing.ts' }, /No memory is linked/],
    ['a malformed time', 'memory_search', { since: 'noon' }, /"since" is not a valid time/],
    [
      'two expiry times',
      'memory_create',
      { content: 'x', ttl_hours: 1, expires_at: '2030-01-01' },
      /one of the two/,
    ],
    ['two megabytes', 'memory_create', { content: 'x '.repeat(1_000_000) }, /at most 100000/],
  ])('reject %s with a message', async (_name, tool, args, message) => {
    const { call } = await startServer(temporaryFolder());
    const result = await call(tool, args);
    expect(result.isError).toBe(true);
    expect(textOf(result)).toMatch(message);
    expect(Buffer.byteLength(JSON.stringify(result))).toBeLessThanOrEqual(2048);
  });

  it('respect the size limits, and page through the rest', async () => {
    const { call } = await startServer(temporaryFolder());
    const content = Array.from({ length: 9000 }, (_, i) => `word${i}`).join(' ');
    const ids: unknown[] = [];
    for (let i = 0; i < 12; i += 1) {
      const { structuredContent } = await call('memory_create', {
        content,
        title: `Long ${i}`,
        symptoms: ['s'.repeat(250)],
      });
      ids.push(structuredContent?.id);
    }
    const bytes = (value: unknown) => Buffer.byteLength(JSON.stringify(value));
    for (const [tool, args, maxBytes] of [
      ['memory_search', { query: 'word17', limit: 50 }, 16_000],
      ['memory_get', { id: ids[0] }, 16_000],
      ['memory_get', { ids }, 16_000],
      ['memory_get', { id: ids[0], max_bytes: 90_000 }, 40_000],
      ['memory_stats', {}, 16_000],
    ] as const)
      expect(bytes((await call(tool, args)).structuredContent)).toBeLessThanOrEqual(maxBytes);
    let text = '';
    for (let offset: unknown = 0; offset !== undefined;) {
      const { structuredContent } = await call('memory_get', { id: ids[0], offset });
      const { memories, omissions } = JSON.parse(JSON.stringify(structuredContent));
      text += memories[0].content;
      offset = omissions?.find(({ what }: { what: string }) => what.startsWith('characters'))?.see.arguments
        .offset;
    }
    expect(text).toBe(content);
  });
});

describe('analyze_logs', () => {
  it('creates no database', async () => {
    const db = join(temporaryFolder(), 'memory.db');
    const { call } = await startServer(PARTITION, { DSDEBUG_DB: db });
    expect((await call('analyze_logs', { paths: ['.'] })).isError).not.toBe(true);
    expect(existsSync(db)).toBe(false);
  });
});
