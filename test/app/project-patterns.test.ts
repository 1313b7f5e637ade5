import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { loadProjectPatterns } from '#catalog/project/load-patterns';
import { diagnoseFiles } from '../analysis/diagnosis/diagnose-files.ts';
import { runCommand } from './run-command.ts';
import { startServer } from './start-server.ts';

const TITLE = 'The books were sealed before the postings ended';
const pattern = (match = '"posting window sealed"', id = 'ledger-sealed') =>
  `id: ${id}\ntitle: ${TITLE}\nmatch: [${match}]\nadvice: Reopen them with ledgerctl unseal <node>.\n`;
const SEALED = 'ERROR entry rejected: Posting window sealed';

/** Twenty minutes with a routine line each second. `extra` gives a further line for some seconds. */
function log(extra: (second: number) => string | false): string {
  return Array.from({ length: 1200 }, (_, second) =>
    [`INFO posted entry ${second}`, extra(second)]
      .filter(Boolean)
      .map((line) => `${new Date(Date.UTC(2025, 2, 1, 10, 0, second)).toISOString()} ${line}\n`)
      .join(''),
  ).join('');
}
const burst = (line: string) => log((second) => second >= 600 && second < 660 && line);

function project(patterns: Record<string, string>, text = burst(SEALED)): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'project-patterns-')));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  mkdirSync(join(folder, '.dsdebug/patterns'), { recursive: true });
  for (const [name, yaml] of Object.entries(patterns))
    writeFileSync(join(folder, '.dsdebug/patterns', name), yaml);
  writeFileSync(join(folder, 'ledger.log'), text);
  return folder;
}

async function analyze(baseFolder: string, request = {}) {
  return {
    findings: [],
    ...(await diagnoseFiles({}, { paths: ['ledger.log'], ...request }, { baseFolder })),
  };
}

describe('the files of project patterns', () => {
  it('may end in .yml, and have a BOM, CRLF and a single text', async () => {
    const text = '\ufeffid: a-b\r\ntitle: T\r\nmatch: /api/health\r\n';
    const { patterns, problems } = await loadProjectPatterns({
      baseFolder: project({ 'a.yml': text, 'README.md': '#' }),
    });
    expect(problems).toEqual([]);
    expect(patterns.map(({ id, search }) => [id, search.test('GET /API/health')])).toEqual([['a-b', true]]);
  });

  it.each([
    [`${pattern('x1', 'b')}advise: x\n`, 'b.yaml:5: unknown key "advise"'],
    ['id: b\ntitle: T\n', 'match: is missing'],
    ['id: b\ntitle: [\n', 'b.yaml:3'],
    ['', 'A pattern has id, title and match'],
    [pattern('x1', 'Big_Id'), 'b.yaml:1: id: must be lower-case'],
    [pattern('x1', 'disk-full'), 'already used by the catalog'],
    [pattern(), 'already used by .dsdebug/patterns/a.yaml'],
    [pattern('" "', 'b'), 'b.yaml:3: match[0]: must not be empty'],
    [pattern('"/x*/"', 'b'), 'matches nearly every line'],
    [pattern('"/./"', 'b'), 'matches nearly every line'],
    [pattern('"/(?=x)/"', 'b'), 'not a valid RE2'],
    [pattern('"/a{900}b{900}/"', 'b'), 'too large'],
    ['id: &a b\ntitle: *a\nmatch: [x1]\n', 'alias'],
    [`# ${'x'.repeat(20_000)}`, 'larger than'],
  ])('are refused one by one: %#', async (text, problem) => {
    const loaded = await loadProjectPatterns({
      baseFolder: project({ 'a.yaml': pattern(), 'b.yaml': text }),
    });
    expect(loaded.problems).toEqual([expect.stringContaining(problem)]);
    expect(loaded.patterns.map(({ id }) => id)).toEqual(['ledger-sealed']);
  });

  it('are not read through a link, nor without limit', async () => {
    const files = Array.from({ length: 101 }, (_, i) => [`p${i}.yaml`, pattern('x1', `p${i}`)]);
    const baseFolder = project(Object.fromEntries(files));
    const outside = join(project({ 'a.yaml': pattern() }), '.dsdebug/patterns/a.yaml');
    symlinkSync(outside, join(baseFolder, '.dsdebug/patterns/a.yaml'));
    const { patterns, problems } = await loadProjectPatterns({ baseFolder });
    expect(patterns).toHaveLength(99);
    expect(problems.join()).toMatch(/first 100 of 102 .*a\.yaml: not a regular file/);
  });

  it.each([
    ["'LDG-44\\d\\d'", 'between slashes'],
    ["'sealed for book <*>'", 'placeholder'],
    ["'/sealed\\nagain/'", 'line break'],
    ["'/costs $5 each/'", 'inside the text'],
  ])('get a warning for %s', async (entry, advice) => {
    const { warnings } = await loadProjectPatterns({ baseFolder: project({ 'a.yaml': pattern(entry) }) });
    expect(warnings).toEqual([expect.stringContaining(advice)]);
  });

  it('get a warning if they lie where they are not read', async () => {
    const baseFolder = project({
      'a.yaml': pattern("'/^LDG-4\\d+$/', 'v1.2 (sealed)'"),
      '../b.yaml': pattern(),
    });
    mkdirSync(join(baseFolder, '.dsdebug/patterns/ledger'));
    const { warnings } = await loadProjectPatterns({ baseFolder });
    expect(warnings).toEqual([
      expect.stringContaining('patterns/ledger:'),
      expect.stringContaining('.dsdebug/b.yaml'),
    ]);
  });

  it('are listed by doctor', async () => {
    const cwd = project({ 'a.yaml': pattern(), 'b.yaml': 'id: b' });
    const { stdout } = await runCommand(['doctor'], { cwd, env: { DSDEBUG_DB: join(cwd, 'memory.db') } });
    expect(stdout).toContain(`ok   project pattern: ledger-sealed, "${TITLE}"`);
    expect(stdout).toContain('warn pattern not used: .dsdebug/patterns/b.yaml:1: title');
  });
});

