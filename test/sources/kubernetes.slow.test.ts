import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { kubernetesSource } from '#sources/kinds/kubernetes/index';
import { drain, sourceContext } from './harness.ts';

const root = mkdtempSync(join(tmpdir(), 'kubectl-'));
afterAll(() => rmSync(root, { recursive: true }));

const WINDOW = { sinceMs: Date.parse('2026-11-02T10:00:00Z'), untilMs: Date.parse('2026-11-02T11:00:00Z') };
const LINE = '2026-11-02T10:00:01.000000000Z hello';

/** A shell script in kubectl's place, with running pods of the given names. `logs` is what it does for that verb. */
function fakeKubectl(logs: string, pods = ['web-0'], version = '', services = `echo '{"items":[]}'`) {
  const folder = mkdtempSync(join(root, 'bin-'));
  const containerStatuses = [{ name: 'app', state: { running: { startedAt: '2026-11-02T10:00:00Z' } } }];
  const items = pods.map((name) => ({
    metadata: { name, namespace: 'shop', uid: 'u' },
    spec: {},
    status: { containerStatuses },
  }));
  const script = `#!/bin/sh
cd ${folder}
echo "$*" >> calls
case "$1 $*" in
  logs*) echo $$ >> pids; ${logs} ;;
  version*) ${version} ;;
  get*pods*) echo '${JSON.stringify({ items })}' ;;
  get*services*) ${services} ;;
  get*) echo '{"items":[]}' ;;
esac`;
  const kubectl = join(folder, 'kubectl');
  writeFileSync(kubectl, script, { mode: 0o755 });
  const read = (name: string) => readFileSync(join(folder, name), 'utf8').trim().split('\n');
  return { options: { kubectl }, calls: () => read('calls'), pids: () => read('pids').map(Number) };
}

const fetchWith = (config: object, request = {}) =>
  drain(kubernetesSource, config, { ...WINDOW, ...request }, process.env);

const logsIn = (files: Record<string, string[]>) =>
  Object.entries(files).flatMap(([name, lines]) => (name.endsWith('.log') ? [lines] : []));

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

describe('the configuration', () => {
  it.each([
    [{ address: 'https://cluster.example' }, /name of a context/],
    [{ options: { namespace: '--all-namespaces' } }, /Expected a name/],
    [{ options: { namespace: 'a,,b' } }, /Expected a name/],
    [{ options: { kubectl: join(root, 'none') } }, /none was not found. Install kubectl/],
    [{ options: { kubectl: root } }, /cannot be run \(EACCES\)/],
    [{ options: { kubectl: 'echo' } }, /did not print the expected JSON/],
  ])('%j is refused', async (config, message) => {
    await expect(fetchWith(config)).rejects.toThrow(message);
  });
});

describe('kubectl', () => {
  it('only reads, and gets the context, the selector and names as values', async () => {
    const { options, calls } = fakeKubectl(`echo '${LINE}'`);
    const { files, missing } = await fetchWith({ address: '-x', options }, { selector: '--raw=/' });
    expect(files['shop_web-0_u/app/0.log']).toEqual([LINE]);
    expect(missing).toEqual([]);
    expect(calls()[1]).toBe('get --context=-x pods --selector=--raw=/ --output=json');
    for (const call of calls())
      expect(call).toMatch(/^get --context=-x |^config --context=-x view |^logs --context=-x .* -- web-0$/);
  });

  it.each(['a=$(id)', 'a=b;c', 'a\0', 'a\nb', 'a'.repeat(5000)])(
    'is not started for selector %#',
    async (selector) => {
      const { options, calls } = fakeKubectl('');
      await expect(fetchWith({ options }, { selector })).rejects.toThrow(/no label has/);
      expect(calls).toThrow(/ENOENT/);
    },
  );

  it.each(['--all-namespaces', '-A', 'a b', 'other'])('is not started for the scope %s', async (scope) => {
    const { options, calls } = fakeKubectl('');
    const config = { options: { ...options, namespace: 'shop' } };
    await expect(fetchWith(config, { scope })).rejects.toThrow(/Expected a name|does not allow/);
    expect(calls).toThrow(/ENOENT/);
  });

  it('cannot wait for input', async () => {
    const { options } = fakeKubectl('read name || { echo "error: EOF" >&2; exit 1; }');
    await expect(fetchWith({ options })).rejects.toThrow('kubectl logs failed: error: EOF.');
  });

  it('fails the fetch if it is killed', async () => {
    const { options } = fakeKubectl(`echo '${LINE}'; kill -9 $$`);
    await expect(fetchWith({ options })).rejects.toThrow('It ended with SIGKILL');
  });

  it.each(['an abort', 'the record limit'])('runs four at a time, and all end with %s', async (cause) => {
    const names = ['a', 'b', 'c', 'd', 'e', 'f'];
    const { options, pids } = fakeKubectl(
      `case "$*" in *' a') echo '${LINE}' ;; *) exec sleep 600 ;; esac`,
      names,
    );
    const controller = new AbortController();
    const config = { name: 'test', kind: 'kubernetes', address: '', options };
    const source = kubernetesSource.open(config, sourceContext(process.env, controller.signal));
    const fetchAll = async () => {
      for await (const { entries } of source.fetch({ ...WINDOW, selector: '', maxRecords: Infinity })) {
        if (!entries.some(({ records }) => records)) continue;
        await vi.waitFor(() => expect(pids()).toHaveLength(4), 240_000);
        if (cause === 'an abort') controller.abort(new Error('stop'));
        else throw new Error('stop');
      }
    };
    await expect(fetchAll()).rejects.toThrow('stop');
    await vi.waitFor(() => expect(pids().filter(isRunning)).toEqual([]), 240_000);
    expect(pids()).toHaveLength(4);
  });
});

