import { describe, expect, it } from 'vitest';
import { eventsOfText } from '../../../src/logs/read-events.ts';
import { canSort, sortedByTime } from '../../../src/old-diagnosis/read/time-filters.ts';
import { analyzeFiles } from '../analyze-files.ts';

const PODS = ['mill-7f9c8d6b5-x2k4q', 'oven-5d8b7c9f4-m7n2p', 'shop-6c7d8f9b2-q4w5z'];
const at = (second: number): string => new Date(Date.UTC(2026, 2, 1, 10) + second * 1000).toISOString();
const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, i) => from + i);
const row = (second: number, pod: string, text = `INFO order ${second} handled`): string =>
  `${at(second)},${pod},${text}`;
const rows = (from: number, to: number, pods = PODS): string[] =>
  range(from, to).flatMap((second) => pods.map((pod) => row(second, pod)));
const csv = (lines: readonly string[]): string => `Timestamp,PodName,Log\n${lines.join('\n')}\n`;

/** Blocks of `size` lines in a fixed scrambled order, as in an export that is ordered by trace id. */
function scrambled(lines: readonly string[], size: number): string[] {
  const blocks = range(0, Math.ceil(lines.length / size));
  const rank = (block: number): number => (block * 7_919) % 101;
  return blocks.sort((a, b) => rank(a) - rank(b)).flatMap((i) => lines.slice(i * size, (i + 1) * size));
}

describe('a file that is out of time order', () => {
  it('is sorted, with a warning and without clock findings', async () => {
    const { findings, warnings } = await analyzeFiles({ 'export.csv': csv(scrambled(rows(0, 193), 15)) });
    expect(findings).toEqual([]);
    expect(warnings).toEqual([expect.stringMatching(/^export\.csv: .* was sorted by time/)]);
  });

  it('is quoted with the line numbers of the file', async () => {
    const crash = row(200, PODS[0] ?? '', 'FATAL java.lang.OutOfMemoryError: Java heap space');
    const text = csv(scrambled([...rows(0, 200), crash, ...rows(200, 260, PODS.slice(1))], 15));
    const { findings } = await analyzeFiles({ 'export.csv': text });
    const quoted = findings[0]?.evidence.find((line) => line.text.includes('OutOfMemoryError'));
    expect(quoted?.line).toBe(text.split('\n').indexOf(crash) + 1);
  });

  it('gives a warning and no clock findings where it is too large to sort', async () => {
    const padding = 'x'.repeat(60_000);
    const lines = range(0, 600).map((second) => `${at(second)} INFO order handled ${padding}`);
    const quiet = [...range(0, 40), ...range(10, 50)].map((second) => row(second, 'INFO').replace(/,/g, ' '));
    const text = [
      ...scrambled(lines, 10).map((line) => `mill | ${line}`),
      ...quiet.map((l) => `oven | ${l}`),
    ];
    const { findings, warnings } = await analyzeFiles({ 'merged.log': `${text.join('\n')}\n` });
    expect(findings.map(({ pattern }) => pattern)).not.toContain('clock-skew');
    expect(warnings).toContainEqual(expect.stringMatching(/^merged\.log: .* could not be sorted/));
  });

  it('is not one in which a clock was stepped back once', async () => {
    const stepped = range(0, 200).flatMap((second) =>
      PODS.map((pod, i) =>
        row(i === 0 && second >= 100 ? second - 45 : second, pod, `INFO order ${second} handled`),
      ),
    );
    const { findings, warnings } = await analyzeFiles({ 'export.csv': csv(stepped) });
    expect(findings[0]?.pattern).toBe('clock-skew');
    expect(warnings?.join()).not.toContain('sorted');
  });
});

describe('sortedByTime', () => {
  it('keeps the order of equal times, and an untimed record behind the one above it', () => {
    const lines: number[] = [];
    const sorter = sortedByTime(({ line }) => lines.push(line));
    const text = [`${at(5)} INFO a`, 'WARN: no time', `${at(1)} INFO b`, `${at(1)} INFO c`];
    for (const [i, line] of text.entries())
      for (const event of eventsOfText(line).events) sorter.add({ ...event, line: i + 1 });
    sorter.end();
    expect(lines).toEqual([3, 4, 1, 2]);
  });

  it('is limited by the number of records too', () => {
    expect(canSort({ bytes: 1_000_000, events: 300_000 })).toBe(false);
  });
});

