import { describe, expect, it, vi } from 'vitest';
import { compareState } from '#index';
import { compare, compareFiles, writeFiles } from './compare-files.ts';

const entries = (count, value) =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [`k${i}`, value]));
const bytes = (answer) => Buffer.byteLength(JSON.stringify(answer));

describe('secrets', () => {
  it.each([
    (secret) => ({ db: { password: secret } }),
    (secret) => ({ api_keys: { billing: [secret] } }),
    (secret) => ({ url: `postgres://app:${secret}@db/app` }),
    (secret) => ({ env: [{ name: 'DB_PASSWORD', value: secret }] }),
    (secret) => ({ user: { version: 1, password: secret, note: null, n: secret.length } }),
    (secret) => ({ [`user${secret.length}`]: { secrets: { a: secret }, pad: 'x'.repeat(400) } }),
    (secret) => ({ text: `${'x '.repeat(400)}password=${secret} ${'y'.repeat(400)}` }),
    (secret) => ({ command: ['redis-cli', '-a', secret] }),
    (secret) => ({ command: ['server', ...'abcdefghij', '--password', secret] }),
  ])('reports the difference but masks the secret (%#)', async (snapshot) => {
    const answer = await compare([snapshot('hunter2A'), snapshot('hunter2Bb')]);
    expect(answer.verdict).toBe('diverged');
    expect(JSON.stringify(answer)).toContain('[REDACTED]');
    expect(JSON.stringify(answer)).not.toContain('hunter2');
  });

  it('shows a fencing token', async () => {
    const answer = await compare([{ lock: { token: 33 } }, { lock: { token: 34 } }]);
    expect(answer.differences[0].values).toMatchObject([{ value: 33 }, { value: 34 }]);
  });
});

describe('size', () => {
  it('shows long strings from where they differ', async () => {
    const text = (middle) => `${'ab '.repeat(5000)}${middle}${' cd'.repeat(5000)}`;
    const [a, b] = (await compare([{ k: text('ONE') }, { k: text('TWO') }])).differences[0].values;
    expect(a).toMatchObject({ value: expect.stringMatching(/^….*ONE.*…$/), shortened: '30003 characters' });
    expect(b.value).toContain('TWO');
    expect(b.value.length).toBeLessThanOrEqual(300);
  });

  it('shortens a large object', async () => {
    const [, shown] = (await compare([{}, { k: entries(5000, 1) }])).differences[0].values;
    expect(shown).toMatchObject({ value: expect.stringMatching(/^\{"k0":1,.*…$/), shortened: '5000 fields' });
  });

  it('reaches every difference once through the suggested calls', async () => {
    const baseFolder = writeFiles({ 'a.json': entries(70, 1), 'b.json': entries(70, 2) });
    const seen = [];
    for (let args = { paths: ['.'], limit: 50, max_bytes: 2000 }; args !== undefined;) {
      const answer = await compareState(args, { baseFolder });
      expect(bytes(answer)).toBeLessThanOrEqual(2000);
      seen.push(...answer.differences.map(({ path }) => path));
      expect(seen.length + (answer.omissions?.[0].count ?? 0)).toBe(70);
      args = answer.omissions?.[0].see.arguments;
    }
    expect(seen).toEqual(Object.keys(entries(70, 1)));
  });

  it.each([2000, 16_000])('fits 150 nodes with long values into %i bytes', async (maxBytes) => {
    const files = Array.from({ length: 150 }, (_, i) => [
      `replica-${i}/state.json`,
      { k: `${i} `.repeat(200) },
    ]);
    const answer = await compareFiles(Object.fromEntries(files), { max_bytes: maxBytes });
    expect(bytes(answer)).toBeLessThanOrEqual(maxBytes);
    expect(answer.differences).toHaveLength(1);
    expect(answer.omissions.map(({ what }) => what)).toContain('nodes in the difference shown');
  });
});

describe('limits', () => {
  const files = { 'a.json': { x: 1 }, 'b.json': { x: 1 }, 'c.json': { x: 2 } };

  it('never calls a partial comparison equal, and names the call that goes on', async () => {
    let nowMs = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
    const onProgress = () => {
      nowMs += 500;
    };
    const answer = await compareFiles(files, {}, { timeBudgetMs: 1000, onProgress }).finally(() =>
      clock.mockRestore(),
    );
    expect(answer).toMatchObject({ verdict: 'unknown', partial: true, nodes: ['a', 'b'] });
    expect(answer.summary).toMatch(/^Partial result, the time budget was reached after 2 of 3 snapshots/);
    const rest = await compareState(answer.omissions[0].see.arguments);
    expect(rest).toMatchObject({ verdict: 'diverged', nodes: ['a', 'c'] });
  });

  it('answers without any time', async () => {
    expect(await compareFiles(files, {}, { timeBudgetMs: 0 })).toMatchObject({
      verdict: 'unknown',
      partial: true,
    });
  });

  it('stops when it is canceled', async () => {
    const controller = new AbortController();
    const onProgress = vi.fn(() => controller.abort(new Error('canceled')));
    await expect(compareFiles(files, {}, { signal: controller.signal, onProgress })).rejects.toThrow(
      'canceled',
    );
    expect(onProgress).toHaveBeenCalledTimes(1);
  });
});
