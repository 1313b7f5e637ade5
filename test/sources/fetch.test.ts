import { execFileSync, spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { UserError } from '#common/user-error';
import { logEntry } from '#formats/captures/log-entry';
import { pruneCaptures } from '#formats/captures/retention';
import { captureSettings } from '#formats/captures/settings';
import { eventsOfText } from '#formats/logs/text-events';
import { parseSources } from '#sources/config';
import { KINDS } from '#sources/kinds/index';
import type { FetchedPage, SourceContext, SourceKind } from '#sources/source';
import { UnknownName } from '#sources/source';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { analyze, fetchFrom, runTool } from '../servers/support/run.ts';

const WINDOW = { since: '2026-11-02T10:00:00Z', until: '2026-11-02T10:10:00Z' };
const PAGES = 5;
const timeNs = BigInt(Date.parse(WINDOW.since)) * 1_000_000n;

/** Runs before each page of the scripted source, and may change it or throw. */
let script: (page: number, context: SourceContext) => Partial<FetchedPage> | undefined | Promise<undefined>;
let folder: string;

const scripted: SourceKind = {
  signal: 'logs',
  selectorHelp: 'Anything.',
  emptyHelp: 'Try another day.',
  options: ['table'],
  scope: 'table',
  open: (_, context) => ({
    check: async () => 'fine',
    async describe({ scope }) {
      if (scope === 'nowhere') throw new UnknownName('There is no such table.');
      const values = ['cart', 'checkout-api', ...Array.from({ length: 300 }, (_, i) => `worker-${i}`)];
      return {
        labels: [{ name: 'app', values: values.map((value, i) => ({ value, count: i === 1 ? 9 : 1 })) }],
        scopes: { name: 'table', values: [{ value: 'logs' }] },
        newestMs: Date.parse(WINDOW.until),
        selector: 'app=*',
      };
    },
    async *fetch({ cursor, selector }) {
      context.identify(context.env.SCRIPTED_SERVER ?? '');
      if (selector.includes('checkout')) return;
      for (let page = Number(cursor?.page ?? 0); page < PAGES; page++) {
        const entries = ['a', 'b'].map((node) =>
          logEntry({ node, timeNs: timeNs + BigInt(page), text: `INFO ${node} served request ${page}` }),
        );
        yield { entries, cursor: { page: page + 1 }, ...(await script(page, context)) };
      }
    },
  }),
};

beforeEach(() => {
  script = () => undefined;
  Object.assign(KINDS, { scripted: async () => scripted });
  vi.stubEnv('DSDEBUG_CACHE', temporaryFolder());
  ({ folder } = captureSettings());
});
afterEach(() => {
  Reflect.deleteProperty(KINDS, 'scripted');
  vi.unstubAllEnvs();
});

const fetch = (args: object = WINDOW, context = {}) => fetchFrom('scripted:place', args, context);
const read = (...path: string[]) => readFileSync(join(...path), 'utf8');
const failAt = (at: number) => (page: number) => {
  if (page === at) throw new UserError('The server went away.');
  return undefined;
};

describe('a fetch', () => {
  it('writes one private file per node, and a manifest', async () => {
    const answer = await fetch({ ...WINDOW, selector: 'app=x' });
    expect(answer).toMatchObject({ signal: 'logs', records: 10, complete: true, reduced: false });
    expect(answer.next_steps).toMatchObject([{ tool: 'analyze_logs', arguments: { paths: [answer.path] } }]);
    const names = readdirSync(answer.path, { recursive: true }) as string[];
    expect(names.sort()).toEqual(['_capture', '_capture/manifest.json', 'a.log', 'b.log']);
    for (const name of ['..', '.', ...names]) expect(statSync(join(answer.path, name)).mode & 0o077).toBe(0);
    expect(JSON.parse(read(answer.path, '_capture/manifest.json')).asked).toEqual({
      since: '2026-11-02T10:00:00.000Z',
      until: '2026-11-02T10:10:00.999Z',
      selector: 'app=x',
    });
    const { verdict, summary } = await analyze(answer.path);
    expect(verdict).not.toContain('Partial');
    expect(summary).toMatchObject({ files: 2, events: 10 });
  });

  it('keeps hostile node names inside the capture and apart', async () => {
    const nodes = [
      '../../x',
      '/etc/passwd',
      '..',
      'A',
      'a',
      'a/b',
      'a_b',
      '-rf',
      '*',
      'nul',
      'é'.repeat(400),
    ];
    script = () => ({ entries: nodes.map((node) => logEntry({ node, timeNs, text: node })), isLast: true });
    const { path } = await fetch();
    const names = readdirSync(path).filter((name) => name !== '_capture');
    expect(new Set(names.map((name) => name.toLowerCase())).size).toBe(nodes.length);
    expect(names.filter((name) => !/^\w[\w.-]{0,130}\.log$/.test(name))).toEqual([]);
    expect(readdirSync(folder)).toEqual([basename(path)]);
  });

  it('is an error that says what to try if nothing matches', async () => {
    script = () => ({ entries: [] });
    await expect(fetch()).rejects.toThrow(/returned no logs from 2026.*Try another day/);
    expect(readdirSync(folder)).toEqual([]);
  });

  it('leaves nothing behind if the source fails at once', async () => {
    script = failAt(0);
    await expect(fetch()).rejects.toThrow('test: The server went away.');
    expect(readdirSync(folder)).toEqual([]);
  });

  it('removes credentials from gaps, warnings and errors', async () => {
    script = (page, { addSecret }) => {
      addSecret('hunter22');
      if (page === 2) throw new Error('bad hunter22');
      return { missing: [{ what: 'hunter22', why: 'hunter22' }], warnings: ['hunter22'] };
    };
    const answer = await fetchFrom('scripted:http://me:hunter22@127.0.0.1', WINDOW);
    expect(answer.missing).toHaveLength(2);
    expect(JSON.stringify(answer) + read(answer.path, '_capture/manifest.json')).not.toMatch(
      /hunter22|127\.0/,
    );
  });

  it('bounds its answer if there are very many gaps', async () => {
    const long = 'word '.repeat(400);
    const many = Array.from({ length: 300 }, (_, index) => `${index} ${long}`);
    script = () => ({ missing: many.map((what) => ({ what, why: long })), warnings: many, isLast: true });
    const answer = await fetch();
    expect(JSON.stringify(answer).length).toBeLessThan(16_000);
    expect(answer.omissions).toMatchObject([{ count: 292 }]);
  });
});

describe('a cut fetch', () => {
  const canceled = () => {
    const controller = new AbortController();
    return fetch(WINDOW, { signal: controller.signal, onProgress: () => controller.abort() });
  };
  const late = () => {
    // The time runs out while the third page is awaited, and no sooner.
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    script = (page, { signal }) =>
      page < 2
        ? undefined
        : new Promise((_, reject) => {
            signal.addEventListener('abort', reject);
            vi.advanceTimersByTime(3_600_000);
          });
    return fetch(WINDOW, { deadlineMs: performance.now() + 3_600_000 }).finally(() => vi.useRealTimers());
  };
  const failed = () => {
    script = failAt(3);
    return fetch();
  };
  const tooLarge = () => {
    vi.stubEnv('DSDEBUG_CAPTURES_MB', String(600 / 2 ** 20));
    return fetch().finally(() => vi.stubEnv('DSDEBUG_CAPTURES_MB', ''));
  };

  it.each([
    ['limit of 4 records', () => fetch({ ...WINDOW, max_records: 4 })],
    ['canceled', canceled],
    ['time budget', late],
    ['went away', failed],
    ['DSDEBUG_CAPTURES_MB', tooLarge],
  ])('says why (%s), and continues to the same files', async (why, cut) => {
    const first = await cut();
    expect(first).toMatchObject({ complete: false, missing: [{ why: expect.stringContaining(why) }] });
    expect((await analyze(first.path)).verdict).toMatch(
      new RegExp(`^Partial result: .*lacks the rest.*${why}`),
    );
    script = () => undefined;
    const second = await fetch(first.next_steps?.[0].arguments);
    expect(second).toMatchObject({ path: first.path, complete: true, records: 10 });
    expect((await analyze(first.path)).verdict).not.toContain('Partial');
    expect(read(first.path, 'a.log')).toBe(read((await fetch()).path, 'a.log'));
    await expect(fetch({ resume: first.path })).rejects.toThrow('nothing to continue');
  });

  it('stays as it was if continuing fails', async () => {
    const { path } = await failed();
    const before = read(path, 'a.log') + read(path, '_capture/manifest.json');
    await expect(fetch({ resume: path })).rejects.toThrow('went away');
    expect(read(path, 'a.log') + read(path, '_capture/manifest.json')).toBe(before);
    expect(readdirSync(folder)).toEqual([basename(path)]);
  });

  it('is not continued with another window, address or folder', async () => {
    const { path } = await failed();
    await expect(fetch({ resume: path, since: '1h' })).rejects.toThrow('keeps the window');
    await expect(fetchFrom('scripted:elsewhere', { resume: path })).rejects.toThrow('another address');
    await expect(fetch({ resume: temporaryFolder() })).rejects.toThrow('must be the path of a capture');
  });

  it('is offered when the sources are listed', async () => {
    const { path } = await canceled();
    expect(await fetch({ source: undefined })).toMatchObject({
      sources: [{ name: 'test', kind: 'scripted', signal: 'logs', selector: 'Anything.' }],
      next_steps: [{ arguments: { resume: path } }],
    });
  });
});

describe('readers of a capture', () => {
  beforeEach(() => {
    script = () => ({ missing: [{ what: 'node c', why: 'no access' }] });
  });

  it('repeat its gaps, also for one of its files', async () => {
    const { path } = await fetch();
    const { verdict } = await analyze(join(path, 'a.log'));
    expect(verdict).toMatch(/^Partial result: the capture from test lacks node c \(no access\)\./);
    expect(await runTool('query_logs', { paths: [path] })).toMatchObject({
      warnings: [expect.stringContaining('lacks node c')],
    });
  });

  it('do not take a damaged or archived one for complete', async () => {
    const { path } = await fetch();
    const archive = join(temporaryFolder(), 'capture.tar');
    execFileSync('tar', ['-cf', archive, '-C', dirname(path), basename(path)]);
    expect((await analyze(archive)).verdict).toMatch(/^Partial result/);
    writeFileSync(join(path, '_capture/manifest.json'), '{');
    expect((await analyze(path)).verdict).toMatch(/^Partial result: the manifest .* cannot be read/);
  });
});

describe('retention', () => {
  it('removes old captures and the oldest that do not fit, but no other folder', async () => {
    const older = await fetch();
    await new Promise((resolve) => setTimeout(resolve, 5));
    const newer = await fetch();
    mkdirSync(join(folder, 'notes'));
    pruneCaptures({ ...captureSettings(), limitBytes: 800 });
    expect([older, newer].map(({ path }) => existsSync(path))).toEqual([false, true]);
    pruneCaptures(captureSettings(), Date.now() + 73 * 3_600_000);
    expect(readdirSync(folder)).toEqual(['notes']);
  });

  it('cleans up after a process that died, and restores what it was replacing', async () => {
    const { path } = await fetch();
    const { pid } = spawnSync(process.execPath, ['-e', '']);
    renameSync(path, join(folder, `.old-${pid}-ab-${basename(path)}`));
    for (const owner of [pid, process.pid]) mkdirSync(join(folder, `.part-${owner}-ab-x`));
    pruneCaptures(captureSettings());
    expect(readdirSync(folder).sort()).toEqual([`.part-${process.pid}-ab-x`, basename(path)]);
  });
});

describe('discovery', () => {
  it('lists the commonest values of every source, and the call that fetches them', async () => {
    const sources = parseSources(['a=scripted', 'b=scriptd'], {});
    const answer = await runTool('fetch_telemetry', { describe: true, ...WINDOW }, { sources });
    const [{ labels, scopes, newest }] = answer.sources;
    expect([labels[0].values[0], labels[0].more]).toEqual(['checkout-api (9)', 262]);
    expect([scopes.values, newest]).toEqual([['logs'], '2026-11-02T10:10:00.000Z']);
    expect(answer.warnings).toEqual([expect.stringContaining('did you mean scripted')]);
    const fetched = await runTool('fetch_telemetry', answer.next_steps[0].arguments, { sources });
    expect(fetched.records).toBe(10);
  });

  it('offers no fetch of a window after the newest record', async () => {
    const answer = await fetch({
      describe: true,
      since: '2026-11-03T10:00:00Z',
      until: '2026-11-03T11:00:00Z',
    });
    expect(answer.next_steps).toBeUndefined();
    expect(answer.summary).toContain('has nothing in this window');
  });

  it('names the nearest values after an empty fetch or an unknown scope', async () => {
    await expect(fetch({ ...WINDOW, selector: 'app=checkout' })).rejects.toThrow(
      'Nearest: app=checkout-api.',
    );
    await expect(fetch({ describe: true, scope: 'nowhere' })).rejects.toThrow(
      'Each table is a "scope": logs.',
    );
  });

  it('refuses a scope that the kind does not have', async () => {
    Object.assign(KINDS, { scripted: async () => ({ ...scripted, scope: undefined }) });
    await expect(fetch({ ...WINDOW, scope: 'logs' })).rejects.toThrow('This source has no "scope"');
  });
});

describe('the configuration', () => {
  it('must name the same server when a fetch is continued', async () => {
    vi.stubEnv('SCRIPTED_SERVER', 'staging');
    const { path } = await fetch({ ...WINDOW, max_records: 2 });
    vi.stubEnv('SCRIPTED_SERVER', 'production');
    await expect(fetch({ resume: path })).rejects.toThrow('another server');
    vi.stubEnv('SCRIPTED_SERVER', 'staging');
    expect(await fetch({ resume: path })).toMatchObject({ records: 10, complete: true });
  });

  it('joins the variable and the flags, which win', () => {
    const env = { DSDEBUG_SOURCES: 'a=scripted:http://x#table=t%201&y=1,2\n b=scripted:y,c=scripted:z' };
    expect(parseSources(['b=scripted'], env)).toMatchObject([
      { name: 'a', kind: 'scripted', address: 'http://x', options: { table: 't 1', y: '1,2' } },
      { name: 'b', kind: 'scripted', address: '', options: {} },
      { name: 'c', kind: 'scripted', address: 'z', options: {} },
    ]);
  });

  it.each([
    [['http://me:hunter22@x'], /^Source 1 of --source is not of the form NAME=KIND:URL/],
    [['a=scriptd:http://me:hunter22@x'], /did you mean scripted/],
    [['a=scripted', 'a=scripted'], /twice/],
  ])('rejects %j without repeating the address', (definitions, message) => {
    const [bad, good] = parseSources([...definitions, 'good=scripted'], {});
    expect(bad.problem).toMatch(message);
    expect(JSON.stringify(bad)).not.toContain('hunter22');
    expect(good.problem).toBeUndefined();
  });

  it('rejects a misspelled option, an address in a call and an unknown name', async () => {
    await expect(fetchFrom('scripted#tabel=x', WINDOW)).rejects.toThrow('did you mean table');
    await expect(fetch({ source: 'x=scripted:http://127.0.0.1' })).rejects.toThrow('never an address');
    await expect(runTool('fetch_telemetry', { source: 'prod' })).rejects.toThrow('None is configured');
  });
});

describe('a stored record', () => {
  it.each([
    [{ text: 'disk is gone', level: 'ERROR' }, 'error'],
    [{ text: 'disk is gone', fields: { trace_id: 'ab', time: 'x' } }, undefined],
    [{ text: '2026-11-02 10:00:00,000 WARN disk is gone\n\tat a.B(C.java:1)\n', level: 'INFO' }, 'warn'],
    [{ text: '2026-11-02 10:00:00,000 WARN disk is gone', fields: { trace_id: 'ab' } }, 'warn'],
  ])('%j is read back as one event', (stored, level) => {
    expect(eventsOfText(logEntry({ node: 'a', timeNs, ...stored }).text).events).toMatchObject([
      { timeMs: Date.parse(WINDOW.since), level, message: 'disk is gone' },
    ]);
  });
});
