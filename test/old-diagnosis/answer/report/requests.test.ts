import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../../../src/index.ts';
import type { Points, RequestChart, Sparkline } from '../../../../src/pages/charts.ts';
import { temporaryFolder } from '../../../input/files/temporary-folder.ts';
import { generate, type ScenarioName, writeFiles } from '../../../requests/telemetry/generate.ts';
import { chartsOf } from './charts-of.ts';

async function reports(name: ScenarioName, only?: string, edit = (text: string) => text) {
  const { files, truth } = generate(name, { seed: 1 });
  const [logs, out] = [temporaryFolder(), temporaryFolder()];
  writeFiles(logs, only ? { [only]: edit(files[only]) } : files);
  const write = async (ending: string) => {
    const report_path = join(out, `report.${ending}`);
    await analyzeLogs({ paths: [logs], report_path });
    return readFileSync(report_path, 'utf8');
  };
  return { html: await write('html'), markdown: await write('md'), truth };
}

const highest = (points: Points, fromMs = 0, toMs = Infinity) =>
  Math.max(...points.map(([timeMs, value]) => (timeMs >= fromMs && timeMs < toMs ? (value ?? 0) : 0)));

describe('a report of requests', { timeout: 120_000 }, () => {
  it('draws a faulty release against the other instances, after its rollout', async () => {
    const { html, markdown, truth } = await reports('partial-rollout');
    const [{ groups, during, deploymentsMs, problem }]: RequestChart[] = chartsOf(html, 'requests');
    const [release, others] = groups;
    expect(problem).toBe('failed');
    expect(Math.abs(during.startMs - truth.onsetMs)).toBeLessThan(300_000);
    expect(deploymentsMs[0]).toBeLessThan(during.startMs);
    expect([highest(release.share, 0, during.startMs), highest(others.share)]).toEqual([0, 0]);
    expect(highest(release.share)).toBeGreaterThan(40);
    expect(markdown).toMatch(
      /\| `service.version=2.5.0-rc1` \(selected\) \| \*\*\d\d%.* \| \*\*0%\*\* \(0 of/,
    );
    expect(markdown).toMatch(/\| selected \| during \| [\d.]+ \| \d\d% \| \d+ ms \| \d+ ms \|/);
    expect(markdown).toMatch(
      /It reaches\*\*\n\n- gateway POST.*What stayed flat.*## Services.*\| gateway \| 6000 /s,
    );
    expect(html).toMatch(/<a href="#line-\d+">logs.jsonl:/);
    expect(html).not.toMatch(/<a href="#line-\d+">traces.jsonl:|could not be read/);
  });

  it('has a row for each attribute of a split, and says nothing of logs for spans alone', async () => {
    const { html, markdown } = await reports('two-attributes', 'traces.jsonl');
    const [[wide], [narrow, rest]] = chartsOf(html, 'shares');
    expect(narrow).toBeGreaterThan(wide);
    expect(wide).toBeGreaterThan(rest);
    expect(chartsOf(html, 'timeline')).toEqual([]);
    expect(markdown).toMatch(/based on \d+ spans in 1 file/);
    expect(html).not.toMatch(/\b0 (records|nodes)|have no times|could not be read/);
  });

  it('masks the value of a secret attribute', async () => {
    const { truth } = generate('slow-segment', { seed: 1 });
    const [[name, [value]]] = Object.entries(truth.where);
    const { html, markdown } = await reports('slow-segment', 'traces.jsonl', (text) =>
      text.replaceAll(`"${name}"`, '"app.password"').replaceAll(`"${value}"`, '"hunter2hunter2"'),
    );
    const [{ groups, during }]: RequestChart[] = chartsOf(html, 'requests');
    expect(highest(groups[0].p95)).toBeGreaterThan(2 * highest(groups[0].p95, 0, during.startMs));
    expect(markdown).toMatch(/\| `app.password=\[REDACTED\]/);
    expect(html + markdown).not.toContain('hunter2');
  });

  it('draws traffic that stops down to zero', async () => {
    const { html } = await reports('entry-stops', 'traces.jsonl');
    const [{ groups, during, endMs }]: RequestChart[] = chartsOf(html, 'requests');
    expect(during.endMs).toBe(endMs);
    expect(highest(groups[0].rate)).toBeGreaterThan(3);
    expect(groups[0].rate.at(-1)[1]).toBe(0);
  });

  it('has the services and no charts of requests if nothing is wrong', async () => {
    const { html, markdown } = await reports('healthy', 'traces.jsonl');
    expect(chartsOf(html, 'requests')).toEqual([]);
    expect(markdown).toMatch(/# Telemetry report.*No impact was found.*\| gateway \| 6000 \| 100 /s);
  });

  it('gives the metrics of an episode a sparkline, and lists them once', async () => {
    const { html, markdown } = await reports('pool-saturation', 'metrics.jsonl');
    const [{ points, during }]: Sparkline[] = chartsOf(html, 'sparkline');
    expect(highest(points, during.startMs)).toBeGreaterThan(highest(points, 0, during.startMs));
    expect(markdown).toMatch(/### E1.*\| `db.client.connection.pending_requests rose/s);
    expect(markdown).not.toMatch(/metrics.jsonl:1.*pending_requests|## Services|## Timeline|\b0 records/);
  });
});
