import { describe, expect, it } from 'vitest';
import { answerFor } from '../../changes/answer-for.ts';

const START_MS = Date.UTC(2026, 2, 1, 10);
const COUNT = 60;

/** Seconds after the id began, the writer, the message, and a level. */
type Line = [number, string, string, string?];

function parcel(id: string, n: number): Line[] {
  const sorter = `sorter${n % 2 === 0 ? 'East' : 'West'}`;
  return [
    [0, 'intake', `Parcel ${id} came in at dock ${n % 4}`],
    [0.2, sorter, `Weighing ${id}`],
    ...['scale', 'scanner', 'camera'].map(
      (name, i): Line => [0.4 + i / 20, name, `My opinion of ${id} is good`],
    ),
    [0.8, 'exit', `Parcel ${id} left the building`],
  ];
}

const LAYOUTS = {
  'loggers in one file': (time, writer, message, level) => [
    'depot.log',
    `${time} - depot.${writer} - ${level} - ${message}`,
  ],
  'an agent field': (time, agent, msg, level) => ['depot.log', JSON.stringify({ time, level, agent, msg })],
  'a file each': (time, writer, message, level) => [`${writer}.log`, `${time} ${level} ${message}`],
};

interface Options {
  layout?: keyof typeof LAYOUTS;
  idOf?: (n: number) => string;
  count?: number;
  endS?: number;
}

/** One id begins each second. `change` rewrites the lines of an id. */
async function run(change: (lines: Line[], n: number, id: string) => Line[], options: Options = {}) {
  const {
    layout = 'loggers in one file',
    idOf = (n) => `PX-${700 + n}`,
    count = COUNT,
    endS = count,
  } = options;
  const lines = Array.from({ length: count }, (_, n) =>
    change(parcel(idOf(n), n), n, idOf(n)).map(([s, ...rest]): Line => [n + s, ...rest]),
  ).flat();
  const files: Record<string, string> = {};
  for (const [s, writer, message, level = 'INFO'] of lines.sort((a, b) => a[0] - b[0])) {
    const [file, text] = LAYOUTS[layout](new Date(START_MS + s * 1000).toISOString(), writer, message, level);
    if (s <= endS) files[file] = `${files[file] ?? ''}${text}\n`;
  }
  const answer = await answerFor(files, { detail: 'full', maxBytes: 40_000 });
  const rows = (answer.changes ?? []).filter(({ note }) => note?.includes('similar ids'));
  return {
    ...answer,
    rows,
    notes: rows.map(({ note }) => note),
    patterns: (answer.findings ?? []).map(({ pattern }) => pattern),
  };
}

const only =
  (places: number[], change: (lines: Line[], id: string) => Line[]) =>
  (lines: Line[], n: number, id: string) =>
    places.includes(n) ? change(lines, id) : lines;
const from = (first: number) => Array.from({ length: COUNT - first }, (_, i) => first + i);
const begun = (lines: Line[]) => lines.slice(0, 2);

describe('ids that stop early', () => {
  it.each(Object.keys(LAYOUTS))('are named, with one story, in %s', async (layout) => {
    const { rows, verdict } = await run(only([20, 41], begun), { layout });
    expect(rows).toMatchObject([{ change: 'value', count: 2 }]);
    expect(verdict).toContain('2 of 60 similar ids (PX-720, PX-741) never reached');
    expect(verdict).not.toMatch(/root cause/i);
    expect(rows[0].story).toEqual([
      expect.stringMatching(/^10:00:20 \S*intake: Parcel PX-720 came in/),
      expect.stringMatching(/^10:00:20 \S*sorterEast: Weighing PX-720/),
    ]);
  });

  it.each([
    ['random', (n) => ((n + 7) * 2654435761).toString(16).padStart(12, 'a')],
    ['a named number', (n) => `id=${5000 + n}`],
  ])('are found if the id is %s', async (_, idOf) => {
    expect((await run(only([20], begun), { idOf })).rows).toMatchObject([{ change: 'value', count: 1 }]);
  });

  it('are found if two queues log the same steps for them', async () => {
    const queued = (id: string): Line[] =>
      ['sorting', 'billing'].flatMap((queue, i): Line[] => [
        [i / 2, queue, `job active queue=${queue} job=${id}`],
        [i / 2 + 0.2, queue, `job completed queue=${queue} job=${id}`],
      ]);
    const { rows } = await run((_, n, id) => queued(id).slice(0, n === 20 ? 1 : 4));
    expect(rows).toMatchObject([{ change: 'value', count: 1 }]);
  });

  it('are found if one in seven stops', async () => {
    const { rows } = await run((lines, n) => (n % 7 === 5 && n < 55 ? begun(lines) : lines));
    expect(rows).toMatchObject([{ count: 8 }]);
  });

  it.each([
    ['all finish', (lines) => lines, {}],
    ['the log ends before they could', (lines) => lines.map(([s, ...rest]) => [s * 10, ...rest]), {}],
    ['the log begins after they did', only([0, 1], (lines) => lines.slice(2)), {}],
    [
      'they have an ending of their own',
      only([20, 41], (lines, id) => [...begun(lines), [0.3, 'exit', `${id} goes by air instead`]]),
      {},
    ],
    [
      'they wait in a backlog that is being worked off',
      (lines, n) =>
        lines.map(([s, ...rest], i) =>
          n < 50 ? [s, ...rest] : [i === 0 ? 50 - n : s + 4 * (n - 50), ...rest],
        ),
      {},
    ],
    ['every other id ends there', (lines, n) => (n % 2 ? begun(lines) : lines), {}],
    ['there are too few to compare', only([8], begun), { count: 15 }],
  ])('are not reported if %s', async (_, change, options) => {
    expect((await run(change, options)).notes).toEqual([]);
  });
});

