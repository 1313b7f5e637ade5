import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { command as analyze } from '#app/commands/analyze';
import { command as checkHistory } from '#app/commands/check-history';
import type { CommandGroup, CommandSpec } from '#app/commands/define-command';
import { command as match } from '#app/commands/match';
import { command as memory } from '#app/commands/memory';
import { command as query } from '#app/commands/query';
import { command as templates } from '#app/commands/templates';
import { command as trace } from '#app/commands/trace';
import { UserError } from '#common/user-error';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { runWords } from './parse-words.ts';

const FILES = {
  'a.log': [
    '{"time":"2026-11-02 10:00:00","level":"info","node":"a","msg":"started","trace_id":"4bf92f3577b34da6","limit":1}',
    '{"time":"2026-11-02 10:00:01","level":"info","node":"a","msg":"stopped","trace_id":"5bf92f3577b34da7","limit":2}\n',
  ].join('\n'),
  'history.edn': [
    '{:process 0 :type :invoke :f :txn :value [[:append :x 1]]}',
    '{:process 0 :type :ok :f :txn :value [[:append :x 1]]}\n',
  ].join('\n'),
};

/** Runs a command as cli.ts does. A word that begins with `@` is a path in a folder with `FILES`. */
async function run(command: CommandSpec | CommandGroup, words: readonly string[]) {
  const folder = temporaryFolder(FILES);
  vi.stubEnv('DSDEBUG_DB', join(folder, 'memory.db'));
  onTestFinished(() => void vi.unstubAllEnvs());
  const argv = words.map((word) => (word.startsWith('@') ? join(folder, word.slice(1)) : word));
  try {
    return await runWords(command, argv);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { status: 2, printed: error.message };
  }
}

/** A bad value, what the error must contain, and the other arguments if the command's usual ones do not do. */
type BadValue = [value: string, expected: string, others?: string[]];

interface Table {
  command: CommandSpec | CommandGroup;
  usual: string[];
  bad: Record<string, BadValue>;
  /** Options for which any text is valid. */
  freeText: string[];
}

const missingFile: BadValue = ['@b.log', 'No such file or folder'];
const badTime = (flag: string, others?: string[]): BadValue => ['noon', `${flag} is not a`, others];
const timeRange = { since: badTime('--since'), until: badTime('--until') };
const timezone: BadValue = ['Mars/Base', '--timezone'];
const dateOrder: BadValue = ['day-frist', '--date-order: unknown value "day-frist"; did you mean day-first?'];
const nodeFrom: BadValue = ['S\\d', '--node-from has no group'];
const maxBytes: BadValue = ['10', '--max-bytes must be an integer of at least 2000, but got 10.'];
const PARSER = '(?<host>a) (?<clock>{.*}) (?<event>.*)';
const SEARCH = ['search', 'x'];
const GET = ['get', 'mem-1'];
const UPDATE = ['update', 'mem-1'];

