// Every tool that quotes its input does so verbatim, and counts a word as grep does.
import { globSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { firstOfEach } from '#common/collections';
import { isStackLine } from '#formats/logs/stack-trace';
import {
  analyzeMetrics,
  checkHistory,
  compareState,
  findDifferences,
  matchFailurePattern,
  queryLogs,
  querySql,
  reconstructTrace,
} from '#index';
import { diagnoseFiles, logOf, timeAt } from '../analysis/diagnosis/diagnose-files.ts';
import { randomFrom } from '../analysis/diagnosis/random.ts';
import { startServer } from '../app/start-server.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import {
  citedTexts,
  grepCount,
  isVerbatim,
  type Logs,
  type Quote,
  readLogs,
  recordRows,
  sentenceQuotes,
} from './check-quotes.ts';

const ROOT = join(import.meta.dirname, '../..');
/** Of each system, one recording: its others have the same formats. */
const RECORDINGS = firstOfEach(
  ['sessions', 'test/bug-reports', 'test/golden'].flatMap((set) =>
    globSync(`${set}/*/logs`, { cwd: ROOT }).sort(),
  ),
  (path) => basename(dirname(path)).split('-')[0],
);

/** Errors that are too long to be quoted whole, of parts that a shortening could tear apart. */
function longErrors(seed: number): string {
  const random = randomFrom(seed);
  const parts = [
    (i: number) => `members${i}=[${i}, 1, 0]`,
    (i: number) => `state${i}=not ready`,
    (i: number) => `part${i}=Part(topic='orders', index=${i}, leader=0)`,
    (i: number) => `note${i}="a \\"b\\" c=d"`,
    (i: number) => `trace_id=4bf92f3577b34da${i % 10} and`,
    (i: number) => `org.acme.store.Ledger${i}Exception: late`,
    (i: number) => `at org.acme.Store.save(Store.java:${i})`,
    (i: number) => `size${i}=7      [region=eu-${i}]`,
  ];
  const errors = ['plan', 'vote', 'lease', 'batch'].map(
    (noun) => `${noun} was refused ${Array.from({ length: 40 }, (_, i) => parts[random(8)](i)).join(' ')}`,
  );
  return logOf(200, (s) => [`INFO tick on shard-${s % 3}`, s >= 190 && `ERROR ${errors[s % 4]}`]);
}

/** The rarest word with a letter and a digit, which a symptom could name. */
function rareId(logs: Logs): string {
  const ids = [...logs.values()].flat().flatMap((line) => line.match(/(?<= )[a-z]{2,}-?\d+(?= )/g) ?? []);
  return [...Map.groupBy(ids, (id) => id)].sort(([, a], [, b]) => a.length - b.length)[0]?.[0] ?? '';
}

/** A row about an order quotes a second record, with its place. */
function eachPlace(quote: Quote): Quote[] {
  const [, first, text, file, line] = /^(.*) \| (.*) \((\S+):(\d+)\)$/.exec(quote.text) ?? [];
  return first === undefined
    ? [quote]
    : [
        { ...quote, text: first },
        { text, file, line: Number(line) },
      ];
}