describe('a step that is taken twice', () => {
  it.each([
    ['is not reported in a deployment that shares no id with the others', 'Far', 0],
    ['is reported if the same nodes begin to take it', '', 1],
  ])('%s', async (_, suffix, rows) => {
    const other = (lines: Line[]) =>
      [...lines, [0.3, ...lines[1].slice(1)]].map(([s, writer, text]) => [s, writer + suffix, text]);
    const change = (lines, n) => (n >= 500 && n < 524 ? other(lines) : lines);
    expect((await run(change, { layout: 'a file each', count: 600 })).rows).toHaveLength(rows);
  });

  it('is reported if the work ends twice', async () => {
    const { rows } = await run(only([30], (lines) => [...lines, [1.5, ...lines.at(-1).slice(1)]]));
    expect(rows).toMatchObject([
      { count: 1, note: expect.stringContaining('(PX-730) took a step twice'), episode: 'E1' },
    ]);
  });

  it.each([
    [
      'it is retried after a failure',
      (lines, id) => [
        ...lines,
        [0.25, 'sorterEast', `Scale jammed on ${id}`, 'WARN'],
        [0.3, 'sorterEast', `Weighing ${id}`],
      ],
    ],
    ['the id came in again', (lines) => [...lines, ...lines.map(([s, ...rest]) => [s + 5, ...rest])]],
    ['a line was collected twice', (lines) => [...lines, lines.at(-1)]],
  ])('is not reported if %s', async (_, change) => {
    expect((await run(only([30], change))).notes).toEqual([]);
  });
});

describe('an id that repeats', () => {
  const rounds =
    (times: number, lineOf: (i: number, id: string) => [string, string, string?]) => (lines, id) => [
      ...begun(lines),
      ...Array.from({ length: times }, (_, i): Line => [1 + i, ...lineOf(i, id)]),
    ];
  const passed = (i, id) => [i % 2 ? 'sorterEast' : 'sorterWest', `Weighing ${id}`];

  it('between two actors is a handoff loop', async () => {
    const { findings, notes } = await run(only([25], rounds(40, passed)));
    expect(notes).toEqual([expect.stringContaining('(PX-725) repeated a step without finishing')]);
    expect(findings[0]).toMatchObject({
      pattern: 'livelock',
      title: expect.stringMatching(/sorter.*sorter.* pass PX-725/),
    });
  });

  it('at one actor is a change without that name', async () => {
    const { patterns, notes } = await run(
      only(
        [25],
        rounds(40, (_, id) => ['sorterWest', `Weighing ${id}`]),
      ),
    );
    expect(notes).toHaveLength(1);
    expect(patterns).not.toContain('livelock');
  });

  it.each([
    ['a step that others never take', (_, id) => ['sorterWest', `Counting ${id}`]],
    [
      'a step that several actors always take',
      (i, id) => [i % 2 ? 'scale' : 'camera', `My opinion of ${id} is good`],
    ],
  ])('is no loop with %s', async (_, lineOf) => {
    const { notes, patterns } = await run(only([25], rounds(40, lineOf)));
    expect(notes.join()).not.toContain('repeated');
    expect(patterns).not.toContain('livelock');
  });

  it('is no handoff loop if replicas apply the same updates to it', async () => {
    const applied = (i, id) => [i % 2 ? 'sorterEast' : 'sorterWest', `Applied an update to ${id}`];
    expect((await run(only([25], rounds(40, applied)))).patterns).not.toContain('livelock');
  });

  it('is not reported if it then finishes', async () => {
    const { notes } = await run(
      only([25], (lines, id) => [...rounds(12, passed)(lines, id), [14, ...lines.at(-1).slice(1)]]),
    );
    expect(notes.join()).not.toContain('without finishing');
  });
});

describe('actors whose ids stop', () => {
  const asking =
    (eastAsks: string) =>
    (lines: Line[], n: number, id: string): Line[] => {
      if (n < 40) return lines;
      if (n > 41) return lines.slice(0, 1);
      const [self, other] = n === 40 ? ['sorterEast', eastAsks] : ['sorterWest', 'sorterEast'];
      return [...begun(lines), [0.3, self, `Asking ${other} about ${id}`]];
    };

  it('wait for each other if the last line of each names the other', async () => {
    const [first] = (await run(asking('sorterWest'))).findings;
    expect(first.pattern).toBe('distributed-deadlock');
    expect(first.evidence.map(({ text }) => text.slice(-6)).sort()).toEqual(['PX-740', 'PX-741']);
  });

  it('do not if one waits for a third', async () => {
    const { patterns, rows } = await run(asking('customs'));
    expect(rows).toMatchObject([{ change: 'value' }]);
    expect(patterns).not.toContain('distributed-deadlock');
  });
});