describe('a project pattern in an analysis', () => {
  it('names its episode in place of a program error', async () => {
    const { findings, verdict, warnings } = await analyze(project({ 'a.yaml': pattern(), 'b.yaml': '[' }));
    expect(findings).toMatchObject([
      {
        pattern: 'ledger-sealed',
        confirmed: true,
        severity: 'high',
        culprits: ['ledger'],
        start: '2025-03-01T10:10:00.000Z',
        end: '2025-03-01T10:10:59.000Z',
        evidence_count: 60,
        recommendations: [`the project's pattern file says: "Reopen them with ledgerctl unseal <node>."`],
      },
    ]);
    expect(findings[0].evidence[0].line).toBe(602);
    expect(verdict).toContain(`Root cause: The project pattern "${TITLE}"`);
    expect(warnings[0]).toContain('b.yaml');
  });

  it('wins over the catalog on the same lines', async () => {
    const text = burst('ERROR journal write failed: No space left on device');
    const patterns = async (match: string) =>
      (await analyze(project({ 'a.yaml': pattern(match) }, text))).findings.map((one) => one.pattern);
    expect(await patterns('"journal write failed"')).toEqual(['ledger-sealed']);
    expect(await patterns('"journal read failed"')).toEqual(['disk-full']);
  });

  it.each(['LDG-4412', '"/LDG-44(12|13)\\\\b/"'])(
    'tells %s from other numbers in info lines',
    async (match) => {
      const text = log(
        (second) => `INFO result LDG-${second === 700 || second === 702 ? 4412 : 1000 + second}`,
      );
      const { findings } = await analyze(project({ 'a.yaml': pattern(match) }, text));
      expect(findings).toMatchObject([{ pattern: 'ledger-sealed', role: 'root-cause', evidence_count: 2 }]);
      expect(findings[0].confirmed).toBeUndefined();
    },
  );

  it('counts errors as impact if only their number is new', async () => {
    const text = log(
      (second) => second % 10 === 0 && `ERROR refused LDG-${second > 800 ? 4412 : 1000 + second}`,
    );
    const { findings } = await analyze(project({ 'a.yaml': pattern('LDG-4412') }, text));
    expect(findings).toMatchObject([{ pattern: 'ledger-sealed', role: 'root-cause', evidence_count: 39 }]);
    expect(findings[0].summary).not.toContain('no impact');
  });

  it('quotes the line of a stack trace that matches', async () => {
    const text = burst(
      'ERROR failed\njava.lang.IllegalStateException: posting window sealed\n\tat a.B.c(B.java:1)',
    );
    const { findings } = await analyze(project({ 'a.yaml': pattern() }, text));
    expect(findings[0].pattern).toBe('ledger-sealed');
    expect(findings[0].evidence[0]).toMatchObject({
      line: 603,
      text: expect.stringContaining('window sealed'),
    });
  });

  it.each([SEALED, 'INFO posting window sealed'])(
    'is background if "%s" is logged all the time',
    async (line) => {
      const text = log((second) =>
        second % 20 === 0 ? line : second > 900 && 'ERROR tax table has no rate',
      );
      const { findings } = await analyze(project({ 'a.yaml': pattern() }, text));
      expect(findings).toMatchObject([
        { pattern: 'program-error' },
        { pattern: 'ledger-sealed', role: 'background' },
      ]);
    },
  );

  it.each([SEALED, 'INFO posting window sealed'])(
    'is no cause if the baseline has "%s" too',
    async (line) => {
      const folder = project({ 'a.yaml': pattern() }, burst(line));
      mkdirSync(join(folder, 'good'));
      writeFileSync(join(folder, 'good/ledger.log'), burst(line));
      const { findings } = await analyze(folder, { baseline_paths: ['good'] });
      expect(findings).toMatchObject([{ pattern: 'ledger-sealed', role: 'background' }]);
    },
  );

  it('is not reported outside the requested time', async () => {
    const since = '2025-03-01T10:13:00Z';
    expect((await analyze(project({ 'a.yaml': pattern() }), { since })).findings).toEqual([]);
  });

  it('is found without timestamps', async () => {
    const { findings } = await analyze(
      project({ 'a.yaml': pattern() }, `${'INFO posted\n'.repeat(30)}${SEALED}\n`),
    );
    expect(findings).toMatchObject([{ pattern: 'ledger-sealed', evidence: [{ line: 31 }] }]);
  });
});

