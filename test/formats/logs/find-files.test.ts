import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { isAllowed } from '#common/safety/allowed-paths';
import { UserError } from '#common/user-error';
import { type FindOptions, findFiles } from '#formats/logs/find-files';
import { temporaryFolder } from '../files/temporary-folder.ts';

async function namesFound(
  folder: string,
  paths: string[],
  options: Partial<FindOptions> = {},
): Promise<string[]> {
  const found = await findFiles(paths, { baseFolder: folder, ...options });
  return found.files.map((file) => file.name);
}

async function errorOf(folder: string, paths: string[], options: Partial<FindOptions> = {}): Promise<string> {
  const error = await findFiles(paths, { baseFolder: folder, ...options }).catch((thrown: unknown) => thrown);
  if (!(error instanceof UserError)) throw new Error(`expected a UserError, got ${error}`);
  return error.message;
}

const unlessRoot = it.skipIf(process.getuid?.() === 0);
const whereFifos = it.skipIf(process.platform === 'win32');

describe('findFiles', () => {
  it('finds files, folders with all below them, and globs, each file once', async () => {
    const folder = temporaryFolder({ 'a.log': 'a', 'b/c/d.log': 'd', 'b/e.txt': 'e', 'f/g.log': 'g' });
    expect(await namesFound(folder, ['a.log', 'b', './b/c', 'f/*.log', join(folder, 'a.log')])).toEqual([
      'a.log',
      'b/c/d.log',
      'b/e.txt',
      'f/g.log',
    ]);
  });

  it('reads all of a folder that a glob matches', async () => {
    const folder = temporaryFolder({ 'n1/logs/x/a.log': 'a', 'n2/logs/a.log': 'a', 'n2/conf/a.log': 'a' });
    expect(await namesFound(folder, ['*/logs'])).toEqual(['n1/logs/x/a.log', 'n2/logs/a.log']);
  });

  it('leaves out logs that were collected twice, with a warning', async () => {
    const logOf = (node: string): string =>
      Array.from({ length: 20 }, (_, i) => `10:00:${10 + i} ${node} up`).join('\n');
    const files = { 'a.log': logOf('a'), 'b.log': logOf('b'), 'old/a.log': logOf('a') };
    const { files: found, warnings } = await findFiles(['.'], { baseFolder: temporaryFolder(files) });
    expect(found.map(({ name }) => name)).toEqual(['a.log', 'b.log']);
    expect(warnings).toEqual([expect.stringMatching(/^old\/a\.log: duplicate/)]);
  });

  it('keeps two short files that hold the same by chance', async () => {
    const folder = temporaryFolder({ 'a.log': '10:00:10 up', 'b.log': '10:00:10 up' });
    expect(await namesFound(folder, ['.'])).toEqual(['a.log', 'b.log']);
  });

  it('takes a name with brackets as a file where there is one', async () => {
    const folder = temporaryFolder({ 'a[1].log': 'x', 'a1.log': 'y' });
    expect(await namesFound(folder, ['a[1].log'])).toEqual(['a[1].log']);
  });

  it('works below a folder whose own name looks like a glob', async () => {
    const folder = temporaryFolder({ 'x[1]{a}/a.log': 'x' });
    expect(await namesFound(join(folder, 'x[1]{a}'), ['*.log'])).toEqual(['a.log']);
  });

  it('gives the deepest common folder as root, and sizes and times', async () => {
    const folder = temporaryFolder({ 'x/n1/a.log': 'abc', 'x/n10/a.log': '' });
    const found = await findFiles(['x'], { baseFolder: folder });
    expect(found.root).toBe(join(folder, 'x'));
    expect(found.files.map(({ name, bytes }) => [name, bytes])).toEqual([
      ['n1/a.log', 3],
      ['n10/a.log', 0],
    ]);
    expect(found.files[0]?.modifiedMs).toBeGreaterThan(Date.now() - 60_000);
    expect((await findFiles(['x/n1/a.log'], { baseFolder: folder })).root).toBe(join(folder, 'x/n1'));
  });

  it('orders rotated files oldest first under one source', async () => {
    const folder = temporaryFolder({
      'app.log': 'c',
      'app.log.1': 'b',
      'app.log.2.gz': gzipSync('a'),
      'zoo.log': 'z',
    });
    const found = await findFiles(['.'], { baseFolder: folder });
    expect(found.files.map(({ name, source }) => [name, source])).toEqual([
      ['app.log.2.gz', 'app.log'],
      ['app.log.1', 'app.log'],
      ['app.log', 'app.log'],
      ['zoo.log', 'zoo.log'],
    ]);
  });

  it('silently skips binary files and version control folders', async () => {
    const folder = temporaryFolder({
      'a.log': 'text',
      'b.png': Buffer.from('89504e470d0a1a0a0000000d49484452000000100000001008060000', 'hex'),
      'core.123': Buffer.concat([
        Buffer.from('\x7fELF\x02\x01\x01'),
        Buffer.alloc(4000),
        Buffer.from([1, 2, 3]),
      ]),
      'hole.db': Buffer.alloc(9000),
      '.git/config': 'text',
      'x/node_modules/y/z.log': 'text',
      '.hidden.log': 'text',
    });
    const found = await findFiles(['.'], { baseFolder: folder });
    expect(found.files.map((file) => file.name)).toEqual(['.hidden.log', 'a.log']);
    expect(found.warnings).toEqual([]);
  });

  it('keeps UTF-16, text with a stray NUL, a hole before text, and gzip of text', async () => {
    const hole = Buffer.concat([Buffer.alloc(5000), Buffer.from('after copytruncate\n')]);
    const folder = temporaryFolder({
      'a.log': Buffer.from('\ufeffhello\n', 'utf16le'),
      'c.log': `${'line of text\n'.repeat(20)}\0`,
      'd.log': hole,
      'e.log': gzipSync('hello'),
      'f.log': '\x1b[31mred\x1b[0m ünïcödé 日本語\n',
    });
    expect((await namesFound(folder, ['.'])).length).toBe(5);
  });

  it('names the cause for UTF-16 without a byte order mark', async () => {
    const baseFolder = temporaryFolder({
      'a.log': 'hello\n',
      'b.log': Buffer.from('2026 hello\n', 'utf16le'),
    });
    const { warnings } = await findFiles(['.'], { baseFolder });
    expect(warnings).toEqual([expect.stringMatching(/UTF-16.*byte order mark/)]);
  });

  it('keeps text with a hole in the middle, and leaves out binary records that are padded with zeros', async () => {
    const folder = temporaryFolder({
      'a.log': `before\n${'\0'.repeat(900)}after\n`,
      wtmp: `\x07\0\0\0\x12\x04\0\0pts/0${'\0'.repeat(27)}root${'\0'.repeat(300)}`.repeat(8),
    });
    expect(await namesFound(folder, ['.'])).toEqual(['a.log']);
  });

  it('skips an earlier copy of a grown log, but not a short log that is a prefix of another', async () => {
    const lines = (count: number) =>
      Array.from({ length: count }, (_, i) => `10:30:45 order ${i}\n`).join('');
    const folder = temporaryFolder({ 'a.log': lines(200), 'a (1).log': lines(300), 'b.log': lines(20) });
    expect(await namesFound(folder, ['.'])).toEqual(['a (1).log', 'b.log']);
  });

  const BUNDLE = {
    'db/postgresql.conf': '# when the disk is full\nmax_wal_size = 1GB\n',
    'db/etc/hosts': '10.0.0.1 db\n',
    'db/metrics.txt': '# HELP deadlocks Deadlocks detected.\ndeadlocks 0\n',
    'notes.md': '# Since 10:30:45\nWe suspect\na split brain,\nor clock skew,\nor both.\n',
    'db/etcd.service': 'Jan 15 10:30:45 db etcd[7]: ready\n',
    'db/etc/app.log': 'ready\n',
    'db/stderr': 'panic: out of memory\n',
  };

  it('leaves out settings, notes and metrics among logs with a warning, and keeps logs of any name', async () => {
    const { files, warnings } = await findFiles(['.'], { baseFolder: temporaryFolder(BUNDLE) });
    expect(files.map(({ name }) => name).sort()).toEqual(['etc/app.log', 'etcd.service', 'stderr']);
    expect(warnings).toEqual([
      expect.stringMatching(/and 1 more: not a log .* skipped unless passed explicitly$/),
    ]);
  });

  it('reads notes that the caller names', async () => {
    expect(await namesFound(temporaryFolder(BUNDLE), ['notes.md'])).toEqual(['notes.md']);
  });

  it('gives advice for archives that are not read', async () => {
    const folder = temporaryFolder({
      'a.log': 'x',
      'b.7z': Buffer.from('7z\xbc\xaf\x27\x1c', 'latin1'),
      'c.log.lz4': '\x04\x22\x4d\x18',
    });
    const found = await findFiles(['.'], { baseFolder: folder });
    expect(found.files.map((file) => file.name)).toEqual(['a.log']);
    expect(found.warnings).toEqual([
      expect.stringMatching(/^b\.7z: 7z archives are not supported: unpack/),
      expect.stringMatching(/^c\.log\.lz4: lz4 is not supported: decompress/),
    ]);
  });

  it('names the nearest folder and similar names for a missing path', async () => {
    const folder = temporaryFolder({ 'logs/etcd1.log': 'x', 'logs/zk.log': 'x' });
    expect(await errorOf(folder, ['logs/etdc1.log'])).toContain(
      `Similar names in ${join(folder, 'logs')}: etcd1.log.`,
    );
    expect(await errorOf(folder, ['lgos/etcd1.log'])).toContain(`Similar names in ${folder}: logs.`);
    expect(await errorOf(folder, ['logs/nothing-like-it'])).toContain('it contains: etcd1.log, zk.log.');
    expect(await errorOf(folder, ['logs/zk.log/x'])).toContain('No such file or folder: logs/zk.log/x');
  });

  it('refuses no paths, empty paths, empty folders, globs without a match and empty files', async () => {
    const folder = temporaryFolder({ 'a.log': '', 'b.bin': Buffer.from([0, 1, 2, 3]) });
    mkdirSync(join(folder, 'empty'));
    expect(await errorOf(folder, [])).toContain('No paths given');
    expect(await errorOf(folder, [' '])).toContain('A path is empty');
    expect(await errorOf(folder, ['a\0b'])).toContain('NUL');
    expect(await errorOf(folder, ['empty'])).toContain('empty contains no files');
    expect(await errorOf(folder, ['*.txt'])).toContain(
      'No file matches *.txt. The nearest existing folder is',
    );
    expect(await errorOf(folder, ['no/such/*.txt'])).toContain('No file matches');
    expect(await errorOf(folder, ['a.log'])).toContain('Found 1 empty text file.');
    expect(await errorOf(folder, ['b.bin'])).toContain('b.bin: binary, not text');
    expect(await errorOf(folder, ['*.bin'])).toContain('Found 1 file, but no text.');
  });

  it('warns where one of many paths leads to nothing', async () => {
    const folder = temporaryFolder({ 'a.log': 'x' });
    const found = await findFiles(['a.log', '*.gz'], { baseFolder: folder });
    expect(found.files.length).toBe(1);
    expect(found.warnings).toEqual([expect.stringContaining('No file matches *.gz')]);
  });

  it('refuses paths outside the allowed folders before it looks for them', async () => {
    const folder = temporaryFolder({ 'in/a.log': 'x', 'in2/b.log': 'x', 'in2/payroll': 'x', payroll: 'x' });
    const mayRead = isAllowed([join(folder, 'in')]);
    const baseFolder = join(folder, 'in');
    for (const path of [
      '../in2/b.log',
      '../in2',
      '../in2/*.log',
      '../no-such',
      '../in2/no-such',
      '../in2/*.txt',
      join(folder, '*', '*.log'),
      '/etc/*',
    ]) {
      const message = await errorOf(baseFolder, [path], { mayRead });
      expect(message).not.toContain('payroll');
      expect(message).toContain('outside the allowed folders');
    }
    expect(await namesFound(baseFolder, ['a.log'], { mayRead })).toEqual(['a.log']);
  });

  it.each(['gone/a.log', 'gone/*.log'])(
    'lists the neighbors of %s only in an allowed folder',
    async (path) => {
      const folder = temporaryFolder({ payroll: 'x' });
      expect(await errorOf(folder, [path], { mayRead: isAllowed([folder]) })).toContain(
        'it contains: payroll',
      );
      const message = await errorOf(folder, [path], { mayRead: isAllowed([join(folder, 'gone')]) });
      expect(message).not.toContain('payroll');
      expect(message).toMatch(/No (such file|file matches)/);
    },
  );

  it('refuses a given link to outside the allowed folders, and warns of one found in a folder', async () => {
    const folder = temporaryFolder({ 'in/a.log': 'x', 'out/b.log': 'secret' });
    symlinkSync(join(folder, 'out/b.log'), join(folder, 'in/link.log'));
    symlinkSync(join(folder, 'out'), join(folder, 'in/linked'));
    const options = { mayRead: isAllowed([join(folder, 'in')]) };
    const baseFolder = join(folder, 'in');
    expect(await errorOf(baseFolder, ['link.log'], options)).toContain('outside the allowed folders');
    expect(await errorOf(baseFolder, ['linked/b.log'], options)).toContain('outside the allowed folders');
    expect(await errorOf(baseFolder, ['linked/*.log'], options)).toContain('outside the allowed folders');
    const found = await findFiles(['.'], { baseFolder, ...options });
    expect(found.files.map((file) => file.name)).toEqual(['a.log']);
    expect(found.warnings).toHaveLength(1);
    expect(found.warnings[0]).toMatch(
      /link(ed|\.log), link(ed|\.log): symbolic link to outside the allowed folders/,
    );
  });

  it('follows links that stay inside, ends at loops, and reads a file that has two names once', async () => {
    const folder = temporaryFolder({ 'real/a.log': 'x' });
    symlinkSync(folder, join(folder, 'real/up'));
    symlinkSync(join(folder, 'real/a.log'), join(folder, '0-first.log'));
    symlinkSync(join(folder, 'gone'), join(folder, 'dangling.log'));
    const found = await findFiles(['.'], { baseFolder: folder, mayRead: isAllowed([folder]) });
    expect(found.files.map((file) => file.path)).toEqual([join(folder, 'real/a.log')]);
    expect(found.warnings).toEqual([expect.stringContaining('broken symbolic link')]);
    expect(await namesFound(folder, ['**/*.log'])).toEqual(['a.log']);
    expect(await namesFound(folder, ['0-first.log'])).toEqual(['0-first.log']);
  });

  whereFifos('never opens a FIFO', async () => {
    const folder = temporaryFolder({ 'a.log': 'x' });
    execFileSync('mkfifo', [join(folder, 'pipe.log')]);
    expect(await namesFound(folder, ['.'])).toEqual(['a.log']);
    expect(await namesFound(folder, ['*.log'])).toEqual(['a.log']);
    expect(await errorOf(folder, ['pipe.log'])).toContain('not a regular file');
    expect(await errorOf(folder, ['/dev/null'])).toContain('not a regular file');
  });

  unlessRoot('warns of a file without permission, and fails where it is the only one', async () => {
    const folder = temporaryFolder({ 'a.log': 'x', 'b.log': 'x' });
    chmodSync(join(folder, 'b.log'), 0);
    const found = await findFiles(['.'], { baseFolder: folder });
    expect(found.files.map((file) => file.name)).toEqual(['a.log']);
    expect(found.warnings).toEqual(['b.log: not read, permission denied']);
    expect(await errorOf(folder, ['b.log'])).toContain('permission denied');
  });

  it('refuses more files than the limit', async () => {
    const folder = temporaryFolder();
    for (let i = 0; i < 30; i++) writeFileSync(join(folder, `${i}.log`), 'x');
    await expect(findFiles(['.'], { baseFolder: folder, maxFiles: 29 })).rejects.toThrow(
      'more than 29 files',
    );
    expect((await findFiles(['.'], { baseFolder: folder, maxFiles: 30 })).files.length).toBe(30);
  });

  it('stops when aborted', async () => {
    const folder = temporaryFolder({ 'a.log': 'x' });
    const signal = AbortSignal.abort(new Error('enough'));
    await expect(findFiles(['.'], { baseFolder: folder, signal })).rejects.toThrow('enough');
  });

  it('does not take an all-empty hole for a text', async () => {
    const folder = temporaryFolder({ 'a.log': 'x', 'hole.log': '' });
    truncateSync(join(folder, 'hole.log'), 1_000_000);
    expect(await namesFound(folder, ['.'])).toEqual(['a.log']);
  });
});

