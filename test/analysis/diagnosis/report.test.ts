import { generateKeyPairSync } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import MarkdownIt from 'markdown-it';
import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '#index';
import type { TimelineChart } from '#reports/charts';
import { renderMarkdownPage } from '#reports/markdown';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { writeFleet } from '../../report-logs.ts';
import { every, service } from '../../synthetic/write-log.ts';
import { diagnoseFiles, logOf } from './diagnose-files.ts';

const session = (name: string) => fileURLToPath(new URL(`../../../sessions/${name}/logs`, import.meta.url));
const markdown = new MarkdownIt({ html: true, linkify: true });

/** The data of the charts of one kind in an HTML page. */
const chartsOf = (html: string, name: string) =>
  [...html.matchAll(new RegExp(`data-chart="${name}"[^>]*><script[^>]*>([^<]*)`, 'g'))].map(([, json]) =>
    JSON.parse(json),
  );

async function report(ending: string, args: object) {
  const report_path = join(temporaryFolder(), `report.${ending}`);
  await analyzeLogs({ ...args, report_path });
  return readFileSync(report_path, 'utf8');
}

/** The states of each lane in their order, with their times in seconds from the start of the logs. */
async function statesOf(args: object) {
  const [{ lanes, views }]: TimelineChart[] = chartsOf(await report('html', args), 'timeline');
  const seconds = (timeMs: number) => Math.round((timeMs - views.at(-1).startMs) / 1000);
  return Object.fromEntries(
    lanes.map(({ node, states }) => [
      node,
      states.map((one) => `${one.state} ${seconds(one.startMs)}-${seconds(one.endMs)}`),
    ]),
  );
}

