// What the answer shows of a race.
import { describe, expect, it } from 'vitest';
import { counterpart, explain as explainFound } from '#experiments/answers/explain';
import { KINDS } from '#experiments/events/kinds';
import { libraryLinesIn } from '#experiments/events/libraries';
import { httpRequestMeaning, partMeaning } from '#experiments/protocols/http-meaning';
import { formatStep } from '#reports/sequence-chart';
import { sampleEvent } from '../events/sample-event.ts';

/** Each line is `PROCESS#CONNECTION WORDS`, with `<` for what the server pushes. The one with `!` is held until the `.` */
function runOf(lines: readonly string[], fault = {}, more = (_i) => ({})) {
  const firing = { fault: { action: 'hold', on: 'PUT', ms: 250, ...fault }, hit: [], hasGivenWay: false };
  const events = [];
  for (const [i, line] of lines.entries()) {
    const [, mark, name, connection, words] = /^([!<]?)(\w+)#(\d+) (.*)/.exec(line) ?? [];
    if (line === '.') firing.endMs = firing.startMs + Math.max(250, 10 * i - firing.startMs);
    if (words === undefined) continue;
    const ends =
      mark === '<'
        ? { from: 'api', to: name, isFromServer: true, decode: partMeaning }
        : { from: name, to: 'api', operation: 'request', wait: 'optional', decode: httpRequestMeaning };
    const facts = { ...ends, connection: Number(connection), words, ...more(i) };
    events.push(sampleEvent(i + 1, facts, 10 * i + (firing.endMs ?? 0)));
    if (mark === '!') Object.assign(firing, { event: i + 1, startMs: 10 * i });
  }
  return { events, firings: [firing] };
}

const explain = (example) => explainFound({ example, controls: [] });
const textsOf = (steps) => steps.map((step) => formatStep(step).slice(10));
const LOST_UPDATE = [
  'app#3 GET /n',
  '!app#3 PUT /n 1',
  'app#8 GET /n',
  'app#8 PUT /n 1',
  '.',
  'app#3 GET /n',
];

describe('two actors of one process', () => {
  it('have two names, also in the run that passes', () => {
    const failing = runOf(LOST_UPDATE);
    const { order, steps, notes } = explain(failing);
    expect(order).toBe("hold app/a's PUT /n 1 for 250 ms, in which app/b's GET /n passes it");
    expect(steps.map(({ from }) => from).join(' ')).toBe('app/a app/a app/b app/b api app/a');
    expect(notes).toEqual(['app/a and app/b are connections of app.']);
    const passing = runOf(['app#1 GET /n', 'app#1 PUT /n 1', 'app#2 GET /n', 'app#2 PUT /n 2']);
    expect(
      counterpart(failing, passing)
        .map(({ from }) => from)
        .join(' '),
    ).toBe('app/a app/a app/b app/b');
  });

  it('are its threads, if it has several', () => {
    const lines = ['app#1 GET /n', '!app#2 PUT /n 1', 'app#3 GET /n', 'app#4 PUT /n 1', '.'];
    const { steps, notes } = explain(runOf(lines, {}, (i) => ({ thread: i < 2 ? 9 : 5 })));
    expect(steps.map(({ from }) => from).join(' ')).toBe('app/a app/a app/b app/b api');
    expect(notes).toEqual(['app/a and app/b are threads of app.']);
  });

  it('are all in the note, also one that only prepares the race', () => {
    const { order, notes } = explain(runOf(['app#1 PUT /n 0', ...LOST_UPDATE]));
    expect(order).toMatch(/^hold app\/b's .* app\/c's/);
    expect(notes).toEqual(['app/a, app/b, and app/c are connections of app.']);
  });

  it('have one name if the race is between two processes', () => {
    const { steps, notes } = explain(
      runOf(['ada#1 GET /n', '!ada#2 PUT /n 1', 'ben#3 GET /n', 'ben#4 PUT /n 1', '.']),
    );
    expect([steps.map(({ from }) => from).join(' '), notes]).toEqual(['ada ada ben ben api', []]);
  });
});