describe('the skipped files', () => {
  const logOf = (middle: string): string =>
    Array.from({ length: 3000 }, (_, i) => `10:00:00 ${i === 1500 ? middle : 'okay'} entry ${i}\n`).join('');
  const reasonsIn = async (folder: string): Promise<Record<string, string>> => {
    const { skipped } = await findFiles(['.'], { baseFolder: folder });
    return Object.fromEntries(skipped.map(({ name, reason }) => [name, reason]));
  };

  it('are all listed with a reason', async () => {
    const folder = temporaryFolder({
      'a.log': logOf('okay'),
      'a-copy.log': logOf('okay'),
      'a-early.log': logOf('okay').slice(0, 50_000),
      'app.yaml': 'port: 80\n',
      'dsdebug-recording.json': '{"format":1,"complete":true}',
      'logo.png': '\0\x01\x02\0\x03\0\0\x04\x05',
      'node_modules/x/b.log': 'b',
    });
    symlinkSync('missing', join(folder, 'broken.log'));
    symlinkSync('a.log', join(folder, 'current.log'));
    expect(await reasonsIn(folder)).toEqual({
      'a-copy.log': 'duplicate of a.log',
      'a-early.log': 'duplicate of the beginning of a.log',
      'app.yaml': 'not a log',
      'broken.log': 'broken symbolic link',
      'current.log': 'the same file as a.log',
      'dsdebug-recording.json': 'metadata of a recording or its folder',
      'logo.png': 'binary, not text',
      node_modules: 'folder of tools or packages',
    });
  });

  it('do not include a file that differs from another only in the middle', async () => {
    expect(await reasonsIn(temporaryFolder({ 'a.log': logOf('okay'), 'b.log': logOf('fail') }))).toEqual({});
  });

  it('are the whole result if that may be empty, and can be read if they are text', async () => {
    const folder = temporaryFolder({
      'conf/app.yaml': 'port: 80\n',
      'conf/logo.png': '\0\x01\x02\0\x03\0\0\x04\x05',
    });
    expect(await findFiles(['.'], { baseFolder: folder, mayBeEmpty: true })).toMatchObject({
      root: join(folder, 'conf'),
      files: [],
      skipped: [
        { name: 'app.yaml', bytes: 9, file: { name: 'app.yaml' } },
        expect.not.objectContaining({ file: expect.anything() }),
      ],
    });
    expect(await errorOf(folder, ['.'])).toContain('Nothing to read');
    expect(await errorOf(folder, ['*.log'], { mayBeEmpty: true })).toContain('No file matches');
  });
});

describe('a recording without any log', () => {
  it('is read for the exit status of its command', async () => {
    const manifest = { format: 1, ended_at: '2026-03-01T10:00:00Z', complete: true, exit_status: 3 };
    const baseFolder = temporaryFolder({ 'run/dsdebug-recording.json': JSON.stringify(manifest) });
    expect(await findFiles(['run'], { baseFolder })).toMatchObject({
      files: [],
      recordings: [{ failure: 'command recorded in run failed with exit status 3' }],
    });
  });
});