describe('the Markdown report', () => {
  const paths = [session('etcd-leader-cut-off')];

  it('is a postmortem draft with commands for a person', async () => {
    const text = await report('md', { paths, timezone: 'Europe/Berlin' });
    expect(text.match(/(?<=^## ).*/gm)).toEqual(
      expect.arrayContaining([
        'Summary',
        'Suspects',
        'Timeline',
        'Impact',
        'Root cause',
        'Facts',
        'Episodes',
        'Actions',
        'Appendix',
      ]),
    );
    expect(text).toMatch(/^dsdebug query \S+logs --around etcd\d.log:\d+ .*--timezone Europe\/Berlin$/m);
    expect(text).not.toMatch(/query_logs|analysis_id|\ban-[0-9a-f]{8}/);
  });

  it('has the same words as the HTML report', async () => {
    const words = (html: string) =>
      html
        .replace(/<(script|noscript)[\s\S]*?<\/\1>|<!--.*?-->|<[^>]*>|\[ \]|[\s:]/g, '')
        .replaceAll('&#39;', "'");
    const page = /<main>[\s\S]*<\/main>/.exec(await report('html', { paths }))?.[0] ?? '';
    expect(words(page).length).toBeGreaterThan(5_000);
    expect(words(markdown.render(await report('md', { paths })))).toBe(words(page));
  });

  it('claims no incident for healthy logs, and suggests no command for pasted ones', async () => {
    const text = await report('md', {
      text: '2026-11-02T10:00:00Z INFO started\n2026-11-02T10:00:09Z INFO ready',
    });
    expect(text).toContain('# Log report');
    expect(text).toContain('No root cause was identified.');
    expect(text).not.toContain('```');
  });

  it('says what was not read', async () => {
    const folder = writeFleet(temporaryFolder(), 2);
    writeFileSync(join(folder, 'broken.log.gz'), Buffer.from([0x1f, 0x8b, 8, 0, 1, 2, 3, 4, 5, 6, 7, 8]));
    expect((await report('md', { paths: [folder] })).split('### What was not read')[1]).toContain(
      'broken.log.gz',
    );
  });

  it.each(['a | b', 'a \\| b', '`', '<b>x</b>', '[a](b)', '# h', '- i', '1. i', '**', 'a\\'])(
    'shows %j as text everywhere',
    (text) => {
      const blocks = [
        { paragraph: text },
        { paragraph: ['x ', { strong: text }, ' ', { code: text }] },
        { head: [text, text], table: [[text, { code: text }]] },
        { list: [{ link: text, opens: 'x' }] },
      ];
      const tokens = markdown.parse(renderMarkdownPage({ title: text, blocks }), {});
      const shown = tokens
        .flatMap(({ children }) => children ?? [])
        .filter(({ type }) => !type.startsWith('strong'));
      expect(shown.filter(({ type }) => type !== 'text' && type !== 'code_inline')).toEqual([]);
      expect(shown.map(({ content }) => content).join('')).toBe(`${text}${text}x ${text} ${text.repeat(6)}`);
    },
  );
});

describe('a report of errors that no pattern explains', () => {
  const text = service('api')(
    every(1, 0, 1200, 'info "request done"'),
    every(17, 0.5, 1200, 'error "coupon is unknown"'),
    every(1, 200.5, 260, 'error "invoice lacks a currency"'),
    every(1, 900.5, 1200, 'error "tariff has no zone"'),
  );

  it('lists each episode with its own changes, and the steady errors apart', async () => {
    const parts = (await report('md', { text })).split(/^#+ /m);
    const errorsIn = (part: string) => [...new Set(part.match(/tariff|invoice|coupon/g))].join();
    expect(
      parts
        .filter((part) => /^E\d/.test(part))
        .map(errorsIn)
        .sort(),
    ).toEqual(['invoice', 'tariff']);
    expect(parts.at(-1)).toMatch(/in the background.*coupon is unknown/s);
  });

  it('presents no lead as the cause', async () => {
    const page = await report('md', { text });
    expect(page).toContain('# Incident report: api\n');
    expect(page.match(/.*root.cause.*/gi)).toEqual(['## Root cause', 'No root cause was identified.']);
    expect(chartsOf(await report('html', { text }), 'timeline')[0].lanes[0].isCulprit).toBe(false);
  });
});

it('shows no line of a private key as context', async () => {
  const { privateKey } = generateKeyPairSync('ed25519');
  const body = [
    privateKey.export({ type: 'pkcs8', format: 'der' }).toString('base64'),
    'TeF9wknIp5BgyNVM/aZBU/8=',
  ];
  const key = ['BEGIN', 'END'].map((edge) => `-----${edge} PRIVATE KEY-----`).join(`\n${body.join('\n')}\n`);
  const text = `2026-11-02T10:00:41Z INFO loaded\n${key}\n2026-11-02T10:00:42Z ERROR write failed: No space left on device`;
  const html = await report('html', { text });
  expect(html).toContain('<div>4</div><div><code>[REDACTED]');
  expect(body.filter((line) => html.includes(line))).toEqual([]);
});

describe('the timeline', () => {
  it('shows who led when, the culprit first', async () => {
    const states = await statesOf({ paths: [session('etcd-leader-cut-off')] });
    expect(Object.keys(states)).toEqual(['etcd3', 'etcd1', 'etcd2']);
    expect(states.etcd3).toEqual(['running 0-52', 'leader 2-26']);
    expect(states.etcd1[1]).toBe('leader 26-50');
    expect(states.etcd2).toEqual(['running 0-52']);
  });

  it('tells a crash, a graceful shutdown and a silence apart', async () => {
    const folder = temporaryFolder();
    const write = (node: string, gap: Record<number, string>, from = 100) => {
      const lines = Array.from({ length: 200 }, (_, second) => {
        const message =
          gap[second] ?? (second > from && second < from + 30 ? undefined : `INFO served request ${second}`);
        return message ? `${new Date(Date.UTC(2026, 10, 2, 10, 0, second)).toISOString()} ${message}\n` : '';
      });
      writeFileSync(join(folder, `${node}.log`), lines.join(''));
    };
    const start = 'INFO Starting server version 1.2.3';
    write('crasher', { 0: start, 100: 'FATAL panic: out of range', 130: start });
    write('leaver', { 0: start, 100: 'INFO Received SIGTERM, shutting down', 130: start });
    write('sleeper', { 0: start }, 40);
    const states = await statesOf({ paths: [folder] });
    expect(states.crasher).toContain('down 100-130');
    expect(states.leaver).toEqual(['running 0-100', 'stopped 100-130', 'running 130-199']);
    expect(states.sleeper).toContain('silent 40-70');
  });

  it('counts every record once', async () => {
    const html = await report('html', { paths: [writeFleet(temporaryFolder(), 3)] });
    const [{ views, lanes }]: TimelineChart[] = chartsOf(html, 'timeline');
    const sum = (counts: number[]) => counts.reduce((all, count) => all + count, 0);
    expect(views.map(({ name }) => name)).toEqual(['Incident', 'All logs']);
    expect(lanes.map(({ rates: [, all] }) => [sum(all.lines), sum(all.problems)])).toEqual([
      [620, 20],
      [600, 0],
      [600, 0],
    ]);
  });

  it('covers only the requested time', async () => {
    const [since, until] = ['2026-11-02T10:09:00Z', '2026-11-02T10:10:21Z'];
    const html = await report('html', { paths: [writeFleet(temporaryFolder(), 3)], since, until });
    const [{ views, lanes, spans, marks }]: TimelineChart[] = chartsOf(html, 'timeline');
    const periods = [...views, ...spans, ...lanes.flatMap(({ states }) => states)];
    const times = [
      ...periods.flatMap(({ startMs, endMs }) => [startMs, endMs]),
      ...marks.map(({ timeMs }) => timeMs),
    ];
    expect(Math.min(...times)).toBe(Date.parse(since));
    expect(Math.max(...times)).toBeLessThan(Date.parse(until) + 1000);
    expect(lanes[0].rates.at(-1).problems.reduce((all, count) => all + count)).toBe(11);
  });

  it('is left out, with a reason, if no record has a time', async () => {
    const html = await report('html', { text: 'ERROR write failed: No space left on device' });
    expect(chartsOf(html, 'timeline')).toEqual([]);
    expect(html).toContain('The records have no times');
  });
});

describe('the path of a report', () => {
  const log = logOf(60, (second) => (second === 40 ? 'ERROR write failed' : 'INFO served'));

  it('is named in both formats, and an earlier report is replaced', async () => {
    const report_path = join(temporaryFolder(), 'report.md');
    expect((await diagnoseFiles({ 'api.log': log }, { report_path })).report).toBe(report_path);
    const { page } = await diagnoseFiles({ 'db.log': log }, { report_path, format: 'text' });
    expect(page).toContain(`\nReport: ${report_path}`);
    expect(readFileSync(report_path, 'utf8')).toContain('db.log:41');
  });

  it('is checked before the logs are looked for, and no other file is replaced', async () => {
    const report_path = join(temporaryFolder({ 'notes.md': 'mine' }), 'notes.md');
    await expect(analyzeLogs({ paths: ['missing.log'], report_path })).rejects.toThrow(/report_path/);
    expect(readFileSync(report_path, 'utf8')).toBe('mine');
  });
});