const TABLES: Table[] = [
  {
    command: analyze,
    usual: ['@a.log'],
    bad: {
      ...timeRange,
      logs: missingFile,
      check: ['concensus', '--check: unknown value "concensus"; did you mean consensus?'],
      nodes: ['zz', '--nodes'],
      symptom: ['x'.repeat(2001), '--symptom'],
      baseline: missingFile,
      timezone,
      'date-order': dateOrder,
      'node-from': nodeFrom,
      'max-findings': ['many', '--max-findings must be an integer from 1 to 200, but got "many".'],
      before: ['nothing-here', 'No such file'],
      detail: ['ful', 'did you mean full?'],
      format: ['txt', 'did you mean text?'],
      'max-bytes': maxBytes,
      report: ['@report.pdf', '--report must end in'],
      'fail-on': ['hgih', '--fail-on: unknown value "hgih"; did you mean high?'],
    },
    freeText: [],
  },
  {
    command: query,
    usual: ['@a.log'],
    bad: {
      ...timeRange,
      logs: missingFile,
      'analysis-id': ['an-0', 'unknown --analysis-id "an-0"', []],
      levels: ['info,errror', '--levels: unknown value "errror"; did you mean error?'],
      text: ['/(/', '--text is not a valid RE2'],
      exclude: ['', '--exclude must be a non-empty string'],
      where: ['status', '--where: cannot parse "status"'],
      around: ['a.log', '--around must be FILE:LINE'],
      before: ['501', '--before must be an integer from 0 to 500', ['@a.log', '--around', 'a.log:1']],
      after: ['1.5', '--after must be an integer', ['@a.log', '--around', 'a.log:1']],
      'group-by': ['nod', '--group-by: unknown value "nod"; did you mean node?'],
      bucket: ['5', '--bucket must be a duration'],
      stats: ['', '--stats must be a non-empty string'],
      fields: [',', '--fields must be a non-empty list of at most 20 values, but got an empty list.'],
      format: ['line', 'did you mean lines?'],
      limit: ['0', '--limit must be an integer from 1 to 500, but got 0.'],
      cursor: ['next', '--cursor must come from an earlier answer'],
      timezone,
      'date-order': dateOrder,
      'node-from': nodeFrom,
      'max-bytes': maxBytes,
    },
    freeText: ['nodes', 'template', 'trace-id'],
  },
  {
    command: trace,
    usual: ['@a.log'],
    bad: {
      ...timeRange,
      logs: missingFile,
      'trace-id': ['4bf92f3577b34da0', 'Omit --trace-id to list'],
      visualize: ['timelin', '--visualize: unknown value "timelin"; did you mean timeline?'],
      baseline: missingFile,
      'analysis-id': ['an-0', 'unknown --analysis-id "an-0"', []],
      format: ['txt', 'did you mean text?'],
      parser: ['(', '--parser is not a valid RE2'],
      'execution-delimiter': [
        '(',
        '--execution-delimiter is not a valid RE2',
        ['@a.log', '--parser', PARSER],
      ],
      timezone,
      output: ['@trace.png', '--output must end in'],
      limit: ['201', '--limit must be an integer from 1 to 200'],
      'max-bytes': maxBytes,
    },
    freeText: [],
  },
  {
    command: checkHistory,
    usual: ['@history.edn'],
    bad: {
      model: ['regster', '--model: unknown value "regster"; did you mean register?'],
      'nil-read': ['absnet', 'did you mean absent?'],
      partition: ['no', '--partition must be true or false, but got "no".'],
      'consistency-models': ['serialisable', '--consistency-models: unknown value "serialisable"; did you'],
      anomalies: ['G1x', '--anomalies: unknown value "G1x"; did you mean G1'],
      'group-size': ['0', '--group-size must be an integer of at least 1'],
      'timeout-ms': ['5s', '--timeout-ms must be an integer'],
      'max-memory-mb': ['1', '--max-memory-mb must be an integer of at least 16'],
      'max-bytes': maxBytes,
    },
    freeText: ['initial-value'],
  },
  {
    command: match,
    usual: ['no leader'],
    bad: {
      logs: missingFile,
      'analysis-id': ['an-0', 'unknown --analysis-id "an-0"'],
      category: ['livness', '--category: unknown value "livness"; did you mean liveness?'],
      pattern: ['split-brian', 'Did you mean split-brain?', []],
      limit: ['21', '--limit must be an integer from 1 to 20'],
      'max-bytes': maxBytes,
    },
    freeText: ['symptoms'],
  },
  { command: templates, usual: ['@a.log'], bad: { timezone }, freeText: [] },
  {
    command: memory,
    usual: ['create', '--content', 'a note'],
    bad: {
      alternative: ['x', "unknown option '--alternative'"],
      type: ['episodc', '--type: unknown value "episodc"; did you mean episodic?'],
      'min-importance': ['2', '--min-importance must be a number from 0 to 1, but got 2.', SEARCH],
      module: ['x', "unknown option '--module'. Usage: dsdebug memory stats", ['stats']],
      since: badTime('--since', SEARCH),
      until: badTime('--until', ['stats']),
      limit: ['51', '--limit must be an integer from 1 to 50', SEARCH],
      offset: ['-1', '--offset must be an integer of at least 0', GET],
      'max-bytes': [maxBytes[0], maxBytes[1], GET],
      content: ['', '--content'],
      importance: ['high', '--importance must be a number from 0 to 1'],
      title: ['', '--title'],
      status: ['confirmd', 'did you mean confirmed?'],
      outcome: ['wrong_lead', 'did you mean wrong-lead?'],
      link: ['not a link', '--link'],
      'started-at': badTime('--started-at'),
      'ended-at': badTime('--ended-at'),
      'expires-at': ['2001-01-01', '--expires-at'],
      'ttl-hours': ['0', '--ttl-hours must be a number greater than 0 and no greater than 1000000'],
      fault: ['{action: hold, ms: 5}', 'A fault is like'],
      supersedes: ['mem-1', 'dsdebug memory search'],
      promotes: ['mem-1', 'dsdebug memory search'],
      'superseded-by': ['mem-2', 'dsdebug memory search', UPDATE],
      feedback: ['helpd', '--feedback: unknown value "helpd"; did you mean helped?', UPDATE],
    },
    freeText: [
      'query',
      'tags',
      'pattern',
      'symptom',
      'project',
      'system',
      'evidence',
      'ruled-out',
      'expected',
      'note',
    ],
  },
];

