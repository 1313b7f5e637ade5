import { describe, expect, it } from 'vitest';
import { CatalogError, checkReferences, readCatalog } from '#catalog/patterns/read-catalog';
import { patternFiles, patternText, SIGNALS, withFolder } from './catalog-fixture.ts';

/** The problems that reading a folder with these files reports. */
function problemsOf(files: Record<string, string>): readonly string[] {
  return withFolder(files, (folder) => {
    try {
      readCatalog(folder);
      return [];
    } catch (error) {
      if (error instanceof CatalogError) return error.problems;
      throw error;
    }
  });
}

it('reads signals and patterns, takes the category from the folder, and fills in defaults', () => {
  const files = {
    'signals/network.yaml': SIGNALS,
    ...patternFiles('node/node-crash', patternText('node-crash', 'split')),
  };
  const { signals, patterns } = withFolder(files, readCatalog);
  expect(signals.get('connection-refused')).toMatchObject({ tone: 'bad', about: 'peer', unless: [] });
  expect(patterns.get('node-crash')).toMatchObject({
    category: 'node',
    causes: [],
    references: [],
    symptoms: ['nothing answers'],
    accounts: [],
  });
});

it('reads an empty folder and ignores other files', () => {
  const { signals, patterns } = withFolder({ 'README.md': '# x', 'signals/notes.txt': 'x' }, readCatalog);
  expect([signals.size, patterns.size]).toEqual([0, 0]);
});

const LETTERS = `{${[...'abcdefghijklmnopqrstuv'].join('|')}}`;

