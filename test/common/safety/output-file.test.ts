import { mkdirSync, readdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkOutputPath, writeOutput } from '#common/safety/output-file';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

function rulesIn(folder: string) {
  return {
    parameter: 'output_path',
    endings: ['.svg'],
    baseFolder: folder,
    mayRead: (path: string) => path.startsWith(folder),
  };
}

describe('a file to write', () => {
  it('may be new or an earlier one of ours', async () => {
    const folder = temporaryFolder();
    const path = await checkOutputPath('a.svg', rulesIn(folder));
    await writeOutput(path, 'one', 'output_path');
    await writeOutput(await checkOutputPath('a.svg', rulesIn(folder)), 'two', 'output_path');
    expect(readFileSync(join(folder, 'a.svg'), 'utf8')).toContain('two');
  });

  it('may not be any other file, a folder, or one with another ending', async () => {
    const folder = temporaryFolder({ 'log.svg': 'precious' });
    mkdirSync(join(folder, 'd.svg'));
    for (const name of ['log.svg', 'd.svg'])
      await expect(checkOutputPath(name, rulesIn(folder))).rejects.toThrow('not overwritten');
    await expect(checkOutputPath('a.log', rulesIn(folder))).rejects.toThrow('must end in .svg');
  });

  it('may not be outside the allowed folders, not even behind a link, nor in a folder that is missing', async () => {
    const [folder, other] = [temporaryFolder(), temporaryFolder()];
    symlinkSync(other, join(folder, 'link'));
    writeFileSync(join(other, 'x'), '');
    for (const path of [join(other, 'a.svg'), 'link/a.svg', '../a.svg']) {
      await expect(checkOutputPath(path, rulesIn(folder))).rejects.toThrow('outside the allowed folders');
    }
    await expect(checkOutputPath('none/a.svg', rulesIn(folder))).rejects.toThrow('does not exist');
  });
});

describe('an earlier output', () => {
  const write = (path: string, body = 'größe ↵\n') => writeOutput(path, body, 'output_path');

  it.each<[string, (text: string) => string]>([
    ['a note at the end', (text) => `${text}my note\n`],
    ['one changed letter', (text) => text.replace('größe', 'Größe')],
    ['its body removed', (text) => text.slice(0, text.indexOf('\n') + 1)],
    ['other line ends', (text) => text.replaceAll('\n', '\r\n')],
  ])('is kept when it has %s', async (_name, edit) => {
    const folder = temporaryFolder();
    const path = await checkOutputPath('a.svg', rulesIn(folder));
    await write(path);
    const edited = edit(readFileSync(path, 'utf8'));
    writeFileSync(path, edited);
    await expect(checkOutputPath('a.svg', rulesIn(folder))).rejects.toThrow(/was edited.*move or delete it/);
    await expect(write(path)).rejects.toThrow('was edited');
    expect(readFileSync(path, 'utf8')).toBe(edited);
  });

  it.each(['', 'größe \ud800'.repeat(50_000)])('is replaced when it is unchanged (%#)', async (body) => {
    const path = await checkOutputPath('a.svg', rulesIn(temporaryFolder()));
    await write(path, body);
    await write(path, 'new');
    expect(readFileSync(path, 'utf8')).toMatch(/ -->\nnew$/);
  });

  it('is kept when its marker has no hash', async () => {
    const folder = temporaryFolder({ 'a.svg': '<!-- dsdebug report -->\n<svg/>' });
    await expect(checkOutputPath('a.svg', rulesIn(folder))).rejects.toThrow(
      /not a dsdebug report.*move or delete it/,
    );
  });
});

describe('a target that changes between the check and the write', () => {
  it('is kept when a file or a link has appeared', async () => {
    const [folder, other] = [temporaryFolder(), temporaryFolder()];
    const file = await checkOutputPath('a.svg', rulesIn(folder));
    const link = await checkOutputPath('b.svg', rulesIn(folder));
    writeFileSync(file, 'precious');
    symlinkSync(join(other, 'b.svg'), link);
    for (const path of [file, link])
      await expect(writeOutput(path, 'x', 'output_path')).rejects.toThrow('not overwritten');
    expect(readFileSync(file, 'utf8')).toBe('precious');
    expect(readdirSync(other)).toEqual([]);
  });

  it('is not written when its folder has become a link', async () => {
    const [folder, other] = [temporaryFolder(), temporaryFolder()];
    mkdirSync(join(folder, 'out'));
    const path = await checkOutputPath('out/a.svg', rulesIn(folder));
    renameSync(join(folder, 'out'), join(folder, 'moved'));
    symlinkSync(other, join(folder, 'out'));
    await expect(writeOutput(path, 'x', 'output_path')).rejects.toThrow('moved or replaced');
    expect(readdirSync(other)).toEqual([]);
  });
});