/** @param isCompared whether to compare its first file with the others, which takes the longest */
async function expectTrueQuotes(folder: string, isCompared = false): Promise<void> {
  const [logs, options, paths] = [readLogs(folder), { baseFolder: folder }, ['.']];
  const id = rareId(logs);
  const { page, context: _, ...fields } = await diagnoseFiles({}, { symptom: `${id} fails` }, options);
  const rows = recordRows(page);
  const { lines = [] } = await queryLogs({ paths, format: 'lines', limit: 40 }, options);
  const [firstFile, ...otherFiles] = logs.keys();
  const listed = lines.flatMap((row) => {
    const [, file = firstFile, line, text] = /^(?:(\S+):)?(\d+):? (.*)$/.exec(row) ?? [];
    return { file, line: Number(line), text: text.replace(/ \((?:x\d|\+\d)[^()]*\)$/, '') };
  });
  const excerpt = rows.slice(0, 8).map(({ file, line }) => logs.get(file)?.[line - 1]);
  const { matches = [] } = await matchFailurePattern({ logs: excerpt.join('\n') || 'none' }, options);
  const compared = { paths: [firstFile], baseline_paths: otherFiles };
  const quotes: Quote[] = [
    ...sentenceQuotes(page),
    ...citedTexts(fields),
    ...citedTexts(await queryLogs({ paths, limit: 30 }, options)),
    ...citedTexts(
      isCompared && otherFiles.length > 0 ? await findDifferences(compared, options) : {},
    ).flatMap(eachPlace),
    ...matches.flatMap(({ matched = [] }) => matched.map(({ quote }) => ({ text: quote }))),
  ];
  expect(quotes.length).toBeGreaterThan(5);
  expect(quotes.filter((quote) => !isVerbatim(quote, logs))).toEqual([]);
  // A row starts with up to five words of its own, such as a time, a level and a node.
  const hasQuote = (row: Required<Quote>, separator: string, most: number): boolean =>
    Array.from({ length: most + 1 }, (_, words) =>
      row.text.split(separator).slice(words).join(separator),
    ).some((text) => text !== '' && isVerbatim({ ...row, text }, logs));
  expect(rows.filter((row) => !hasQuote(row, ': ', 1))).toEqual([]);
  expect(listed.filter((row) => !hasQuote(row, ' ', 3))).toEqual([]);
  expect(sentenceQuotes(fields.verdict).filter(({ text }) => isStackLine(text))).toEqual([]);

  const [, named] = / is in ([\d,]+) line/.exec(page) ?? [];
  const having = grepCount(new RegExp(id, 'i'), logs);
  if (named !== undefined) expect(Number(named.replaceAll(',', ''))).toBe(having);
  for (const { notes, file, line } of rows)
    for (const [, word, count] of notes.matchAll(/(?:\(|, )(\S+) ([\d,]+)x(?=[,) ])/g)) {
      // The row's count is of its own kind and time, so all files together have at least as many.
      const whole = new RegExp(`(?<!\\w)${RegExp.escape(word)}(?!\\w)`);
      if (word.includes('REDACTED')) continue;
      expect(grepCount(whole, logs), `${word} at ${file}:${line}`).toBeGreaterThanOrEqual(
        Number(count.replaceAll(',', '')),
      );
    }
}

