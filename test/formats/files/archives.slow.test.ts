import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { UserError } from '#common/user-error';
import { readLines } from '#formats/files/read-lines';
import { type FindOptions, findFiles } from '#formats/logs/find-files';
import { fixture, LINES, membersOf, tarOf, zipOf } from './build-archive.ts';
import { temporaryFolder } from './temporary-folder.ts';

afterEach(() => vi.unstubAllEnvs());

async function readAll(baseFolder: string, paths = ['.'], options: Partial<FindOptions> = {}) {
  const found = await findFiles(paths, { baseFolder, ...options });
  const texts: Record<string, string[]> = {};
  const warnings = [...found.warnings];
  let unread = found.unread;
  for (const file of found.files) {
    const lines: string[] = [];
    const report = await readLines(file, (line) => void lines.push(line));
    texts[file.name] = lines;
    warnings.push(...report.warnings);
    if (report.isIncomplete) unread++;
  }
  return { ...found, texts, warnings, unread };
}

const read = (files: Record<string, string | Uint8Array>, paths?: string[], options?: Partial<FindOptions>) =>
  readAll(temporaryFolder(files), paths, options);

const TWO = membersOf({ 'logs/db1.log': 'one\n', 'logs/db2.log': 'two\n' });
const flip = (bytes: Buffer, at: number) =>
  Buffer.from(bytes.map((byte, i) => (i === at ? byte ^ 0x10 : byte)));

