import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { runCommand } from '../run-command.ts';

function dsdebug(db: string, args: readonly string[], input = '') {
  return runCommand(args, { input, env: { DSDEBUG_DB: db } });
}

describe('dsdebug memory', () => {
  it('runs the commands that the skill documents', async () => {
    const db = join(temporaryFolder(), 'memory.db');
    const memory = (...args: string[]) => dsdebug(db, ['memory', ...args]);
    expect(
      (await memory('search', '--type', 'procedural', '--min-importance', '0.7', '--limit', '10')).stdout,
    ).toContain('memory is empty');
    expect(
      (
        await memory(
          'create',
          '--content',
          'Hypothesis: Network partition...',
          '--type',
          'working',
          '--importance',
          '0.6',
        )
      ).stdout,
    ).toContain('expires_at');
    const created = await memory(
      'create',
      '--content',
      'Full debug session...',
      '--type',
      'episodic',
      '--importance',
      '0.9',
      '--tags',
      'resolved,consensus,plan-sync',
      '--json',
    );
    expect(JSON.parse(created.stdout)).toMatchObject({ type: 'episodic' });
    const found = JSON.parse(
      (await memory('search', 'debug', 'session', '--tags', 'resolved,plan-sync', '--json')).stdout,
    );
    expect(found.results).toMatchObject([{ title: 'Full debug session...', outcome: 'resolved' }]);
    const health = JSON.stringify({
      module: 'src/coordination/work-distribution.ts',
      knownIssues: { 'task-claim-race': 'RESOLVED - Added version check' },
    });
    expect((await memory('create', '--content', health, '--type', 'semantic')).status).toBe(0);
    expect((await memory('get', '--module', 'src/coordination/work-distribution.ts')).stdout).toContain(
      'task-claim-race; state: RESOLVED',
    );
    expect((await memory('stats')).stdout).toContain('total: 3');
    const [id] = found.results.map((row: { id: string }) => row.id);
    expect(
      (
        await memory(
          'update',
          id,
          '--evidence',
          'a.log:7: elected leader',
          '--link',
          'split-brain',
          '--feedback',
          'helped',
        )
      ).stdout,
    ).toContain('confirmed');
    expect((await memory('get', id)).stdout).toContain('elected leader');
    expect((await memory('delete', id)).status).toBe(0);
    expect(await memory('get', id)).toMatchObject({ status: 2, stdout: '' });
  });

  it('exports and imports', async () => {
    const folder = temporaryFolder();
    mkdirSync(join(folder, 'a'));
    const file = join(folder, 'saved.jsonl');
    const one = join(folder, 'a', 'one.db');
    const two = join(folder, 'b', 'two.db');
    await dsdebug(one, ['memory', 'create', '--content', 'The quorum was lost.']);
    expect(await dsdebug(one, ['memory', 'export', file])).toMatchObject({ status: 0, stdout: '' });
    expect((await dsdebug(two, ['memory', 'import', file])).stdout).toBe(
      '1 added, 0 updated, 0 unchanged, 0 skipped\n',
    );
    const copy = join(folder, 'copy.jsonl');
    await dsdebug(two, ['memory', 'export', copy]);
    const again = await dsdebug(two, ['memory', 'import', '-'], `${readFileSync(copy, 'utf8')}broken\n`);
    expect(again).toMatchObject({ status: 2, stdout: '0 added, 0 updated, 1 unchanged, 1 skipped\n' });
    expect(again.stderr).toContain('line 2: not JSON');
  });

  it.each([
    [['memory'], /Usage: dsdebug memory/],
    [['memory', 'serach'], /Did you mean search\?/],
    [['memory', 'search', '--content', 'x'], /unknown option '--content'.*Usage: dsdebug memory search/],
    [['memory', 'import'], /missing required argument 'FILE'/],
    [['memory', 'import', 'nothing-here.jsonl'], /cannot read nothing-here\.jsonl/],
    [['memory', 'create', 'bare', 'words'], /too many arguments for 'create'/],
  ])('refuses %j with status 2', async (args, message) => {
    const { status, stdout, stderr } = await dsdebug(join(temporaryFolder(), 'm.db'), args);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(message);
  });

  it('is checked by doctor', async () => {
    const db = join(temporaryFolder(), 'memory.db');
    expect((await dsdebug(db, ['doctor'])).stdout).toMatch(/ok {3}memory: none yet/);
    await dsdebug(db, ['memory', 'create', '--content', 'x']);
    expect((await dsdebug(db, ['doctor'])).stdout).toMatch(
      /ok {3}memory: .*1 memory; integrity check passed; journal mode wal/,
    );
    writeFileSync(db, 'junk '.repeat(1000));
    expect(await dsdebug(db, ['doctor'])).toMatchObject({
      status: 2,
      stdout: expect.stringMatching(/BAD {2}memory: .*damaged/),
    });
  });
});