describe('the answers of all tools', () => {
  it.each(RECORDINGS)('quote %s verbatim', (recording) =>
    expectTrueQuotes(join(ROOT, recording), recording.startsWith('sessions')),
  );

  it.each([1, 2, 3])('quote long errors verbatim, seed %i', (seed) =>
    expectTrueQuotes(temporaryFolder({ 'api.log': longErrors(seed) })),
  );

  it('quote the longest messages verbatim in SQL', async () => {
    const baseFolder = join(ROOT, 'test/bug-reports');
    const sql =
      'SELECT file, line, message FROM logs GROUP BY file ORDER BY max(length(message)) DESC LIMIT 15';
    const { rows = [] } = await querySql({ paths: ['*/logs/*'], sql }, { baseFolder });
    const logs = readLogs(baseFolder);
    expect(rows).toHaveLength(15);
    expect(rows.filter(([file, line, text]) => !isVerbatim({ file, line, text }, logs))).toEqual([]);
  });

  it('quote the errors of spans verbatim', async () => {
    const folder = join(ROOT, 'sessions/orders-payment-killed/traces');
    const { page } = await diagnoseFiles({}, {}, { baseFolder: folder });
    const { verdict = '' } = await reconstructTrace({ paths: ['.'] }, { baseFolder: folder });
    const quotes = Array.from(`${page}\n${verdict}`.matchAll(/"([^"\n]+)"/g), ([, text]) => ({ text }));
    expect(quotes).not.toEqual([]);
    expect(quotes.filter((quote) => !isVerbatim(quote, readLogs(folder)))).toEqual([]);
  });

  it.each([
    [
      'a recording',
      () =>
        Object.fromEntries(
          [...readLogs(join(ROOT, 'sessions/etcd-disk-full/logs'))].map(([name, lines]) => [
            name,
            lines.join('\n'),
          ]),
        ),
    ],
    ['long errors', () => ({ 'api.log': longErrors(1) })],
  ])('quote %s verbatim from the memory', async (_, readFiles) => {
    const folder = temporaryFolder(readFiles());
    const logs = readLogs(folder);
    const { call } = await startServer(folder);
    const data = async (name: string, args: object) => (await call(name, args)).structuredContent;
    const analyze = () => data('analyze_logs', { paths: [...logs.keys()], format: 'fields' });
    const first = await analyze();
    const evidence = citedTexts(first).slice(0, 3);
    const links = [{ to: first.analysis_id }];
    const { id } = await data('memory_create', { content: 'Writes were refused.', evidence, links });
    const kept = citedTexts(await data('memory_get', { id }));
    const [{ present }] = (await analyze()).memories;
    expect(kept).toHaveLength(evidence.length);
    // A line of the fingerprint has a wildcard for each value.
    const quotes = [...kept, ...present.map((text) => ({ text: text.replaceAll('<*>', '…') }))];
    expect(quotes.filter((quote) => !isVerbatim(quote, logs))).toEqual([]);
  });

  it('quote the values of snapshots, metrics and histories verbatim', async () => {
    const long = (end: string) => `${'plan  of shard, '.repeat(60)}${end}${' and its lease'.repeat(60)}`;
    const operations = [
      ['write', 'ada  lovelace'],
      ['write', long('ben')],
      ['read', 'ada  lovelace'],
    ].flatMap(([f, value], process) =>
      ['invoke', 'ok'].map((type) => JSON.stringify({ process, type, f, value })),
    );
    const states = Array.from(
      { length: 60 },
      (_, s) => `${timeAt(s)},${s % 7},${s < 40 ? 'up' : 'link down'}`,
    );
    const baseFolder = temporaryFolder({
      'a.json': JSON.stringify({ owner: 'ada  lovelace', plan: long('left') }),
      'b.json': JSON.stringify({ owner: 'ben', plan: long('right') }),
      'history.jsonl': operations.join('\n'),
      'metrics.csv': ['time,load,state', ...states].join('\n'),
    });
    const options = { baseFolder };
    const { differences } = await compareState({ paths: ['*.json'] }, options);
    const history = await checkHistory({ path: 'history.jsonl', model: 'register' }, options);
    const metrics = await analyzeMetrics({ paths: ['metrics.csv'] }, options);
    const byTool: Quote[][] = [
      differences.flatMap(({ values }) =>
        values.map(({ nodes, value }) => ({ text: value, file: `${nodes[0]}.json`, line: 1 })),
      ),
      // An operation is its function and its value.
      history.anomalies[0].operations.map(({ operation, line }) => ({
        text: operation.replace(/^(write|read) /, '$1…'),
        file: 'history.jsonl',
        line,
      })),
      metrics.states.map(({ change, file, line }) => ({
        text: / then (.+) at /.exec(change)[1],
        file,
        line,
      })),
    ];
    for (const quotes of byTool) {
      expect(quotes).not.toEqual([]);
      expect(quotes.filter((quote) => !isVerbatim(quote, readLogs(baseFolder)))).toEqual([]);
    }
  });

  it.each([
    ['a word that differs', (s: number) => `ERROR no ack from ${s % 3 ? 'db-1' : 'db-2'}`, 2],
    ['words that change places', (s: number) => `ERROR ${s % 3 ? 'db-1 lost db-2' : 'db-2 lost db-1'}`, 0],
    [
      'a word that is also in the wording',
      (s: number) => `ERROR db-1 has no ack from db-${s % 3 ? 1 : 2}`,
      0,
    ],
  ])('count %s as grep does, or not at all', async (_, lineAt, counts) => {
    const baseFolder = temporaryFolder({ 'api.log': logOf(300, lineAt) });
    const { page } = await diagnoseFiles({}, {}, { baseFolder });
    const { groups } = await queryLogs({ paths: ['.'], group_by: 'kind' }, { baseFolder });
    for (const text of [page, groups[0].words ?? '']) {
      const counted = [...text.matchAll(/(db-\d) (\d+)x/g)];
      expect(counted).toHaveLength(counts);
      for (const [, word, count] of counted)
        expect(Number(count)).toBe(grepCount(new RegExp(word), readLogs(baseFolder)));
    }
  });
});

describe('the check of a quote', () => {
  const logs = new Map([['a.log', ['WARN plan members=[2, 1, 0] leader=0  late', 'first', 'second']]]);
  const check = (text: string, line = 1) => isVerbatim({ text, file: 'a.log', line }, logs);

  it.each(['plan … leader=0  late', 'members=[REDACTED] leader=0', 'late | first | second'])(
    'accepts %s',
    (text) => {
      expect(check(text)).toBe(true);
    },
  );

  it.each(['plan leader=0', 'leader=0 … plan', 'leader=0 late', 'late | second | first', 'second'])(
    'rejects %s',
    (text) => {
      expect(check(text)).toBe(false);
    },
  );
});