describe('a node in several export files', () => {
  const namesIn = async (logs: Record<string, string>): Promise<string[]> =>
    (await analyzeFiles(logs)).summary.nodes.map(({ node }) => node).sort();

  it('is one node, without silence or restart at the borders', async () => {
    const logs = Object.fromEntries(range(0, 3).map((i) => [`0${i}.csv`, csv(rows(i * 90, i * 90 + 90))]));
    const { summary, findings } = await analyzeFiles(logs);
    expect(summary.nodes.map(({ node }) => node).sort()).toEqual(PODS);
    expect(findings).toEqual([]);
  });

  it('is not silent in the time between two exports', async () => {
    const { findings } = await analyzeFiles({ 'a.csv': csv(rows(0, 120)), 'b.csv': csv(rows(600, 720)) });
    expect(findings).toEqual([]);
  });

  it('is still silent where it stops and the others go on across a border', async () => {
    const others = PODS.slice(1);
    const { findings } = await analyzeFiles({
      'a.csv': csv([...rows(0, 120), ...rows(120, 150, others)]),
      'b.csv': csv([...rows(150, 180, others), ...rows(180, 300)]),
    });
    expect(findings[0]).toMatchObject({ nodes: [PODS[0]], end: at(180) });
    expect(findings[0]?.start?.slice(0, 19)).toBe(at(119).slice(0, 19));
  });

  it('does not restart when the lines that a later file starts with come again', async () => {
    const [pod = '', ...others] = PODS;
    const job = (second: number): string[] =>
      ['loading recipes', 'weighing flour', 'heating up'].map((text) => row(second, pod, `INFO ${text}`));
    const later = [...job(90), ...rows(91, 120), ...rows(120, 135, others), ...job(135), ...rows(136, 180)];
    const single = await analyzeFiles({ 'a.csv': csv([...rows(0, 90), ...later]) });
    const split = await analyzeFiles({ 'a.csv': csv(rows(0, 90)), 'b.csv': csv(later) });
    expect(split.findings.map(({ title }) => title)).toEqual(single.findings.map(({ title }) => title));
  });

  it('does not restart when its first lines return once in the first file and often later', async () => {
    const job = (second: number): string[] =>
      ['loading recipes', 'weighing flour', 'heating up'].map((text) =>
        row(second, PODS[0] ?? '', `INFO ${text}`),
      );
    const minute = (from: number): string =>
      csv(
        [from, from + 31].flatMap((second) => [...job(second), ...rows(second, second + 31, PODS.slice(1))]),
      );
    const { findings } = await analyzeFiles({
      'a.csv': minute(0),
      'b.csv': minute(62),
      'c.csv': minute(124),
    });
    expect(findings).toEqual([]);
  });

  it('keeps its single record in one of them', async () => {
    const second = [...rows(60, 120, PODS.slice(0, 2)), row(120, PODS[2] ?? '')];
    const { summary } = await analyzeFiles({ 'a.csv': csv(rows(0, 60)), 'b.csv': csv(second) });
    expect(summary.nodes.find(({ node }) => node === PODS[2])?.lines).toBe(61);
  });

  it('is one pod where a file holds no other', async () => {
    const alone = (from: number): string => csv(rows(from, from + 60, PODS.slice(0, 1)));
    expect(await namesIn({ 'a.csv': csv(rows(0, 60)), 'b.csv': alone(60) })).toEqual(PODS);
    expect(await namesIn({ '08_44.csv': alone(0), '08_45.csv': alone(60) })).toEqual(PODS.slice(0, 1));
  });

  it('is not assumed for equal names in single-node logs, or for localhost', async () => {
    const log = (...hosts: string[]): string => csv(rows(0, 60, hosts));
    const later = csv(rows(60, 120, ['vm']));
    expect(await namesIn({ 'east.csv': log('vm'), 'west.csv': later })).toHaveLength(2);
    expect(await namesIn({ 'a.csv': log('localhost', 'a1'), 'b.csv': log('localhost', 'b1') })).toHaveLength(
      4,
    );
  });
});

/** A record a second, each with an id of its own. */
function orders(fromS: number, toS: number, first = 0): string {
  const at = (second: number): string =>
    new Date(Date.parse('2026-01-15T10:00:00Z') + second * 1_000).toISOString();
  return Array.from(
    { length: toS - fromS },
    (_, i) => `${at(fromS + i)} INFO paid order=${1_000 + first + fromS + i}\n`,
  ).join('');
}

describe('rotated files', () => {
  it('count overlapping lines once, with a warning', async () => {
    const { findings, warnings } = await analyzeFiles({
      'shop.log.1': orders(0, 200),
      'shop.log': orders(120, 300),
    });
    expect(findings).toEqual([]);
    expect(warnings).toEqual([expect.stringMatching(/^shop\.log: overlaps .* 80 lines, counted once/)]);
  });

  it.each([
    ['follow each other', orders(200, 300)],
    ['cover the same time with different records', orders(120, 300, 5_000)],
  ])('lose no record if they %s', async (_, later) => {
    const { warnings = [] } = await analyzeFiles({ 'shop.log.1': orders(0, 200), 'shop.log': later });
    expect(warnings.join()).not.toContain('counted once');
  });
});