describe('archives', () => {
  it.each([
    ['logs.zip', fixture('logs.zip')],
    ['logs.tar', tarOf(TWO)],
    ['logs.tgz', gzipSync(tarOf(TWO))],
    ['logs.tar.gz', gzipSync(tarOf(TWO))],
    ['logs.tar.bz2', fixture('logs.tar.bz2')],
    ['logs.tar.xz', fixture('logs.tar.xz')],
    ['logs.tar.zst', fixture('logs.tar.zst')],
    ['logs.zip.gz', gzipSync(zipOf(TWO))],
    ['download', zipOf(TWO)],
  ])('names the members of %s after the archive', async (name, bytes) => {
    const folder = temporaryFolder({ [name]: bytes });
    const found = await readAll(folder, [name]);
    expect(found.texts).toEqual({ [`${name}/logs/db1.log`]: ['one'], [`${name}/logs/db2.log`]: ['two'] });
    expect(found).toMatchObject({ root: folder, warnings: [], unread: 0 });
    expect(found.files.map(({ source }) => source)).toEqual(['db1.log', 'db2.log']);
  });

  it('treats one archive per node as one folder per node, with rotated and compressed members in order', async () => {
    const of = (node: string) =>
      membersOf({
        'app.log': `${node} new\n`,
        'app.log.1.gz': gzipSync(`${node} old\n`),
        'etc/app.conf': 'on_error = panic\n',
        'core.bin': Buffer.from([1, 2, 3, 4, 5, 6]),
        '__MACOSX/app.log': 'metadata\n',
      });
    const found = await read({ 'n1.tar.gz': gzipSync(tarOf(of('n1'))), 'n2.zip': zipOf(of('n2')) });
    expect(found.files.map(({ name, source }) => [name, source])).toEqual([
      ['n1.tar.gz/app.log.1.gz', 'n1/app.log'],
      ['n1.tar.gz/app.log', 'n1/app.log'],
      ['n2.zip/app.log.1.gz', 'n2/app.log'],
      ['n2.zip/app.log', 'n2/app.log'],
    ]);
    expect(Object.values(found.texts).flat()).toEqual(['n1 old', 'n1 new', 'n2 old', 'n2 new']);
  });

  it.each([
    ['b.zip/in.tar/logs/db2.log', ['b.zip/in.tar/logs/db2.log']],
    ['b.zip/in.tar', ['b.zip/in.tar/logs/db1.log', 'b.zip/in.tar/logs/db2.log']],
    ['b.zip/**/db1.*', ['b.zip/in.tar/logs/db1.log']],
    ['b.zip/*.log', ['b.zip/top.log']],
  ])('follows the path %s into an archive', async (path, names) => {
    const zip = zipOf(membersOf({ 'in.tar': tarOf(TWO), 'top.log': 'top\n' }));
    expect(Object.keys((await read({ 'b.zip': zip }, [path])).texts)).toEqual(names);
  });

  it('lists the members when a path into an archive matches nothing', async () => {
    const files = { 'b.zip': zipOf(TWO), 'a.log': 'a\n' };
    await expect(read(files, ['b.zip/log'])).rejects.toThrow(
      /b\.zip contains: logs\/db1\.log, logs\/db2\.log/,
    );
    await expect(read(files, ['a.log/x'])).rejects.toThrow(/a\.log is a file, not an archive/);
  });

  it.each([
    ['zip', zipOf],
    ['tar', tarOf],
  ])('writes nothing to paths that a %s chooses, and keeps two members of one name', async (kind, pack) => {
    const outer = temporaryFolder({ 'tmp/.keep': '' });
    vi.stubEnv('TMPDIR', join(outer, 'tmp'));
    const names = ['../up.log', '/abs/root.log', 'same.log', 'same.log'];
    writeFileSync(join(outer, `b.${kind}`), pack(names.map((name, i) => ({ name, data: `${i}\n` }))));
    const { texts } = await readAll(outer, [`b.${kind}`]);
    expect(texts).toEqual({
      [`b.${kind}/up.log`]: ['0'],
      [`b.${kind}/abs/root.log`]: ['1'],
      [`b.${kind}/same.log`]: ['2'],
      [`b.${kind}/same.log~2`]: ['3'],
    });
    expect(readdirSync(outer, { recursive: true }).sort()).toEqual([`b.${kind}`, 'tmp', 'tmp/.keep']);
  });

  it('does not follow links in an archive', async () => {
    const secret = join(temporaryFolder({ 'secret.log': 'secret\n' }), 'secret.log');
    const { texts } = await read({ 'b.tar': tarOf([{ name: 'link.log', data: '', link: secret }, ...TWO]) });
    expect(Object.values(texts).flat()).toEqual(['one', 'two']);
  });

  it('names an encrypted member and reads the others', async () => {
    const found = await read({ 'b.zip': fixture('encrypted.zip') });
    expect(found.texts).toEqual({ 'b.zip/logs/db2.log': ['two'] });
    expect(found.warnings).toEqual(['b.zip/logs/db1.log: not read, it is encrypted: unpack it first']);
  });

  it('does not take programs and spreadsheets for archives of logs', async () => {
    const found = await read({ 'a.log': 'a\n', 'app.jar': zipOf(TWO), 'export.xlsx': zipOf(TWO) });
    expect(Object.keys(found.texts)).toEqual(['a.log']);
    expect(found.warnings).toEqual([expect.stringMatching(/^export\.xlsx: .*save the sheet as CSV/)]);
  });

  it('unpacks an archive again only after it has changed', async () => {
    const folder = temporaryFolder({ 'b.zip': zipOf(TWO) });
    const first = await readAll(folder);
    expect((await readAll(folder)).files[0]?.content).toBe(first.files[0]?.content);
    writeFileSync(join(folder, 'b.zip'), zipOf(membersOf({ 'logs/db1.log': 'changed\n' })));
    expect((await readAll(folder)).texts).toEqual({ 'b.zip/logs/db1.log': ['changed'] });
  });
});

describe('limits on archives', () => {
  it.each([
    ['zip', zipOf],
    ['tar', tarOf],
  ])('refuses a %s by the size it declares', async (kind, pack) => {
    const bytes = pack([{ name: 'big.log', data: 'x\n', declaredSize: 2 ** 30 }]);
    await expect(read({ [`b.${kind}`]: bytes })).rejects.toThrow(
      /unpacks to more than 64 MiB.*DSDEBUG_MAX_UNPACKED_MB/,
    );
  });

  it('refuses data of no declared size at the configured limit, and reads the other files', async () => {
    vi.stubEnv('DSDEBUG_MAX_UNPACKED_MB', '1');
    const found = await read({ 'a.bz2': fixture('zeros-300-mib.bz2'), 'b.zip': zipOf(TWO) });
    expect(Object.values(found.texts).flat()).toEqual(['one', 'two']);
    expect(found.warnings).toEqual([expect.stringMatching(/^a\.bz2: not read, .* 1 MiB/)]);
    expect(found.unread).toBe(1);
  });

  it('reads four levels of archives and refuses the fifth', async () => {
    const nest = (levels: number): Buffer =>
      zipOf(levels === 1 ? TWO : [{ name: 'in.zip', data: nest(levels - 1) }]);
    expect(Object.values((await read({ 'b.zip': nest(4) })).texts).flat()).toEqual(['one', 'two']);
    await expect(read({ 'b.zip': nest(5) })).rejects.toThrow(/nested more than 4 deep/);
  });

  it('stops unpacking when the time budget has ended, with a warning', async () => {
    const found = await read({ 'a.log': 'a\n', 'b.zip': zipOf(TWO) }, ['.'], { deadlineMs: 0 });
    expect(found.warnings).toEqual([
      expect.stringMatching(/^b\.zip: not fully unpacked within the time budget/),
    ]);
    expect(found.unread).toBe(1);
  });

  it('gives advice when the temporary folder cannot be written', async () => {
    const folder = temporaryFolder({ 'b.zip': zipOf(TWO) });
    vi.stubEnv('TMPDIR', join(folder, 'missing'));
    await expect(readAll(folder)).rejects.toThrow(/cannot store the data.*set TMPDIR/);
  });
});