/** A snake_case name outside a quoted value, or wording of zod. */
const FOREIGN =
  /(?<!["\w-])[a-z]+_[a-z_]+\b|"(?:paths|since|until|limit|check|id)"|Invalid |Too (?:small|big)|received/;

describe.each(TABLES)('dsdebug $command.name', ({ command, usual, bad, freeText }) => {
  const declared = ('commands' in command ? command.commands : [command]).flatMap((spec) =>
    Object.entries(spec.options).map(([name, option]) => ({
      name,
      ...option,
      verb: spec === command ? [] : [spec.name],
    })),
  );

  it('has a row in this table for every option that takes a value', () => {
    const options = new Set(declared.filter(({ type }) => type === 'string').map(({ name }) => name));
    expect([...Object.keys(bad), ...freeText].sort()).toEqual([...options].sort());
  });

  it.each(Object.entries(bad))('rejects a bad --%s in its own terms', async (name, row) => {
    const [value, expected, others = usual] = row;
    const { status, printed } = await run(command, [...others, `--${name}`, value]);
    expect(printed).toContain(expected);
    expect(printed).not.toMatch(FOREIGN);
    expect(status).toBe(2);
  });

  it('rejects a missing or surplus value, and suggests each option for its misspelling', async () => {
    for (const { name, type, choices, verb } of declared) {
      const parse = (word: string) => expect(runWords(command, [...verb, word])).rejects;
      if (type === 'boolean') await parse(`--${name}=x`).toThrow(`unknown option '--${name}=x'`);
      else if (choices === undefined) await parse(`--${name}`).toThrow('argument missing');
      await parse(`--${name.slice(0, 2)}x${name.slice(2)}`).toThrow(
        new RegExp(`Did you mean .*--${name}\\b`),
      );
    }
  });
});

describe('the command line', () => {
  it.each<[CommandSpec | CommandGroup, string[], string]>([
    [analyze, ['--baseline_paths', 'x'], "unknown option '--baseline_paths' (Did you mean --baseline?)"],
    [analyze, ['--constructor'], "unknown option '--constructor'"],
    [memory, ['serach'], "unknown command 'serach' (Did you mean search?)"],
    [memory, ['get', '--id', 'mem-1'], "unknown option '--id' (Pass ID without an option)"],
    [memory, ['delete'], 'ID is required'],
    [memory, ['create'], '--content'],
    [match, [], 'pass a log excerpt with --logs FILE'],
    [query, ['@a.log', '--around', 'b.log:1'], '--around matches no file: "b.log"'],
    [query, ['@a.log', '--since', '2026-11-02'], 'set --timezone if they are local time'],
    [query, ['@a.log', '--trace-id', 'abc'], 'Change or remove --trace-id.'],
    [query, ['@a.log', '--before', '3'], '--before and --after are ignored without --around'],
    [trace, ['@a.log', '--limit', '1'], 'further traces (raise --limit): 1'],
    [trace, ['@history.edn'], 'For other logs use dsdebug analyze.'],
  ])('names flags and commands (%#)', async (command, words, expected) => {
    expect((await run(command, words)).printed).toContain(expected);
  });

  it.each<[CommandSpec | CommandGroup, string[], string]>([
    [analyze, ['@a.log', '--check', 'since'], '--check: unknown value "since"'],
    [analyze, ['@a.log', '--since', 'since'], '--since is not a valid time: "since"'],
    [analyze, ['@a.log', '--check', 'node,max_bytes'], 'unknown value "max_bytes"'],
    [analyze, ['query_logs'], 'No such file or folder: query_logs.'],
    [analyze, ['old max_bytes logs'], 'No such file or folder: old max_bytes logs.'],
    [query, ['@a.log', '--group-by', 'templat'], 'did you mean template?'],
    [query, ['@a.log', '--where', 'limit>5'], "Field 'limit' has values such as 1, 2."],
    [query, ['@a.log', '--where', 'zzz=1'], 'trace_id'],
    [query, ['@a.log'], '"trace_id":"4bf92f3577b34da6","limit":1'],
  ])('leaves text from the user and the logs alone (%#)', async (command, words, expected) => {
    expect((await run(command, words)).printed).toContain(expected);
  });

  it('keeps parameter names in --json, which is the answer of the tool', async () => {
    const { printed } = await run(query, ['@a.log', '--trace-id', 'abc', '--json']);
    expect(JSON.parse(printed).hint).toContain('Change or remove "trace_id".');
  });
});
