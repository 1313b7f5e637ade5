import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import { allowedFolders, allowedPaths, folderStatus, isAllowed } from '#common/safety/allowed-paths';

const base = realpathSync(mkdtempSync(join(tmpdir(), 'allowed-')));
const logs = join(base, 'logs');
const other = join(base, 'other');
mkdirSync(logs);
mkdirSync(other);
afterAll(() => rmSync(base, { recursive: true }));

afterEach(() => vi.unstubAllEnvs());

const pathsOf = (...args: Parameters<typeof allowedFolders>) =>
  allowedFolders(...args).folders.map(({ path }) => path);

describe('allowedFolders', () => {
  it('prefers the folders of the command line', () => {
    expect(pathsOf([logs], { DSDEBUG_ALLOW: other, CLAUDE_PROJECT_DIR: base })).toEqual([logs]);
  });

  it('takes DSDEBUG_ALLOW where the command line names none, and skips its empty parts', () => {
    const env = { DSDEBUG_ALLOW: [logs, '', other].join(delimiter), CLAUDE_PROJECT_DIR: base };
    expect(pathsOf([], env)).toEqual([logs, other]);
  });

  it('falls back to CLAUDE_PROJECT_DIR, then to the working directory', () => {
    expect(pathsOf([], { DSDEBUG_ALLOW: '', CLAUDE_PROJECT_DIR: other }, logs)).toEqual([other]);
    expect(pathsOf([], {}, logs)).toEqual([logs]);
  });

  it('allows both spellings of a linked folder and resolves against the real one', () => {
    const link = join(base, 'link');
    symlinkSync(logs, link);
    const allowed = allowedFolders([link], {});
    expect(allowedPaths(allowed)).toEqual([logs, link]);
    expect(folderStatus(allowed).baseFolder).toBe(logs);
  });

  it('rejects the root, the home folder and its parents unless the user names them', () => {
    vi.stubEnv('HOME', logs);
    const linkToHome = join(base, 'home-link');
    symlinkSync(logs, linkToHome);
    for (const wide of ['/', base, logs, linkToHome]) {
      for (const allowed of [
        allowedFolders([], {}, wide),
        allowedFolders([], { CLAUDE_PROJECT_DIR: wide }, other),
      ])
        expect(allowed).toMatchObject({
          folders: [],
          rejected: [expect.stringContaining('No folder was given')],
        });
      expect(pathsOf([wide], {})).toEqual([wide]);
      expect(pathsOf([], { DSDEBUG_ALLOW: wide })).toEqual([wide]);
    }
  });

  it('accepts a working directory under the home folder', () => {
    vi.stubEnv('HOME', base);
    expect(pathsOf([], {}, logs)).toEqual([logs]);
  });

  it('expands a leading tilde only', () => {
    vi.stubEnv('HOME', base);
    expect(pathsOf(['~/logs', '~', '~old', 'a/~'], {}, other)).toEqual([
      logs,
      base,
      `${other}/~old`,
      `${other}/a/~`,
    ]);
  });

  it.each([
    [`\${user_config.folders}`, 'placeholder'],
    [`\${HOME}/..`, 'placeholder'],
  ])('rejects %s and does not fall back to another source', (name, problem) => {
    const allowed = allowedFolders([name], { DSDEBUG_ALLOW: logs }, other);
    expect(allowed.folders).toEqual([]);
    expect(folderStatus(allowed)).toEqual({ problems: [expect.stringContaining(problem)] });
  });
});

describe('folderStatus', () => {
  it('allows a named file but not its siblings', () => {
    const file = fileURLToPath(import.meta.url);
    const allowed = allowedFolders([file], {});
    expect(folderStatus(allowed)).toEqual({ baseFolder: join(file, '..'), problems: [] });
    expect([file, join(file, '../other.log')].map(isAllowed(allowedPaths(allowed)))).toEqual([true, false]);
  });

  it('reports a missing folder and skips it as the base until it is created', () => {
    const later = join(base, 'later');
    const allowed = allowedFolders([later, logs], {});
    expect(folderStatus(allowed)).toEqual({
      baseFolder: logs,
      problems: [`${later} (from the command line) does not exist.`],
    });
    mkdirSync(later);
    expect(folderStatus(allowed)).toEqual({ baseFolder: later, problems: [] });
  });
});

describe('isAllowed', () => {
  const mayRead = isAllowed(['/srv/logs', '/data']);

  it.each(['/srv/logs', '/srv/logs/a.log', '/srv/logs/..a/b', '/data/x/y/z'])('allows %s', (path) => {
    expect(mayRead(path)).toBe(true);
  });

  it.each(['/srv', '/srv/logs2/a.log', '/srv/other', '/srv/logs/../other/a.log', '/', '/dat'])(
    'refuses %s',
    (path) => {
      expect(mayRead(path)).toBe(false);
    },
  );

  it('allows everything under the root folder', () => {
    expect(isAllowed(['/'])('/etc/hosts')).toBe(true);
  });

  it('allows nothing where no folder is given', () => {
    expect(isAllowed([])('/srv/logs')).toBe(false);
  });
});
