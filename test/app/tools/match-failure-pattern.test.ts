import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { runCommand } from '../run-command.ts';
import { startServer, textOf } from '../start-server.ts';

const GOLDEN = fileURLToPath(new URL('../../golden', import.meta.url));
const PARTITION = join(GOLDEN, 'rabbitmq-network-partition', 'logs');

describe('match_failure_pattern', () => {
  it('answers symptoms, an excerpt and an analysis', async () => {
    const { call } = await startServer(GOLDEN);
    const result = await call('match_failure_pattern', { symptoms: 'two nodes both act as primary' });
    expect(result.structuredContent).toMatchObject({ verdict: 'weak' });
    expect(JSON.stringify(result.structuredContent)).toContain('"pattern":"split-brain"');
    expect(textOf(result)).toContain('split-brain');

    const { analysis_id } = (await call('analyze_logs', { paths: [PARTITION] })).structuredContent ?? {};
    const found = await call('match_failure_pattern', { analysis_id });
    expect(found.structuredContent).toMatchObject({
      verdict: 'match',
      matches: expect.arrayContaining([expect.objectContaining({ pattern: 'network-partition' })]),
    });
    expect(JSON.stringify(found.structuredContent)).toContain('"where":"F1"');
    expect(Buffer.byteLength(JSON.stringify(found.structuredContent))).toBeLessThanOrEqual(16_000);
  });

  it('lists the memories linked to a match, and none without a match', async () => {
    const folder = temporaryFolder();
    const { call } = await startServer(folder, { DSDEBUG_DB: join(folder, 'memory.db') });
    const before = await call('match_failure_pattern', { symptoms: 'two nodes both act as primary' });
    expect(JSON.stringify(before.structuredContent)).not.toContain('"memories"');
    const { id } =
      (
        await call('memory_create', {
          content: 'Both database nodes took writes after the link between the racks failed.',
          title: 'Two primaries after a partition',
          links: [{ to: 'split-brain' }],
        })
      ).structuredContent ?? {};
    const result = await call('match_failure_pattern', { symptoms: 'two nodes both act as primary' });
    expect(result.structuredContent).toMatchObject({
      matches: expect.arrayContaining([
        expect.objectContaining({
          pattern: 'split-brain',
          memories: [expect.objectContaining({ id, title: 'Two primaries after a partition' })],
        }),
      ]),
    });
    expect(textOf(result)).toContain('Two primaries after a partition');
    const ordinary = await call('match_failure_pattern', { symptoms: 'please add a dark theme to the page' });
    expect(JSON.stringify(ordinary.structuredContent)).not.toContain('"memories"');
  });

  it('names the required arguments and the valid categories', async () => {
    const { call } = await startServer(GOLDEN);
    const nothing = await call('match_failure_pattern', { symptoms: ' ' });
    expect(nothing.isError).toBe(true);
    expect(textOf(nothing)).toMatch(/"symptoms".*"logs".*"analysis_id"/);
    const unknown = await call('match_failure_pattern', { symptoms: 'x', category: 'weather' });
    expect(textOf(unknown)).toContain('network-partition');
    const expired = await call('match_failure_pattern', { analysis_id: 'an-none' });
    expect(textOf(expired)).toContain('analyze_logs');
  });

  it('lists a pattern of the project, and gives it by its slug alone', async () => {
    const sealed =
      'id: ledger-sealed\ntitle: The books were sealed\nmatch: [window sealed]\nadvice: Reopen them.\n';
    const { call } = await startServer(temporaryFolder({ '.dsdebug/patterns/sealed.yaml': sealed }));
    const listed = await call('match_failure_pattern', { symptoms: 'postings are odd' });
    expect(listed.structuredContent?.catalog).toContain('ledger-sealed: The books were sealed');
    expect(textOf(await call('match_failure_pattern', { pattern: 'ledger-sealed' }))).toContain(
      'Reopen them.',
    );
    const both = await call('match_failure_pattern', { pattern: 'ledger-sealed', symptoms: 'odd' });
    expect([both.isError, textOf(both)]).toEqual([true, expect.stringContaining('alone')]);
  });

  it('gives a connection the catalog once, and then the call that gives it again', async () => {
    const { call } = await startServer(GOLDEN);
    const match = async (args: object) => (await call('match_failure_pattern', args)).structuredContent;
    const vague = { symptoms: 'two nodes both act as primary' };
    expect((await match({ logs: 'ERROR write failed: No space left on device' })).catalog).toBeUndefined();
    const { catalog, hint } = await match(vague);
    expect(catalog.length).toBeGreaterThan(50);
    expect(hint).toContain('catalog');
    for (const later of [await match(vague), await match({ symptoms: 'please add a dark theme' })]) {
      expect(later.catalog).toBeUndefined();
      expect(later.hint).not.toContain('catalog');
      expect(later.omissions).toMatchObject([
        { count: catalog.length, see: { tool: 'match_failure_pattern' } },
      ]);
      expect((await match(later.omissions[0].see.arguments)).catalog).toEqual(catalog);
    }
    const other = await startServer(GOLDEN);
    expect((await other.call('match_failure_pattern', vague)).structuredContent.catalog).toEqual(catalog);
  });

  it('says that the catalog alone compares nothing', async () => {
    const { call } = await startServer(GOLDEN);
    const result = await call('match_failure_pattern', { pattern: '*' });
    expect(result.structuredContent.verdict).toBe('none');
    expect(textOf(result)).toContain('No evidence was compared');
  });

  it.each([{ category: 'consensus' }, { max_bytes: 3000 }])(
    'gives the whole catalog after an answer that had a part of it: %j',
    async (limit) => {
      const { call } = await startServer(GOLDEN);
      const vague = { symptoms: 'two nodes both act as primary' };
      await call('match_failure_pattern', { ...vague, ...limit });
      const { catalog } = (await call('match_failure_pattern', vague)).structuredContent;
      expect(catalog).toContainEqual(expect.stringMatching(/^disk-full: /));
    },
  );

  it('finds nothing in ordinary text', async () => {
    const { call } = await startServer(GOLDEN);
    const none = await call('match_failure_pattern', {
      symptoms: 'A harmless line is logged as a warning at start; it should be debug.',
    });
    expect(none.structuredContent).toMatchObject({ verdict: 'none', hint: expect.any(String) });
  });
});