describe('the sequence', () => {
  it('has every event on the racing key and what streams tell of it, up to the last write', () => {
    const steps = Array.from({ length: 7 }, (_, i) => `ben#2 PUT /tasks/lint step${i}`);
    const lines = [
      ...[
        'cy#5 GET /events',
        'dee#6 GET /tasks/lint/log',
        'ada#1 PUT /tasks/lint new',
        'ada#1 GET /tasks/lint',
      ],
      ...[
        '!ada#1 PUT /tasks/lint ada',
        ...steps,
        '<cy#5 data: {"task":"lint"}',
        '<cy#5 data: {"task":"docs"}',
      ],
      ...[
        '<dee#6 compiling',
        'ben#2 PUT /tasks/docs ben',
        '.',
        ...steps.slice(0, 4),
        'cy#7 DELETE /tasks/lint',
      ],
      ...['cy#7 GET /tasks/lint', 'ben#2 GET /tasks/lint'],
    ];
    const shown = textsOf(explain(runOf(lines)).steps).map((text) =>
      text.replace(/^.*? #\d+: | {2}\[held\]/g, ''),
    );
    const hidden = /GET \/events|docs|^\.$|^ben#2 GET/;
    expect(shown.filter((text) => !text.startsWith('the held'))).toEqual(
      lines.filter((line) => !hidden.test(line)).map((line) => line.slice(line.indexOf(' ') + 1)),
    );
  });

  it.each([
    ['ben#2 PUT /n 0', 2],
    ['ada#1 DELETE /n', 2],
    ['ben#2 PUT /other 0', 1],
    ['ben#2 GET /n', 1],
  ])('has a read again only after a write on its keys: %s', (between, count) => {
    const { steps } = explain(runOf(['ada#1 GET /n', between, 'ada#1 GET /n', '!ada#1 PUT /n 1', '.']));
    expect(steps.filter(({ from, text }) => from === 'ada' && text === 'GET /n')).toHaveLength(count);
  });

  it.each([
    [{}, ['PUT /n 2  [waits behind the held one]']],
    [{ action: 'pause' }, []],
  ])('marks what waits on the connection of a held message: %o', (fault, marked) => {
    const lines = [
      '!ada#1 PUT /n 1',
      'ada#1 PUT /n 2',
      '<ada#1 data: n',
      'ben#2 PUT /n 3',
      '.',
      'ada#1 PUT /n 4',
    ];
    const texts = explain(runOf(lines, fault)).steps.map(({ text }) => text);
    expect(texts.filter((text) => text.includes('waits'))).toEqual(marked);
  });

  it.each([
    [KINDS.message, '1 message'],
    [KINDS.file, '1 event'],
    [{ ...KINDS.file, name: 'timers' }, '1 event'],
  ])('calls only a message a message: %#', (kind, count) => {
    const { steps } = explain(runOf(['!ada#1 PUT /n 1', 'ben#2 GET /n', '.'], {}, () => ({ kind })));
    expect(steps.at(-1).text).toContain(`; ${count} overtook it`);
  });

  it('counts what it leaves out of a long run', () => {
    const many = Array.from({ length: 50 }, (_, i) => `ben#2 PUT /n ${i}`);
    expect(textsOf(explain(runOf([...many, '!ada#1 PUT /n a', '.'])).steps)[0]).toBe(
      'ben (38 events not shown)',
    );
  });
});

it.each([
  [{}, "hold ada's PUT /n 1 (ada.mjs:4) for 250 ms"],
  [{ action: 'cut', ms: undefined }, "cut ada's PUT /n 1 (ada.mjs:4)"],
  [
    { action: 'cut', after: true },
    "cut the connection after ada's PUT /n 1 (ada.mjs:4), and keep new connections waiting for 250 ms",
  ],
])('a fault that nothing passed is a sentence too: %o', (fault, sentence) => {
  expect(explain(runOf(['!ada#1 PUT /n 1', '.'], fault, () => ({ site: 'ada.mjs:4' }))).order).toBe(sentence);
});

describe("the library's line", () => {
  const DRIVER = ['pg/lib/query.js:9', 'pg-pool/index.js:3'];
  function linesOf(...stacks: string[][]) {
    const events = stacks.map((libraries, i) =>
      sampleEvent(i, { from: 'a', to: 'b', words: 'abcd'[i], libraries }),
    );
    return events.map(libraryLinesIn(events));
  }

  it('is the first above the driver that most steps do not share', () => {
    const through = (line: string) => [...DRIVER, 'knex/lib/runner.js:5', line, 'knex/lib/migrator.js:1'];
    const lines = ['knex/lib/table-creator.js:7', 'knex/lib/lock.js:2', 'knex/lib/list.js:3'];
    expect(linesOf(...lines.map(through))).toEqual(lines);
  });

  it.each([
    [KINDS.message, DRIVER, undefined],
    [KINDS.statement, ['better-sqlite3/lib/methods/wrappers.js:9'], undefined],
    [KINDS.file, ['locks/index.js:4', 'locks/index.js:40'], 'locks/index.js:4'],
  ])('is never that of a driver, and the innermost if there is no driver: %#', (kind, libraries, line) => {
    const event = sampleEvent(1, { kind, from: 'a', to: 'b', words: 'a', site: 'a.mjs:1', libraries });
    expect(libraryLinesIn([event])(event)).toBe(line);
  });
});
