import { symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, it } from 'vitest';
import { GroupedWarnings } from '#common/errors';
import { collectPaths } from '#formats/files/collect-paths';
import { globUnder, parseGlob } from '#formats/files/glob-pattern';
import { temporaryFolder } from './temporary-folder.ts';

function matches(glob: string, path: string): boolean {
  return parseGlob(glob).some(({ base, match }) => path.startsWith(base) && match(path.slice(base.length)));
}

describe('parseGlob', () => {
  it.each([
    ['/logs/*.log', '/logs/a.log'],
    ['/logs/**/*.log', '/logs/a.log'],
    ['/logs/**/*.log', '/logs/x/y/a.log'],
    ['/logs/**', '/logs/x/a'],
    ['/*/a?.log', '/x/a1.log'],
    ['/logs/node[1-3].log', '/logs/node2.log'],
    ['/logs/node[!1-3].log', '/logs/node4.log'],
    ['/logs/{a,b{1,2}}.log', '/logs/b2.log'],
    ['/logs/{a,b}/x.log', '/logs/b/x.log'],
    ['/logs/node{1..3}.log', '/logs/node3.log'],
    ['/logs/\\[a].*', '/logs/[a].log'],
    ['/logs/.*', '/logs/.hidden'],
    ['/logs/**/b/**/*.log', '/logs/a/b/c/d.log'],
    ['/logs/a*b*c', '/logs/aXbbYc'],
    ['/logs/{a}.*', '/logs/{a}.log'],
    ['/logs/\\{a,b\\}.*', '/logs/{a,b}.log'],
  ])('%s matches %s', (glob, path) => {
    expect(matches(glob, path)).toBe(true);
  });

  it.each([
    ['/logs/*.log', '/logs/x/a.log'],
    ['/logs/*', '/logs/.hidden'],
    ['/logs/?hidden', '/logs/.hidden'],
    ['/logs/**/*.log', '/logs/.git/a.log'],
    ['/logs/node[1-3].log', '/logs/node4.log'],
    ['/logs/{a,b}.log', '/logs/c.log'],
    ['/logs/a?.log', '/logs/a.log'],
    ['/logs/*.log', '/other/a.log'],
    ['/logs/\\*.log?', '/logs/a.log1'],
  ])('%s does not match %s', (glob, path) => {
    expect(matches(glob, path)).toBe(false);
  });

  it('takes the folder before the first wildcard as base', () => {
    expect(parseGlob('/a/b\\[1]/c*/d')[0]?.base).toBe('/a/b[1]/');
    expect(parseGlob('/*')[0]?.base).toBe('/');
  });

  it('stays quick on a pattern made to backtrack and on braces made to explode', () => {
    expect(matches(`/${'*a'.repeat(60)}b`, `/${'a'.repeat(255)}`)).toBe(false);
    expect(parseGlob(`/${'{a,b}'.repeat(40)}*`).length).toBeLessThanOrEqual(1000);
  });
});

describe('a glob on Windows', () => {
  const basesOf = (glob: string): string[] => parseGlob(glob, true).map(({ base }) => base);

  it.each([
    ['C:\\work', '\\\\nas\\share\\logs\\*.log', '//nas/share/logs/'],
    ['C:\\work', '//nas/share/*.log', '//nas/share/'],
    ['C:\\work', '\\\\?\\UNC\\nas\\share\\logs\\*.log', '//nas/share/logs/'],
    ['C:\\work', '\\\\?\\D:\\logs\\*.log', 'D:/logs/'],
    ['C:\\work', '\\\\.\\D:\\logs\\*.log', 'D:/logs/'],
    ['C:\\work', '\\\\?\\Volume{26a21bda}\\logs\\*.log', '//?/Volume{26a21bda}/logs/'],
    ['C:\\work', '\\\\wsl$\\Ubuntu\\var\\log\\*.log', '//wsl$/Ubuntu/var/log/'],
    ['C:\\work', 'D:\\*.log', 'D:/'],
    ['C:\\work', 'C:logs\\*.log', 'C:/work/logs/'],
    ['D:\\work', '\\logs\\*.log', 'D:/logs/'],
    ['D:\\work', '..\\..\\*.log', 'D:/'],
    ['\\\\nas\\share\\logs', '*.log', '//nas/share/logs/'],
    ['\\\\nas\\share\\logs', '\\old\\*.log', '//nas/share/old/'],
    ['\\\\nas\\share\\logs', '..\\..\\..\\*.log', '//nas/share/'],
    ['\\\\?\\UNC\\nas\\share\\logs', '*.log', '//nas/share/logs/'],
    ['C:\\run [1] (x86) {a,b}', '*.log', 'C:/run [1] (x86) {a,b}/'],
  ])('in %s, %s looks into %s, also when it is given again', (folder, given, base) => {
    const glob = globUnder(folder, given, true);
    expect(basesOf(glob)).toEqual([base]);
    expect(globUnder('E:\\elsewhere', glob, true)).toBe(glob);
    expect(['a.log', 'A.LOG', 'a.txt'].map((name) => parseGlob(glob, true)[0]?.match(name))).toEqual([
      true,
      true,
      false,
    ]);
  });

  it('can name several servers', () => {
    expect(basesOf(globUnder('C:\\', '\\\\node{1,2}\\logs\\*.log', true))).toEqual([
      '//node1/logs/',
      '//node2/logs/',
    ]);
  });

  it('is the only one in which two slashes begin a share', () => {
    expect(parseGlob(globUnder('/work', '//var/*/a.log', false), false)[0]?.base).toBe('/var/');
  });
});

describe('a glob on disk', () => {
  async function select(glob: string, baseFolder: string): Promise<string[]> {
    const mayRead = (path: string): boolean => path.startsWith(baseFolder);
    const options = { baseFolder, mayRead, maxFiles: 99, problems: new GroupedWarnings() };
    const { candidates } = await collectPaths([glob], options);
    return Array.from(candidates.values(), ({ path }) => relative(baseFolder, path)).sort();
  }

  it('takes the name of the base folder literally', async () => {
    const folder = temporaryFolder({
      'a[1]{x,y}*/n1/a.log': '',
      'a[1]{x,y}*/n2/a.log': '',
      'a1x/n1/b.log': '',
    });
    for (const glob of ['*/*.log', 'n{1,2}', 'n{1..2}/a.log', 'n?/'])
      expect(await select(glob, join(folder, 'a[1]{x,y}*'))).toEqual(['n1/a.log', 'n2/a.log']);
  });

  it('matches the name of a link, ends in a loop of links, and follows none to the outside', async () => {
    const folder = temporaryFolder({ 'v2/logs/a.log': '' });
    symlinkSync(join(folder, 'v2'), join(folder, 'current'));
    symlinkSync(folder, join(folder, 'v2/loop'));
    symlinkSync(temporaryFolder({ 'logs/secret.log': '' }), join(folder, 'out'));
    expect(await select('**/current/logs/*.log', folder)).toEqual([
      expect.stringMatching(/current\/logs\/a\.log$/),
    ]);
    expect(await select('**/*.log', folder)).toHaveLength(1);
    for (const glob of ['out/logs/*.log', '../*/logs/*.log', '{v2,..}/*'])
      await expect(select(glob, folder)).rejects.toThrow('outside the allowed folders');
  });
});