describe('a project pattern in a server', () => {
  it('follows edits, and serves match_failure_pattern and the resource', async () => {
    const folder = project({ 'a.yaml': pattern('"never logged"') });
    const server = await startServer(folder);
    const call = async (tool, args) => (await server.call(tool, args)).structuredContent;
    const first = async (args) => (await call('match_failure_pattern', args)).matches?.[0];
    expect(
      (await call('analyze_logs', { paths: ['ledger.log'], format: 'fields' })).findings[0].pattern,
    ).toBe('program-error');

    writeFileSync(join(folder, '.dsdebug/patterns/a.yaml'), pattern());
    const { findings, analysis_id } = await call('analyze_logs', { paths: ['ledger.log'], format: 'fields' });
    expect(findings[0].pattern).toBe('ledger-sealed');
    for (const [args, where] of [
      [{ analysis_id }, 'F1'],
      [{ logs: `INFO posted\n${SEALED}` }, 'logs:2'],
      [{ symptoms: 'Clients get "posting window sealed".' }, 'symptoms'],
    ])
      expect(await first(args)).toMatchObject({
        pattern: 'ledger-sealed',
        matched: [{ where }],
        mitigations: [expect.stringContaining('ledgerctl unseal')],
      });
    expect((await first({ logs: 'ERROR No space left on device' })).pattern).toBe('disk-full');
    expect((await first({ logs: SEALED, category: 'consensus' }))?.pattern).not.toBe('ledger-sealed');
    const { contents } = await server.client.readResource({ uri: 'dsdebug://pattern/ledger-sealed' });
    expect(contents[0].text).toContain(TITLE);

    rmSync(join(folder, '.dsdebug/patterns/a.yaml'));
    expect((await call('match_failure_pattern', { analysis_id })).verdict).toBe('none');
  });
});