describe('dsdebug match', () => {
  const run = (args: string[], input = '') => runCommand(['match', ...args], { input });

  it('takes symptoms as arguments, and an excerpt from a file or standard input', async () => {
    expect((await run(['cluster', 'has', 'no', 'leader'])).stdout).toContain('quorum-loss');
    const lines = 'FATAL:  sorry, too many clients already\n';
    const file = join(temporaryFolder(), 'excerpt.log');
    writeFileSync(file, lines);
    for (const { status, stdout } of [
      await run(['--logs', file, '--json']),
      await run(['--logs', '-', '--json'], lines),
    ]) {
      expect(status).toBe(0);
      expect(JSON.parse(stdout).matches[0]).toMatchObject({
        pattern: 'connection-exhaustion',
        matched: [{ where: 'logs:1' }, ...JSON.parse(stdout).matches[0].matched.slice(1)],
      });
    }
  });

  it('shows one pattern', async () => {
    const { status, stdout } = await run(['--pattern', 'missed-wakeup']);
    expect([status, stdout]).toEqual([0, expect.stringContaining('subscribe first')]);
  });

  it.each([
    [['--pattern', 'weather'], /No pattern is called "weather"/],
    [[], /nothing to match/],
    [['--logs', 'nowhere.log'], /No such file or folder: nowhere\.log/],
    [['no leader', '--category', 'weather'], /consensus/],
  ])('refuses %j with status 2 and says why', async (args, message) => {
    const { status, stdout, stderr } = await run(args);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(message);
  });
});