describe.each(['bz2', 'xz', 'zst'])('a .%s file', (extension) => {
  const name = `app.log.${extension}`;
  const bytes = fixture(`lines.log.${extension}`);

  it('is read under its own name, with all its streams', async () => {
    const found = await read({ [name]: Buffer.concat([bytes, bytes, bytes]) });
    expect(found.texts).toEqual({ [name]: [...LINES, ...LINES, ...LINES] });
    expect(found.files[0]?.source).toBe('app.log');
    expect(found.warnings).toEqual([]);
  });

  it.each([
    ['truncated', bytes.subarray(0, -3)],
    ['truncated in the middle', bytes.subarray(0, bytes.length >> 1)],
    ['damaged in the middle', flip(bytes, bytes.length >> 1)],
    ['damaged in its checksum', flip(bytes, bytes.length - (extension === 'xz' ? 26 : 3))],
  ])('is reported when a later stream is %s', async (_how, damaged) => {
    const found = await read({ [name]: Buffer.concat([bytes, damaged]) });
    expect(found.texts[name]?.slice(0, LINES.length)).toEqual(LINES);
    expect(found.warnings[0]).toMatch(/truncated or corrupt/);
    expect(found.unread).toBe(1);
  });
});

describe('properties of archives', () => {
  const files = fc.dictionary(
    fc.stringMatching(/^[a-z]{1,6}(?:\/[A-Zé ]{1,6}x)?\.log$/),
    fc.array(fc.stringMatching(/^[a-z0-9 ]{1,30}$/), { minLength: 1, maxLength: 5 }),
    { minKeys: 1, maxKeys: 5 },
  );
  const packers = [zipOf, tarOf, (members: typeof TWO) => gzipSync(tarOf(members))];

  it('any packing gives the files that were packed', async () => {
    const folder = temporaryFolder();
    let run = 0;
    await fc.assert(
      fc.asyncProperty(files, fc.constantFrom(...packers), async (logs, pack) => {
        const name = `b${run++}`;
        const entries = Object.entries(logs);
        writeFileSync(
          join(folder, name),
          pack(entries.map(([at, lines]) => ({ name: at, data: lines.join('\n') }))),
        );
        const { texts } = await readAll(folder, [name]);
        expect(texts).toEqual(Object.fromEntries(entries.map(([at, lines]) => [`${name}/${at}`, lines])));
      }),
      { seed: 1, numRuns: 60 },
    );
  });

  it('damage gives the right text, a warning or a clear error', async () => {
    const folder = temporaryFolder();
    const samples = [
      zipOf(TWO),
      gzipSync(tarOf(TWO)),
      ...['logs.tar.xz', 'logs.tar.bz2', 'logs.tar.zst'].map(fixture),
    ];
    let run = 0;
    await fc.assert(
      fc.asyncProperty(fc.constantFrom(...samples), fc.nat(), fc.boolean(), async (sample, place, cuts) => {
        const name = `b${run++}`;
        // The first bytes identify the file type, so they are left intact.
        const at = 12 + (place % (sample.length - 12));
        writeFileSync(join(folder, name), cuts ? sample.subarray(0, at) : flip(sample, at));
        const found = await readAll(folder, [name]).catch((error) => error);
        if (found instanceof Error) expect(found).toBeInstanceOf(UserError);
        else if (found.unread === 0) expect(Object.values(found.texts).flat().sort()).toEqual(['one', 'two']);
      }),
      { seed: 2, numRuns: 300 },
    );
  });
});