describe('names file, line, entry and key', () => {
  it.each([
    [
      SIGNALS.replace('tone: bad', 'tone: worse'),
      'signals/a.yaml:4: entry 1 (connection-refused), tone: must be one of bad, good, neutral',
    ],
    [
      SIGNALS.replace('about: peer', 'abuot: peer'),
      'signals/a.yaml:5: entry 1 (connection-refused): unknown key "abuot"',
    ],
    [
      SIGNALS.replace('  tone: bad\n', ''),
      'signals/a.yaml:2: entry 1 (connection-refused), tone: must be one of',
    ],
    [
      SIGNALS.replace('summary: The', 'summary: []\n#'),
      'signals/a.yaml:3: entry 1 (connection-refused), summary: expected string',
    ],
    [
      SIGNALS.replace('[connection refused]', '[connection refused, took <foo>]'),
      'signals/a.yaml:7: entry 1 (connection-refused), phrases.any[1]: phrase "took <foo>" has the unknown capture <foo>',
    ],
    [
      SIGNALS.replace('[connection refused]', `['node ${LETTERS} ${LETTERS} refused']`),
      'refused" expands to more than 400 phrases',
    ],
    [
      SIGNALS.replace('[connection refused]', "['{connection|<foo>} refused']"),
      'phrases.any[0]: phrase "<foo> refused" has the unknown capture <foo>',
    ],
    [
      SIGNALS.replace('  summary: The host answered, but nothing listens on the port.\n', ''),
      'signals/a.yaml:2: entry 1 (connection-refused), summary: is missing: expected string',
    ],
    [SIGNALS.replace('any:', 'Some System:'), 'must be lower-case words joined by hyphens'],
    [
      SIGNALS.replace("silent: ['connection accepted']", 'silent: []'),
      'cases.silent: needs at least one near miss',
    ],
    [SIGNALS.replace('- signal', '- signal: ['), 'signals/a.yaml:3:3: deficient indentation'],
    [SIGNALS.replace('about: peer', 'tone: good'), 'signals/a.yaml:5:3: duplicated mapping key'],
    [
      SIGNALS + SIGNALS.replace("['connection accepted']", "\n      - accepted\n      - ''"),
      'signals/a.yaml:22: entry 2 (connection-refused), cases.silent[1]: must not be empty',
    ],
  ])('%#', (text, problem) => {
    const problems = problemsOf({ 'signals/a.yaml': text });
    expect(problems.join('\n')).toContain(problem);
  });

  it('for a pattern too', () => {
    expect(
      problemsOf(patternFiles('node/a', patternText('a', 'b', 'severety: low\ncauses: [No Slug]'))),
    ).toEqual([
      'node/a.yaml:23: causes[0]: must be lower-case words joined by hyphens, such as peer-unreachable',
      'node/a.yaml:22: unknown key "severety"',
    ]);
  });

  it.each([
    ['provoke: Stop the process.\n', '', 'provoke: is missing'],
    ['alerts: [any refused connection, as there should be none]', 'alerts: []', 'alerts: needs at least 1'],
    ['metrics: [refused connections]\n', '', 'metrics: is missing'],
    [/incidents: .*\n/, '', 'incidents: is missing'],
    ['expects: [callers are refused, ', 'expects: [', 'expects: needs at least 2'],
    ['contradicts: [callers are answered]', 'contradicts: []', 'contradicts: needs at least 1'],
    [/confusable: \[\{ pattern.*\n/, '', 'confusable: is missing'],
    ['collect: [open ports, ', 'collect: [', 'collect: needs at least 2'],
    ['mitigations: [start it, ', 'mitigations: [', 'mitigations: needs at least 3'],
    ['verify: [it runs, nothing else stopped]\n', '', 'verify: is missing'],
    ['the port is closed]', 'or the port is closed]', 'expects[1]: must be a complete observation'],
    [', { logs: connection refused }', '', 'cases.fires: needs at least two cases'],
    [', { logs: connection accepted }', '', 'cases.quiet: needs at least two cases'],
  ])('for a pattern that lacks a part: %s', (part, instead, problem) => {
    const [found, ...more] = problemsOf(patternFiles('node/a', patternText('a', 'b').replace(part, instead)));
    expect(found).toContain(problem);
    expect(more).toEqual([]);
  });

  it('for all files at once', () => {
    expect(
      problemsOf({ 'signals/a.yaml': '[]', 'signals/b.yaml': 'x', ...patternFiles('node/a', '') }),
    ).toHaveLength(3);
  });
});

it('refuses a signal or a pattern that is defined twice', () => {
  expect(problemsOf({ 'signals/a.yaml': SIGNALS, 'signals/b.yaml': SIGNALS })).toEqual([
    'signals/b.yaml: signal connection-refused is already defined in signals/a.yaml',
  ]);
  expect(
    problemsOf({
      ...patternFiles('node/a', patternText('a', 'c')),
      ...patternFiles('liveness/a', patternText('a', 'c')),
    }),
  ).toHaveLength(1);
});

it('refuses a pattern whose file has another name', () => {
  expect(problemsOf(patternFiles('node/a', patternText('b', 'c')))).toEqual([
    'node/a.yaml: id is b; the file must be called b.yaml',
  ]);
});

describe('the symptoms of a pattern', () => {
  const files = patternFiles('node/a', patternText('a', 'b'));

  it('must exist', () => {
    expect(problemsOf({ 'node/a.yaml': patternText('a', 'b') })).toEqual([
      "node/a.yaml: needs a.symptoms.yaml next to it, with the pattern's symptoms and accounts",
    ]);
  });

  it('must have their pattern in the same folder', () => {
    expect(problemsOf({ ...files, 'liveness/a.symptoms.yaml': 'symptoms: [it hangs]' })).toEqual([
      'liveness/a.symptoms.yaml: has no pattern a.yaml next to it; rename or remove the file',
    ]);
  });

  it('are validated under their own file name', () => {
    expect(problemsOf({ ...files, 'node/a.symptoms.yaml': 'accounts: [It hung.]\nsymptoms: []' })).toEqual([
      'node/a.symptoms.yaml:2: symptoms: needs at least one symptom',
    ]);
  });

  it("are refused in the pattern's own file", () => {
    expect(problemsOf(patternFiles('node/a', patternText('a', 'b', 'accounts: [It hung.]')))).toEqual([
      'node/a.yaml:22: unknown key "accounts"',
    ]);
  });
});

it('refuses a folder that is not a category', () => {
  expect(problemsOf(patternFiles('nodes/a', patternText('a', 'c')))).toEqual([
    'nodes/: is not a category; valid categories are consensus, message-ordering, state-sync, network-partition, performance, liveness, node',
  ]);
});

function referenceProblems(files: Record<string, string>): string[] {
  return checkReferences(withFolder(files, readCatalog));
}

it('accepts valid references', () => {
  const files = {
    'signals/a.yaml': SIGNALS,
    ...patternFiles('node/a', patternText('a', 'b', 'causes: [b]')),
    ...patternFiles('node/b', patternText('b', 'a')),
  };
  expect(referenceProblems(files)).toEqual([]);
});

it('reports unknown signals, unknown patterns and a pattern that names itself', () => {
  expect(referenceProblems(patternFiles('node/a', patternText('a', 'c', 'causes: [a]')))).toEqual([
    'node/a.yaml: signals[0].signal: no signal connection-refused in signals/*.yaml',
    'node/a.yaml: cases.confusable[0].expect: no pattern c in the catalog',
    'node/a.yaml: causes[0]: names the pattern itself',
    'node/a.yaml: confusable[0].pattern: no pattern c in the catalog',
  ]);
});

it('reports a stated fault with an unknown signal', () => {
  const stated = 'stated: [{ signals: [no-spase], culprit: writer, title: <node> failed }]';
  const files = {
    'signals/a.yaml': SIGNALS,
    ...patternFiles('node/a', patternText('a', 'b', stated)),
    ...patternFiles('node/b', patternText('b', 'a')),
  };
  expect(referenceProblems(files)).toEqual([
    'node/a.yaml: stated[0].signals: no signal no-spase in signals/*.yaml',
  ]);
});
