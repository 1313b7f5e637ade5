import {
  appendFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { restoreAnalysis } from '#analysis/diagnosis/restore-analysis';
import { createAnalysisStore } from '#analysis/query/analysis-store';
import { readResource } from '#app/resources/index';
import { analyzeLogsTool } from '#app/tools/analyze-logs';
import type { ToolContext } from '#app/tools/define-tool';
import { matchFailurePatternTool } from '#app/tools/match-failure-pattern';
import { queryLogsTool } from '#app/tools/query-logs';
import { writeCached } from '#common/cache/cache';
import { RecordReader } from '#telemetry/table/record-reader';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

const LOG = [
  '{"time":"2026-01-01T00:00:00Z","level":"info","node":"walrus","msg":"flushed segment"}',
  '{"time":"2026-01-01T00:00:05Z","level":"error","node":"walrus","msg":"write failed: no space left on device"}',
  '',
].join('\n');

let folder: string;
let cache: string;
let server: ToolContext;

/** The context of a process that has just started. */
function restarted(context: Partial<ToolContext> = {}): ToolContext {
  return { baseFolder: '/', analyses: createAnalysisStore(), ...context };
}

beforeEach(() => {
  // The brackets would be a character class in a glob.
  folder = join(temporaryFolder(), 'case[1]');
  cache = temporaryFolder();
  vi.stubEnv('DSDEBUG_CACHE', cache);
  for (const name of ['logs', 'healthy']) {
    mkdirSync(join(folder, name), { recursive: true });
    writeFileSync(join(folder, name, 'a.log'), LOG);
  }
  server = restarted({ baseFolder: folder });
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

async function analyze(args: object = {}, context = server) {
  return (await analyzeLogsTool.handler(analyzeLogsTool.input.parse({ paths: ['logs'], ...args }), context))
    .data;
}

async function analysisId(args: object = {}, context = server): Promise<string> {
  return (await analyze(args, context)).analysis_id;
}

async function query(id: string, context: ToolContext, args: object = {}) {
  return (await queryLogsTool.handler(queryLogsTool.input.parse({ analysis_id: id, ...args }), context)).data;
}

async function match(id: string, context: ToolContext) {
  const tool = matchFailurePatternTool;
  return (await tool.handler(tool.input.parse({ analysis_id: id }), context)).data;
}

function cacheText(): string {
  const paths = readdirSync(cache, { recursive: true, encoding: 'utf8' }).map((name) => join(cache, name));
  return paths.map((path) => (statSync(path).isFile() ? readFileSync(path, 'latin1') : '')).join('');
}

describe('an analysis id', () => {
  it.each(['logs', 'logs/*.log'])('gives the same answers after a restart: %s', async (path) => {
    const id = await analysisId({ paths: [path], timezone: 'Europe/Berlin' });
    expect(await query(id, restarted())).toEqual(await query(id, server));
    expect(await match(id, restarted())).toEqual(await match(id, server));
    expect(await readResource(`dsdebug://analysis/${id}`, restarted())).toContain(`Analysis ${id}.`);
  });

  it('cannot be rebuilt if it was saved with an argument that this release lacks', async () => {
    const request = { paths: [join(folder, 'logs')], not_yet: true };
    writeCached('analysis-call/2/an-1', JSON.stringify({ request, hadNodes: false, version: '' }));
    await expect(restoreAnalysis('an-1', restarted())).rejects.toThrow('a later release');
  });

  it('works after the store has dropped it', async () => {
    const small = restarted({ baseFolder: folder, analyses: createAnalysisStore(1) });
    const id = await analysisId({}, small);
    await analyze({ paths: ['healthy'] }, small);
    expect(small.analyses.get(id)).toBeUndefined();
    expect((await query(id, small)).total).toBe(2);
    await match(id, small);
    expect(small.analyses.list().map((kept) => kept.id)).toEqual([id]);
  });

  it('keeps the time range of a relative call', async () => {
    const now = vi.spyOn(Date, 'now').mockReturnValue(Date.parse('2026-01-01T01:00:02Z'));
    const id = await analysisId({ since: '1h' });
    now.mockRestore();
    const { verdict } = await restoreAnalysis(id, restarted());
    expect(verdict).toContain('no space left');
    const then = vi.spyOn(Date, 'now').mockReturnValue(Date.parse('2026-01-01T01:00:02Z'));
    const before = await restoreAnalysis(
      await analysisId({ until: '1h' }).finally(() => then.mockRestore()),
      restarted(),
    );
    expect(before.verdict).not.toContain('no space left');
  });

  it('warns in every answer if the files have changed', async () => {
    const id = await analysisId();
    appendFileSync(join(folder, 'logs/a.log'), LOG);
    const next = restarted();
    const around = { file: 'a.log', line: 1 };
    for (const answer of [await query(id, next), await query(id, next, { around }), await match(id, next)])
      expect(answer.warnings?.[0]).toMatch(/files have changed/i);
    expect(await readResource(`dsdebug://analysis/${id}`, next)).toContain('files have changed');
  });

  it('is an error if the logs are gone, and a warning if the baseline is', async () => {
    const id = await analysisId({ baseline_paths: ['healthy'] });
    expect((await match(id, restarted())).warnings ?? []).toEqual([]);
    rmSync(join(folder, 'healthy'), { recursive: true });
    expect((await match(id, restarted())).warnings).toEqual([
      expect.stringContaining('without its baseline'),
    ]);
    rmSync(join(folder, 'logs'), { recursive: true });
    await expect(match(id, restarted())).rejects.toThrow(/cannot be rebuilt.*No file matches/);
    await expect(query(id, restarted())).rejects.toThrow('No file matches');
  });

  it('obeys the allowed folders of the server that uses it', async () => {
    const id = await analysisId();
    await expect(query(id, restarted({ mayRead: () => false }))).rejects.toThrow(
      /outside the allowed folders/,
    );
  });

  it('leaves no log text in the cache, not even the nodes asked for', async () => {
    const id = await analysisId({ nodes: ['walrus'] });
    expect(cacheText()).toContain('logs');
    expect(cacheText()).not.toMatch(/walrus|flushed|no space/);
    expect((await match(id, restarted())).warnings).toEqual([expect.stringContaining('for all nodes')]);
  });

  it('leaves no symptom in the cache, and says so when it is rebuilt', async () => {
    const id = await analysisId({ symptom: 'the narwhal cannot pay' });
    expect(cacheText()).toContain('logs');
    expect(cacheText()).not.toContain('narwhal');
    expect((await match(id, restarted())).warnings).toEqual([expect.stringContaining('without its symptom')]);
  });

  it('is not saved for pasted text', async () => {
    const id = await analysisId({ paths: undefined, text: LOG });
    expect((await query(id, server)).total).toBe(2);
    expect(cacheText()).toBe('');
    await expect(query(id, restarted())).rejects.toThrow(/unknown analysis_id.*pasted text.*analyze_logs/);
  });

  it('that is unknown is an error that lists the known ones', async () => {
    const id = await analysisId();
    await expect(query('an-0', server)).rejects.toThrow(`unknown analysis_id "an-0": this session has ${id}`);
  });
});

describe('the fingerprint of an analysis', () => {
  it('is there after its logs are gone', async () => {
    const id = await analysisId();
    rmSync(join(folder, 'logs'), { recursive: true });
    expect(server.analyses.get(id)?.recognition().errors).toEqual([expect.stringContaining('no space left')]);
  });

  it.each([
    [false, true],
    [true, false],
  ])('with isLastCall %s is computed at once: %s', async (isLastCall, isComputed) => {
    vi.stubEnv('DSDEBUG_DB', join(folder, 'none.db'));
    const kept = server.analyses.get(await analysisId({}, { ...server, isLastCall }));
    const reads = vi.spyOn(RecordReader.prototype, 'event');
    expect(kept?.recognition().incidents[0]).toHaveLength(1);
    expect(reads.mock.calls.length === 0).toBe(isComputed);
  });
});

describe('a rebuild', () => {
  it('gives a memory the fingerprint that the first process would', async () => {
    const id = await analysisId();
    const recognition = (await restoreAnalysis(id, restarted())).recognition();
    expect({ ...recognition, lines: undefined }).toEqual({
      ...server.analyses.get(id)?.recognition(),
      lines: undefined,
    });
    expect(recognition.incidents[0]).toMatchObject([{ template: expect.stringContaining('no space left') }]);
  });

  it('can be canceled without failing a parallel call', async () => {
    const id = await analysisId();
    const next = restarted();
    const abort = new AbortController();
    const mayRead = (): boolean => {
      abort.abort();
      return true;
    };
    const calls = [
      restoreAnalysis(id, { ...next, mayRead, signal: abort.signal }),
      restoreAnalysis(id, next),
    ];
    expect((await Promise.allSettled(calls)).map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
  });

  it('is not needed for a query', async () => {
    const next = restarted();
    expect((await query(await analysisId(), next)).total).toBe(2);
    expect(next.analyses.list()).toEqual([]);
  });
});

describe('the same analysis again', () => {
  it('has the same answer under a new id, also with the cache among the logs', async () => {
    vi.stubEnv('DSDEBUG_CACHE', join(folder, 'logs', 'cache'));
    const [first, second] = [await analyze(), await analyze()];
    expect(second.analysis_id).not.toBe(first.analysis_id);
    expect([second.verdict, second.summary]).toEqual([first.verdict, first.summary]);
  });

  it('sees what was appended', async () => {
    await analyze();
    appendFileSync(join(folder, 'logs/a.log'), LOG);
    expect((await analyze()).summary.events).toBe(4);
  });
});
