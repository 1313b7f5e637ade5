import { describe, expect, it } from 'vitest';
import { logOf, timeAt } from '../../analysis/diagnosis/diagnose-files.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { startServer, textOf } from '../start-server.ts';

type Files = Record<string, string>;

/** A recorded test that does twenty jobs. It fails if it has a last line. */
function testRun(folder: string, number: number, failure?: string, noise?: string): Files {
  const [start, end] = [30 * number, 30 * number + 21];
  const log = logOf(end, (second) => {
    if (second < start) return false;
    if (second === end - 1) return failure !== undefined && failure;
    return [`INFO job added id=job-${second}`, noise !== undefined && second % 4 === 0 && noise];
  });
  const manifest = {
    format: 1,
    command: ['npm', 'test'],
    started_at: timeAt(start),
    ended_at: timeAt(end),
    complete: true,
    run: number,
    command_log: 'npm.log',
    command_started_at: timeAt(start),
    command_ended_at: timeAt(end),
    exit_status: failure === undefined ? 0 : 1,
  };
  return { [`${folder}/npm.log`]: log, [`${folder}/dsdebug-recording.json`]: JSON.stringify(manifest) };
}

const testRuns = (folder: string, count: number, failure?: string, noise?: string): Files =>
  Object.assign(
    {},
    ...Array.from({ length: count }, (_, i) => testRun(`${folder}/run-0${i + 1}`, i + 1, failure, noise)),
  );

async function setUp(files: Files) {
  const { call } = await startServer(temporaryFolder(files));
  const data = async (name: string, args: object) => {
    const result = await call(name, args);
    expect(result.isError, textOf(result)).not.toBe(true);
    return result.structuredContent;
  };
  const analyze = (path: string, args: object = {}) =>
    data('analyze_logs', { paths: [path], format: 'fields', ...args });
  const remember = async (path: string, args: object = {}) =>
    data('memory_create', {
      content: 'Fix: upgraded.',
      links: [{ to: (await analyze(path, args)).analysis_id }],
    });
  return { analyze, remember };
}

const LEFT = 'ERROR left active after a graceful close: job-4';
const NOISE = 'ERROR cannot reach the metrics gateway, will try again';

describe('a memory of a failure that every earlier run has', () => {
  const files = {
    ...testRuns('before', 3, LEFT, NOISE),
    ...testRuns('after', 4, undefined, NOISE),
    ...testRun('once', 1, LEFT, NOISE),
    ...testRuns('often', 4, LEFT, NOISE),
    ...testRun('other', 1, 'ERROR the queue is not empty at the end', NOISE),
  };

  it('is recalled from its verification when the failure returns, once or in each run', async () => {
    const { analyze, remember } = await setUp(files);
    const { id, warnings } = await remember('after', { before_paths: ['before'] });
    expect(warnings).toBeUndefined();
    for (const path of ['once', 'often'])
      expect((await analyze(path)).memories, path).toMatchObject([{ id }]);
  });

  it('is not recalled by the errors that the fix left', async () => {
    const { analyze, remember } = await setUp(files);
    await remember('after', { before_paths: ['before'] });
    for (const path of ['after', 'other']) expect((await analyze(path)).memories, path).toBeUndefined();
  });

  it('is recalled from the analysis of the failed runs', async () => {
    const { analyze, remember } = await setUp({
      ...testRuns('before', 3, LEFT),
      ...testRun('once', 1, LEFT),
    });
    const { id } = await remember('before');
    expect((await analyze('once')).memories).toMatchObject([{ id, score: 1 }]);
  });

  it('is recalled for a service that had the error throughout', async () => {
    const service = (isBroken: boolean) =>
      logOf(300, (i) => [
        `INFO job added id=job-${i}`,
        isBroken && i % 10 === 0 && `ERROR invoice ${i} has no tax rate`,
      ]);
    const { analyze, remember } = await setUp({
      'before/a.log': service(true),
      'after/a.log': service(false),
    });
    const { id } = await remember('after', { before_paths: ['before'] });
    expect((await analyze('before')).memories).toMatchObject([{ id }]);
    expect((await analyze('after')).memories).toBeUndefined();
  });

  it('comes with a warning if no line tells the failure', async () => {
    const { remember } = await setUp(testRuns('before', 3, 'INFO job added id=job-0'));
    expect((await remember('before')).warnings).toEqual([
      expect.stringContaining('is unlikely to be recognized'),
    ]);
  });
});

describe('another failure of the same test', () => {
  const failure = (text: string) => `ERROR [test] failed with AssertionError: ${text}`;
  const stored = failure('child 035c63e7 of the chain is deferred, parent is finished');
  const recalled = async (now: string, former: string = stored) => {
    const { analyze, remember } = await setUp({ ...testRun('stored', 1, former), ...testRun('now', 2, now) });
    await remember('stored');
    return (await analyze('now')).memories?.[0];
  };

  it.each([
    failure('child 9576a838 of the chain is None, parent is finished'),
    failure('child 9576a838 of the chain is not deferred, parent is finished'),
    failure('child 9576a838 of the chain is finished, parent is deferred'),
    stored.replace('AssertionError', 'TimeoutError'),
  ])('is offered with a lower score, and with the former words: %s', async (now) => {
    const { score, why } = await recalled(now);
    expect(score).toBeLessThan(0.8);
    expect(why).toMatch(/in other words; it had ".*is deferred, parent is finished/);
  });

  it.each([
    [
      "the job of the chain has no result: KeyError: 'user'",
      "the job of the chain has no result: KeyError: 'order'",
    ],
    ['the state of the job is wrong: status=deferred', 'the state of the job is wrong: status=failed'],
    [
      'the count of the jobs is wrong: assert left > right',
      'the count of the jobs is wrong: assert left < right',
    ],
  ])('is not certain for %j and %j', async (former, now) => {
    expect((await recalled(failure(now), failure(former)))?.score ?? 0).toBeLessThan(1);
  });

  it.each([
    ['the worker exited with code 137', 'the worker exited with code 2', '137'],
    ['expected status 200, got 503', 'expected status 200, got 401', '200 503'],
    ['cannot write the file: errno=28', 'cannot write the file: errno=13', '28'],
  ])('tells %j from %j, but not from itself', async (former, now, codes) => {
    const { score, why } = await recalled(failure(now), failure(former));
    expect(score).toBeLessThan(0.8);
    expect(why).toContain(`with other codes; it had ${codes} in`);
    expect(await recalled(failure(former), failure(former))).toMatchObject({ score: 1 });
  });

  it('is certain if only counts and durations differ', async () => {
    const exited = (n: number) => failure(`worker ${n} exited with code 137 after ${n} ms and ${n} jobs`);
    expect(await recalled(exited(503), exited(401))).toMatchObject({ score: 1 });
  });

  it('is certain if only ids differ', async () => {
    expect(await recalled(stored.replace('035c63e7', '9576a838'))).toMatchObject({ score: 1 });
  });
});
