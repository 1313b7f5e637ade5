// No Loki server is packaged, so these tests use the stand-in, and check it with Loki's own client.
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type LokiRecord, startLoki } from '../sources/loki-stand-in.ts';
import { captureLines } from './support/capture-lines.ts';
import { PROXY_TOKEN, startProxy } from './support/grafana-proxy.ts';
import { INCIDENTS, loadIncident } from './support/incidents.ts';
import { fromConda } from './support/install.ts';
import { fetchFrom, firstFinding } from './support/run.ts';

const selector = '{job="lab"}';

async function lokiWith(
  name: string,
  limits = {},
  labelsOf = (node: string): object => ({ instance: node }),
) {
  const { folder, lines, since, until } = loadIncident(name);
  const records = lines.map(
    ({ node, timeNs, text }): LokiRecord => ({
      labels: { job: 'lab', ...labelsOf(node) },
      timeNs,
      line: text,
    }),
  );
  const server = await startLoki(records, limits);
  onTestFinished(() => server.close());
  return { server, source: `loki:${server.url}`, folder, lines, window: { since, until, selector } };
}

async function logcli(url: string, { since, until }: { since: string; until: string }, ...args: string[]) {
  const program = join(fromConda('loki-logcli'), 'bin/logcli');
  const common = ['query', '--quiet', `--addr=${url}`, `--from=${since}`, `--to=${until}`, '--output=jsonl'];
  const { stdout } = await promisify(execFile)(program, [...common, '--include-common-labels', ...args], {
    env: {},
    maxBuffer: 2 ** 26,
  });
  return stdout
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));
}

afterEach(() => vi.unstubAllEnvs());

describe('the stand-in, read by logcli', () => {
  // Across streams, logcli's own paging can drop lines that have the same time and text, so it pages one stream only.
  it.each([
    [selector, 5000],
    ['{job="lab", instance=~"etcd[3-9]"} |= "raft" != "vote"', 20],
  ])('gives logcli and a fetch the same lines for %s', async (query, maxEntries) => {
    const { server, source, window } = await lokiWith(INCIDENTS[0], { maxEntries, tenant: 'lab' });
    const flags = ['--org-id=lab', '--forward', '--limit=100000', `--batch=${maxEntries}`];
    const theirs = await logcli(server.url, window, ...flags, query);
    const { path } = await fetchFrom(`${source}#tenant=lab`, { ...window, selector: query });
    const expected: Record<string, string[]> = {};
    for (const { labels, line } of theirs) {
      expected[`service=lab/host=${labels.instance}.log`] ??= [];
      expected[`service=lab/host=${labels.instance}.log`].push(line);
    }
    const ours = Object.entries(captureLines(path)).map(([file, lines]) => [
      file,
      lines.map((line) => line.slice(line.indexOf(' ') + 1)),
    ]);
    expect(theirs.length).toBeGreaterThan(40);
    expect(Object.fromEntries(ours)).toEqual(expected);
  });

  it('gives logcli the newest lines by default, and refuses it more than the limit', async () => {
    const { server, window, lines } = await lokiWith(INCIDENTS[0], { maxEntries: 40 });
    const newest = await logcli(server.url, window, '--limit=1', selector);
    expect(newest.map(({ line }) => line)).toEqual([lines.at(-1)?.text]);
    await expect(logcli(server.url, window, '--limit=41', selector)).rejects.toThrow(/max entries limit/);
  });
});

describe('loki', () => {
  const layouts = {
    hosts: (node: string) => ({ instance: node }),
    pods: (node: string) => ({ namespace: 'prod', pod: node, container: 'main', node_name: 'worker-1' }),
    containers: (node: string) => ({ host: `docker-${node.endsWith('1') ? 1 : 2}`, container: `/${node}` }),
  };
  describe.each(Object.entries(layouts))('with the labels of %s', (_, labelsOf) => {
    it.each(INCIDENTS)('gives the same first finding as the files of %s', async (name) => {
      const { source, folder, lines, window } = await lokiWith(name, { maxEntries: 100 }, labelsOf);
      const answer = await fetchFrom(source, window);
      expect(answer).toMatchObject({ complete: true, records: lines.length });
      const expected = await firstFinding(folder);
      expect(expected).toBeDefined();
      expect(await firstFinding(answer.path)).toEqual(expected);
    });
  });

  it('continues a cut fetch to the same capture', async () => {
    const { source, window } = await lokiWith(INCIDENTS[0], { maxEntries: 50 });
    const whole = await fetchFrom(source, window);
    let answer = await fetchFrom(source, { ...window, max_records: 70 });
    expect(answer).toMatchObject({ complete: false, records: 70 });
    while (!answer.complete) answer = await fetchFrom(source, { resume: answer.path, max_records: 70 });
    expect(captureLines(answer.path)).toEqual(captureLines(whole.path));
  });

  it('is incomplete if the server stops in mid-fetch', async () => {
    const { server, source, window } = await lokiWith(INCIDENTS[0], { maxEntries: 50 });
    const answer = await fetchFrom(source, window, { onProgress: () => void server.close() });
    expect(answer.complete).toBe(false);
  });

  it("works behind Grafana's proxy", async () => {
    const { server, window, lines } = await lokiWith(INCIDENTS[0]);
    const proxy = await startProxy(server.url);
    onTestFinished(() => proxy.close());
    await expect(fetchFrom(`loki:${proxy.url}`, window)).rejects.toThrow(/401.*LOKI_BEARER_TOKEN/);
    vi.stubEnv('LOKI_BEARER_TOKEN', PROXY_TOKEN);
    expect(await fetchFrom(`loki:${proxy.url}`, window)).toMatchObject({
      complete: true,
      records: lines.length,
    });
  });
});
