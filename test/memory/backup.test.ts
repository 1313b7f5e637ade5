import { describe, expect, it } from 'vitest';
import { exportMemories, importMemories } from '#memory/backup';
import { getMemories } from '#memory/get';
import { searchMemory } from '#memory/search';
import { createMemory, deleteMemory, updateMemory } from '#memory/write';
import { temporaryMemory } from './temporary-memory.ts';

async function exported(): Promise<string[]> {
  let text = '';
  await exportMemories((piece) => {
    text += piece;
  });
  return text.split('\n').filter((line) => line !== '');
}

async function* each(lines: readonly string[]): AsyncGenerator<string> {
  yield* lines;
}

async function fill(): Promise<void> {
  const old = await createMemory({ content: 'Blame the switch.', type: 'procedural' });
  await createMemory({
    content: { module: 'src/a.ts', knownIssues: { race: 'OPEN' } },
    importance: 0.9,
    tags: ['x'],
    symptoms: ['two claims'],
    evidence: [{ file: 'a.log', line: 3, text: 'claimed twice' }],
    ruled_out: ['clock'],
    links: [{ rel: 'see', to: old.memory.id }, { to: 'split-brain' }],
    outcome: 'resolved',
    supersedes: old.memory.id,
  });
  await updateMemory({ id: old.memory.id, feedback: 'misled' });
}

describe('export and import', () => {
  it('transfer every memory exactly once', async () => {
    temporaryMemory();
    await fill();
    const lines = await exported();
    expect(lines).toHaveLength(2);
    temporaryMemory();
    // The successor comes first here: order does not matter.
    expect(await importMemories(each(lines.toReversed()))).toMatchObject({
      added: 2,
      updated: 0,
      unchanged: 0,
      skipped: 0,
      warnings: [],
    });
    expect((await exported()).sort()).toEqual([...lines].sort());
    expect(await importMemories(each(lines))).toMatchObject({ added: 0, updated: 0, unchanged: 2 });
    expect((await searchMemory({ query: 'claimed twice', limit: 5 })).hits).toHaveLength(1);
  });

  it('take the later of two versions', async () => {
    temporaryMemory();
    const { memory } = await createMemory({ content: 'first' }, 1000);
    const [before = ''] = await exported();
    await updateMemory({ id: memory.id, content: 'second' }, 2000);
    const [after = ''] = await exported();
    expect(await importMemories(each([before]))).toMatchObject({ unchanged: 1 });
    temporaryMemory();
    await importMemories(each([before]));
    expect(await importMemories(each([after]))).toMatchObject({ updated: 1 });
    expect((await getMemories([memory.id])).memories[0]?.memory.content).toBe('second');
  });

  it('report a bad line by number and continue', async () => {
    temporaryMemory();
    await fill();
    const [good = '', other = ''] = await exported();
    const record = JSON.parse(other);
    temporaryMemory();
    const answer = await importMemories(
      each([
        'no json',
        '',
        good,
        '[]',
        JSON.stringify({ ...record, importance: 7 }),
        JSON.stringify({ ...record, id: '../x' }),
        JSON.stringify({ ...record, extra: 1 }),
        JSON.stringify({ ...record, content: '' }),
      ]),
    );
    expect(answer).toMatchObject({ added: 1, skipped: 6 });
    expect(answer.reasons.map((reason) => reason.split(':')[0])).toEqual([
      'line 1',
      'line 4',
      'line 5',
      'line 6',
      'line 7',
      'line 8',
    ]);
    expect(answer.reasons[2]).toContain('importance');
    // Its successor is missing, so it is no longer superseded.
    expect(answer.warnings).toEqual([expect.stringContaining('Dropped 1 link whose')]);
    expect((await searchMemory({ limit: 5 })).total).toBe(1);
  });

  it('mask secrets in imported lines', async () => {
    temporaryMemory();
    await createMemory({ content: 'harmless' });
    const [line = ''] = await exported();
    temporaryMemory();
    await importMemories(each([line.replace('"content":"harmless"', '"content":"password=hunter2secret"')]));
    expect((await exported()).join()).not.toContain('hunter2secret');
  });
});