describe('a log', () => {
  it('may end without a line feed', async () => {
    const { files, missing } = await fetchWith(fakeKubectl(`printf '${LINE}'`));
    expect(logsIn(files)).toEqual([[LINE]]);
    expect(missing).toEqual([]);
  });

  it('is cut within a line only with a warning', async () => {
    const long = `printf '${LINE}'; head -c 5000000 /dev/zero | tr '\\0' x; echo; echo '${LINE}'`;
    const { files, warnings } = await fetchWith(fakeKubectl(long));
    expect(
      logsIn(files)
        .flat()
        .map(({ length }) => length),
    ).toEqual([4 * 2 ** 20, LINE.length]);
    expect(warnings).toContainEqual(expect.stringContaining('cut at 4 MiB'));
  });

  it('is missing if its machine hangs, and the others still come', async () => {
    const kubectl = fakeKubectl(`case "$*" in *' b') exec sleep 600 ;; *) echo '${LINE}' ;; esac`, [
      'a',
      'b',
    ]);
    const config = { name: 'test', kind: 'kubernetes', address: '', options: kubectl.options };
    const source = kubernetesSource.open(config, sourceContext(process.env));
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const missing = [];
    for await (const page of source.fetch({ ...WINDOW, selector: '', maxRecords: Infinity })) {
      if (page.entries.some(({ records }) => records)) vi.advanceTimersByTime(25_000);
      missing.push(...(page.missing ?? []));
    }
    expect(missing).toEqual([{ what: 'log of shop/b container app', why: 'Nothing came for 25 s.' }]);
  });

  it('fails the fetch within a minute, and is no gap, if the API server is silent too', async () => {
    const { options, calls } = fakeKubectl('exec sleep 600', ['a'], 'exec sleep 600');
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const failure = fetchWith({ options }).catch((error) => error.message);
    for (const [verb, ms] of [
      ['logs', 25_000],
      ['version', 30_000],
    ] as const) {
      const hasBegun = () =>
        existsSync(join(dirname(options.kubectl), 'calls')) && calls().at(-1)?.startsWith(verb);
      while (!hasBegun()) await new Promise(setImmediate);
      vi.advanceTimersByTime(ms);
    }
    expect(await failure).toMatch(/^kubectl version failed: Nothing came for 30 s/);
  });

  it('fails the fetch, and is no gap, after a 429', async () => {
    const limited = fakeKubectl('echo "Error from server (TooManyRequests): try again later" >&2; exit 1');
    await expect(fetchWith(limited)).rejects.toThrow('HTTP 429 (too many requests)');
  });

  it('is not read far beyond the window', async () => {
    const { files } = await fetchWith(
      fakeKubectl(`echo '${LINE}'; exec yes '2026-11-02T12:00:00.000000000Z later'`),
    );
    expect(logsIn(files)).toEqual([[LINE]]);
  });
});

describe('the objects', () => {
  const listIn = (lines: string[] = []) => JSON.parse(lines.join('\n'));

  it('come in a list for each kind, and no Secret is asked for', async () => {
    const { options, calls } = fakeKubectl('');
    const { files } = await fetchWith({ options });
    expect(listIn(files['objects/shop/pods.json']).items).toMatchObject([{ metadata: { name: 'web-0' } }]);
    expect(listIn(files['objects/nodes.json'])).toMatchObject({ kind: 'NodeList', items: [] });
    expect(calls().join()).not.toContain('secret');
  });

  it.each(['Error from server (Forbidden): no', 'error: unexpected EOF'])(
    'of one kind are missing after "%s"',
    async (error) => {
      const { files, missing } = await fetchWith(
        fakeKubectl(`echo '${LINE}'`, ['a'], '', `echo '${error}' >&2; exit 1`),
      );
      expect(missing).toEqual([{ what: 'services in namespace shop', why: expect.stringContaining(error) }]);
      expect(files['objects/shop/services.json']).toBeUndefined();
      expect(logsIn(files)).toEqual([[LINE]]);
    },
  );

  it('fail the fetch, and are no gap, if the API server is gone', async () => {
    const gone = 'echo "connection refused" >&2; exit 1';
    await expect(fetchWith(fakeKubectl('', ['a'], gone, gone))).rejects.toThrow('connection refused');
  });

  it('are left out when a capture of an earlier release is continued', async () => {
    const cursor = { described: '', log: '', logsLeft: 1, sharedNames: [] };
    const { files } = await fetchWith(fakeKubectl(`echo '${LINE}'`), { cursor });
    expect(files).toEqual({ 'shop_web-0_u/app/0.log': [LINE] });
  });
});
