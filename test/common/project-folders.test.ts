import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { projectFolders } from '#common/project-folders';

const top = realpathSync(mkdtempSync(join(tmpdir(), 'project-folders-')));
const [a, b, linked] = [join(top, 'a'), join(top, 'b'), join(top, 'linked')];
const [inA, inB] = [join(a, '.dsdebug/memory'), join(b, '.dsdebug/memory')];
for (const path of [inA, inB, linked]) mkdirSync(path, { recursive: true });
symlinkSync(join(a, '.dsdebug'), join(linked, '.dsdebug'));
afterAll(() => rmSync(top, { recursive: true }));

describe('projectFolders', () => {
  it('looks in the base folder, or else in every allowed folder', () => {
    expect(projectFolders({ baseFolder: a }, 'memory')).toEqual([inA]);
    expect(projectFolders({ baseFolder: a }, 'patterns')).toEqual([]);
    expect(projectFolders({ baseFolder: a, roots: [a, top, b] }, 'memory')).toEqual([inA, inB]);
    expect(projectFolders({ baseFolder: a, roots: [] }, 'memory')).toEqual([]);
  });

  it('follows a link only within those folders', () => {
    expect(projectFolders({ baseFolder: linked }, 'memory')).toEqual([]);
    expect(projectFolders({ baseFolder: linked, roots: [linked, a] }, 'memory')).toEqual([inA]);
  });
});