describe('the history', () => {
  const recentHistory = async (id: string) => (await getMemories([id])).memories[0]?.history ?? [];
  const actionsOf = async (id: string) => (await recentHistory(id)).map(({ action }) => action).reverse();

  /** A memory that was updated once and got the same feedback twice in one millisecond. */
  async function withHistory(): Promise<{ id: string; line: string }> {
    temporaryMemory();
    const { id } = (await createMemory({ content: 'first' }, 1000)).memory;
    await updateMemory({ id, content: 'second', note: 'corrected' }, 2000);
    await updateMemory({ id, feedback: 'helped' }, 3000);
    await updateMemory({ id, feedback: 'helped' }, 3000);
    const [line = ''] = await exported();
    return { id, line };
  }

  it('is restored, and not repeated by a second import', async () => {
    const { id, line } = await withHistory();
    const before = await recentHistory(id);
    temporaryMemory();
    expect(await importMemories(each([line, line]))).toMatchObject({ added: 1, unchanged: 1 });
    expect(await recentHistory(id)).toEqual(before);
    expect(before).toHaveLength(4);
  });

  it('is exported in full, beyond what memory_get shows', async () => {
    const { id } = await withHistory();
    for (let i = 0; i < 30; i += 1) await updateMemory({ id, note: `note ${i}` }, 4000 + i);
    const [line = ''] = await exported();
    expect(JSON.parse(line).history).toHaveLength(34);
  });

  it('is added to a memory that came from a format 1 export', async () => {
    const { id, line } = await withHistory();
    temporaryMemory();
    await importMemories(each([JSON.stringify({ ...JSON.parse(line), history: undefined })]), 5000);
    expect(await actionsOf(id)).toEqual(['imported']);
    expect(await importMemories(each([line]))).toMatchObject({ updated: 1 });
    expect(await actionsOf(id)).toEqual(['created', 'updated', 'helped', 'helped', 'imported']);
  });

  it('shows that a deleted memory was imported again', async () => {
    const { id, line } = await withHistory();
    await deleteMemory(id, 4000);
    await importMemories(each([line]), 5000);
    expect(await actionsOf(id)).toEqual(['created', 'updated', 'helped', 'helped', 'deleted', 'imported']);
  });

  it('is masked on import, and still matches afterwards', async () => {
    const { id, line } = await withHistory();
    const leaking = line.replace('corrected', 'password=hunter2secret');
    temporaryMemory();
    expect(await importMemories(each([leaking, leaking]))).toMatchObject({ added: 1, unchanged: 1 });
    expect(JSON.stringify(await recentHistory(id))).toContain('password=[REDACTED]');
  });

  it.each([
    { at: 'noon', action: 'created' },
    { at: '2026-01-01T00:00:00Z', action: 'two\nlines' },
    { at: '2026-01-01T00:00:00Z', action: 'updated', details: { was: { ended_ms: 1e30 } } },
  ])('is refused with the entry %j', async (entry) => {
    const { line } = await withHistory();
    const { reasons } = await importMemories(
      each([JSON.stringify({ ...JSON.parse(line), history: [entry] })]),
    );
    expect(reasons).toEqual([expect.stringContaining('history.0')]);
  });
});

describe('a memory that updates have grown', () => {
  it('is imported with more evidence than one call may give', async () => {
    temporaryMemory();
    const { id } = (await createMemory({ content: 'x' })).memory;
    for (let line = 1; line <= 60; line += 1) await updateMemory({ id, evidence: [{ file: 'a.log', line }] });
    const lines = await exported();
    temporaryMemory();
    expect(await importMemories(each(lines))).toMatchObject({ added: 1, reasons: [] });
    expect(await exported()).toEqual(lines);
  });
});
