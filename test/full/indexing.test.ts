import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CLI } from '../e2e/built-program.ts';
import { temporaryFolder } from '../input/files/temporary-folder.ts';
import { every, service } from '../synthetic/write-log.ts';

const logs = mkdtempSync(join(tmpdir(), 'dsdebug-indexed-'));
afterAll(() => rmSync(logs, { recursive: true }));

/** Runs Node with a cache folder, and returns its output without the random analysis id. */
async function node(args: string[], cache: string, threads = '1'): Promise<string> {
  const env = { ...process.env, DSDEBUG_CACHE: cache, DSDEBUG_THREADS: threads };
  return (await promisify(execFile)(process.execPath, args, { env })).stdout.replace(/an-[0-9a-f]{8}/g, 'id');
}

const ANALYZE = [CLI, 'analyze', '--logs', logs, '--json'];
const filesIn = (folder: string): number =>
  readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile()).length;

/** A module to preload. `code` can replace the functions of `node:fs` and `node:worker_threads`. */
function preload(code: string): string[] {
  const module = `import fs from 'node:fs'; import threads from 'node:worker_threads';
    import { syncBuiltinESMExports } from 'node:module'; ${code}; syncBuiltinESMExports();`;
  return ['--import', `data:text/javascript,${encodeURIComponent(module)}`];
}

let expected: string;
let cachedFiles: number;

beforeAll(async () => {
  // Together just over the size from which logs are indexed.
  const work = every(0.4, 0, 600, `info "item read" "n":#,"note":"${'stock'.repeat(290)}"`);
  const full = every(2, 400, 500, 'error "write failed: no space left on device"');
  writeFileSync(join(logs, 'shop.log'), service('shop')(work));
  writeFileSync(join(logs, 'store.log'), service('store')(work, full));
  const cache = mkdtempSync(join(tmpdir(), 'dsdebug-cache-'));
  expected = await node(ANALYZE, cache);
  cachedFiles = filesIn(cache);
  rmSync(cache, { recursive: true });
});

describe('the index of the built program', () => {
  it('finds a fault in large logs, and is not stored', () => {
    expect(JSON.parse(expected).findings[0]).toMatchObject({ pattern: 'disk-full', culprits: ['store'] });
    // The saved call, and the cache's own files.
    expect(cachedFiles).toBeLessThan(4);
  });

  it('gives the same answer when it is built in two threads', async () => {
    expect(await node(ANALYZE, temporaryFolder(), '2')).toBe(expected);
  });
});

/** Indexes the logs with the compiled modules. Returns the work that it took, and a hash of the tables. */
async function index(cache: string, threads: string, flags: string[] = []) {
  const script = join(temporaryFolder(), 'index.mjs');
  const load = (module: string): string =>
    `await import('${pathToFileURL(join(CLI, '..', `${module}.js`))}')`;
  writeFileSync(
    script,
    `const { findFiles } = ${load('logs/find-files')}, { inferDateOrders } = ${load('logs/times/date-orders')};
    const { indexFiles } = ${load('logs/indexing/index-files')}, { userCache } = ${load('common/cache/cache')};
    const { standardVocabulary } = ${load('old-diagnosis/records/pass/shape-catalog')};
    const files = await inferDateOrders((await findFiles(['.'], { baseFolder: process.argv[2] })).files, undefined, {});
    const { byName, ...work } = await indexFiles(files, { cache: userCache(), kept: () => standardVocabulary().kept });
    const blocks = [...byName.values()].map((index) => index.blocks.map((block) => [block, index.table(block)]));
    const records = (await import('node:crypto')).createHash('sha256').update(JSON.stringify(blocks)).digest('hex');
    console.log(JSON.stringify({ ...work, records }));`,
  );
  return JSON.parse(await node([...flags, script, logs], cache, threads));
}

describe('worker threads', () => {
  let alone: { records: string; delegatedBlocks: number };

  it('take blocks, and give the same tables', async () => {
    alone = await index(temporaryFolder(), '1');
    const together = await index(temporaryFolder(), '2');
    expect([alone.delegatedBlocks, together.records]).toEqual([0, alone.records]);
    expect(together.delegatedBlocks).toBeGreaterThan(2);
  });

  it.each([
    ['may not be started', `threads.Worker = class { constructor() { throw new Error('denied'); } }`],
    ['fail while they load', `if (!threads.isMainThread) throw new Error('broken')`],
  ])('do no harm if they %s', async (_, code) => {
    alone ??= await index(temporaryFolder(), '1');
    expect(await index(temporaryFolder(), '2', preload(code))).toMatchObject({
      delegatedBlocks: 0,
      records: alone.records,
    });
  });
});
