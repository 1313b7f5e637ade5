import { cpSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  analyzeLogs,
  checkHistory,
  matchFailurePattern,
  openMemory,
  queryLogs,
  reconstructTrace,
  UserError,
} from '#index';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { temporaryMemory } from '../../memory/temporary-memory.ts';
import { bigLog } from '../big-log.ts';
import { expectValidAnswer } from '../tools/valid-answer.ts';

const baseFolder = fileURLToPath(new URL('../../../sessions/etcd-leader-cut-off', import.meta.url));
const paths = ['logs'];

describe('the library', () => {
  it('uses an analysis in later calls', async () => {
    const analysis = await analyzeLogs({ paths }, { baseFolder });
    expectValidAnswer('analyze_logs', analysis);
    expect(analysis.findings?.[0]?.pattern).toBe('network-partition');
    const { analysis_id } = analysis;
    expect((await queryLogs({ analysis_id, limit: 2 })).records).toHaveLength(2);
    expect((await matchFailurePattern({ analysis_id })).matches?.[0]?.pattern).toBe('network-partition');
  });

  it('gives the page without the fields', async () => {
    const answer = await analyzeLogs({ paths, format: 'text' }, { baseFolder });
    expectValidAnswer('analyze_logs', answer);
    expect(Object.keys(answer)).toEqual(['verdict', 'analysis_id', 'root', 'page']);
    expect(answer.page).toContain('\nSuspects\netcd3');
  });

  it('masks secrets and omits empty values', async () => {
    const answer = await queryLogs({
      paths: [logWith('2026-11-03T13:00:00Z INFO login password=hunter2secret\n')],
      levels: ['info'],
    });
    expect(answer.records?.[0]?.text).toContain('password=[REDACTED]');
    expect(await queryLogs({ paths, text: 'no such text' }, { baseFolder })).not.toHaveProperty('records');
  });

  it('reconstructs a trace whose span has no name', async () => {
    const span = { traceId: 'a'.repeat(32), id: 'b'.repeat(16), timestamp: 1.79e15, duration: 2000 };
    const answer = await reconstructTrace({
      paths: [logWith(JSON.stringify([span]))],
      trace_id: span.traceId,
    });
    expectValidAnswer('reconstruct_trace', answer);
    expect(answer.trace?.duration_ms).toBe(2);
  });

  it.each([
    [1, 'valid'],
    [2, 'invalid'],
  ])('checks a read of 1 against the initial value %d', async (initial_value, verdict) => {
    const history = ['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'read', value: 1 }));
    const answer = await checkHistory({ history, model: 'register', initial_value });
    expectValidAnswer('check_history', answer);
    expect(answer.verdict).toBe(verdict);
  });

  it.each<[string, () => Promise<unknown>, RegExp]>([
    ['a missing file', () => analyzeLogs({ paths: ['nothing.log'] }, { baseFolder }), /No such file/],
    // @ts-expect-error: the compiler rejects it too
    ['an unknown argument', () => analyzeLogs({ path: 'logs' }), /did you mean "paths"/],
    // @ts-expect-error: the compiler rejects it too
    ['an unknown option', () => analyzeLogs({ paths }, { cwd: '/' }), /"cwd".*Valid options: baseFolder/],
    ['a negative budget', () => analyzeLogs({ paths }, { timeBudgetMs: -1 }), /timeBudgetMs/],
    ['an unknown analysis', () => queryLogs({ analysis_id: 'an-0000' }), /analysis_id/],
    ['standard input as logs', () => analyzeLogs({ paths: ['-'] }), /only on the command line/],
    [
      'standard input as traces',
      () => reconstructTrace({ paths: ['/dev/stdin'] }),
      /only on the command line/,
    ],
    ['standard input as a history', () => checkHistory({ path: '-' }), /only on the command line/],
    ['an empty memory path', () => openMemory({ path: '' }), /path/],
  ])('rejects %s with a UserError', async (_what, call, message) => {
    const error = await call().catch((reason: unknown) => reason);
    expect(error).toBeInstanceOf(UserError);
    expect(String(error)).toMatch(message);
  });

  it('rejects with the reason of a signal that is aborted during the call', async () => {
    const controller = new AbortController();
    const reason = new Error('enough');
    const onProgress = () => controller.abort(reason);
    const call = analyzeLogs({ paths: [bigLog(1)] }, { signal: controller.signal, onProgress });
    await expect(call).rejects.toBe(reason);
  });

  it('stops reading when the time budget is spent, and is not sure of a cause until all is read', async () => {
    const copy = temporaryFolder();
    cpSync(join(baseFolder, 'logs'), copy, { recursive: true });
    // It is read last, so that the fault is in the part that was read.
    writeFileSync(join(copy, 'web.log'), '2026-11-03T13:00:00Z INFO started\n');
    let nowMs = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
    onTestFinished(() => clock.mockRestore());
    const onProgress = (done: number, total: number) => {
      if (total - done < 100) nowMs = 1001;
    };
    const part = await analyzeLogs({ paths: [copy] }, { timeBudgetMs: 1000, onProgress });
    expect(part.verdict).toMatch(/^Partial result: the time budget ran out, so .*web\.log/);
    expect(part.verdict).not.toMatch(/root cause/i);
    expect(part.findings?.[0]).toMatchObject({ pattern: 'network-partition', confidence: 0.6 });
    const whole = await analyzeLogs({ paths: [copy] });
    expect(whole.findings?.[0]).toMatchObject({ pattern: 'network-partition', confidence: 0.9 });
  });
});

describe('openMemory', () => {
  it('creates, finds, reads, updates and deletes a memory', async () => {
    const memory = await memoryAt(join(temporaryFolder(), 'new', 'memory.db'));
    expect((await memory.stats()).total).toBe(0);
    expect(existsSync(memory.path)).toBe(false);
    const { id } = await memory.create({ content: { issue: 'disk full on etcd2' } });
    expect((await memory.search({ query: 'disk full' })).results?.[0]?.id).toBe(id);
    expect((await memory.update({ id, outcome: 'resolved' })).changed).toContain('outcome');
    expect((await memory.get({ id })).memories?.[0]?.content).toEqual({ issue: 'disk full on etcd2' });
    expect((await memory.delete({ id })).deleted).toBe(id);
    await expect(memory.get({ id })).rejects.toThrow(UserError);
  });

  it('keeps concurrent calls on different files apart', async () => {
    const { folder, path } = temporaryMemory();
    const memories = [await memoryAt(join(folder, 'a.db')), await memoryAt(undefined)];
    expect(memories[1]?.path).toBe(path);
    await Promise.all([1, 2, 3].flatMap(() => memories.map((one) => one.create({ content: one.path }))));
    for (const memory of memories) {
      const { results } = await memory.search();
      expect(results?.map(({ snippet }) => snippet)).toEqual([memory.path, memory.path, memory.path]);
    }
  });

  it('finishes calls in progress when closed, and leaves another handle on the file usable', async () => {
    const path = join(temporaryFolder(), 'memory.db');
    const [first, second] = [await memoryAt(path), await memoryAt(path)];
    await Promise.all([first.create({ content: 'one' }), first.close(), second.create({ content: 'two' })]);
    await expect(first.stats()).rejects.toThrow(/is closed/);
    expect((await second.stats()).total).toBe(2);
    await second.close();
    // SQLite removes the write-ahead log when its last connection closes.
    expect(existsSync(`${path}-wal`)).toBe(false);
  });
});

function logWith(text: string): string {
  const path = join(temporaryFolder(), 'app.log');
  writeFileSync(path, text);
  return path;
}

async function memoryAt(path: string | undefined): ReturnType<typeof openMemory> {
  const memory = await openMemory({ path });
  onTestFinished(() => memory.close());
  return memory;
}