describe('a member that stops taking part', () => {
  const without = (lines: Line[]) => lines.filter(([, writer]) => writer !== 'scanner');

  it('is a finding if the work then ends otherwise', async () => {
    const held = (lines, id) => [...without(lines).slice(0, -1), [0.8, 'exit', `${id} stays on the shelf`]];
    const { findings, verdict } = await run(only(from(35), held));
    expect(findings[0]).toMatchObject({
      pattern: 'byzantine-silent-failure',
      title: 'unconfirmed: depot.scanner stopped taking part',
    });
    expect(verdict).toContain('depot.scanner took no part in 25 of 60');
  });

  it('is only a change if the work ends as before', async () => {
    const { patterns, notes } = await run(only(from(35), without));
    expect(notes).toEqual([expect.stringContaining('depot.scanner took no part')]);
    expect(patterns).toEqual([]);
  });

  it('is not a worker whose peer takes all the work', async () => {
    const east = (lines: Line[]) =>
      lines.map(([s, writer, ...rest]) => [s, writer.replace('West', 'East'), ...rest]);
    expect((await run((lines, n) => (n < 30 ? east(lines) : lines))).notes).toEqual([]);
  });
});

describe('ids with more lines', () => {
  const chatty = (lines: Line[], id: string): Line[] => [
    ...lines,
    ...Array.from(
      { length: 30 },
      (_, i): Line => [0.6 + i / 200, 'camera', `Comparing picture ${i} of ${id}`],
    ),
  ];

  it('are reported from the time they grew, with the step that did', async () => {
    const { rows } = await run(only(from(40), chatty));
    expect(rows).toMatchObject([
      { change: 'value', count: 20, text: expect.stringContaining('Comparing picture') },
    ]);
  });

  it('are not reported if some were always long', async () => {
    expect((await run((lines, n, id) => (n % 6 === 0 ? chatty(lines, id) : lines))).notes).toEqual([]);
  });
});

describe('ids in long logs', () => {
  const count = 6_000;
  const late = only([5_900, 5_910, 5_920], begun);

  it.each(Object.keys(LAYOUTS))('are all followed and counted in %s', async (layout) => {
    const { notes, warnings } = await run(late, { count, layout });
    expect(notes).toEqual([expect.stringContaining('3 of 6000 similar ids (PX-6600, PX-6610')]);
    expect(String(warnings)).not.toContain('Ids were followed');
  });

  it('are counted exactly, and found if they are rare, when only a sample is compared', async () => {
    const { notes } = await run(only([29_000, 29_010, 29_020], begun), { count: 30_000 });
    expect(notes).toEqual([expect.stringMatching(/^3 of 30000 similar ids \(PX-29700, PX-29710/)]);
  });

  it.each([
    ['are no episode if a few stop all the time', (n) => n % 200 === 7, 0],
    ['are an episode if as many stop at one time', (n) => n >= 5_000 && n < 5_030, 1],
    ['are an episode if many stop all the time', (n) => n % 20 === 7, 1],
  ])('%s', async (_, stops, episodes) => {
    const answer = await run((lines, n) => (stops(n) ? begun(lines) : lines), { count });
    expect(answer.rows).toMatchObject([{ change: 'value' }]);
    expect(answer.episodes ?? []).toHaveLength(episodes);
  });

  it('give one row if a few stop all the time, however many ids each record has', async () => {
    // The first parcel that stops lacks the second id, so the two forms begin with different lines.
    const traced = (lines, n) =>
      (n % 200 === 7 ? begun(lines) : lines).map(([s, writer, text]) => [
        s,
        writer,
        `${text} ref ${n === 7 ? 'none' : `RQ-${n}`}`,
      ]);
    expect((await run(traced, { count })).rows).toHaveLength(1);
  });

  it('raise no alarm if all finish', async () => {
    expect((await run((lines) => lines, { count })).notes).toEqual([]);
  });

  it.each([
    ['all come back', (n) => (n * n) % 499],
    ['a few come back often', (n) => (n % 10 === 0 ? n % 70 : 100 + n)],
  ])('raise no alarm for customers of whom %s', async (_, customerOf) => {
    const named = (lines, n) =>
      lines.map(([s, writer, text]) => [s, writer, `${text} for cust-${customerOf(n)}`]);
    expect((await run(named, { count })).notes).toEqual([]);
  });

  it('are told apart from a number that happens to be equal', async () => {
    const numbered = (lines, n, id) =>
      late(lines, n, id).map(([s, writer, text]) => [
        s,
        writer,
        `${text.replace(id, `job ${id}`)} on lane ${n % 7}`,
      ]);
    const { notes } = await run(numbered, { count, idOf: String });
    expect(notes).toEqual([expect.stringContaining('3 of 6000 similar ids (5900, 5910')]);
  });
});
