import { describe, expect, it } from 'vitest';
import { callTool } from '#app/tools/call-tool';
import { queryLogsTool } from '#app/tools/query-logs';
import { TABLE_LIMITS } from '#telemetry/table/table';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

const ANIMALS =
  'ant bee cat dog eel fox gnu hen ibis jay koi lark mole newt owl pig quail ram seal toad'.split(' ');
const VERBS = 'loaded stored sorted packed merged scanned signed mailed billed tagged'.split(' ');
/** A word without digits for each number, since a word with digits would not tell two kinds apart. */
const wordOf = (number) => ANIMALS[number % 20] + VERBS[Math.floor(number / 20) % 10];
/** Routine of more kinds than a page could list. */
const routine = (second) =>
  `INFO ${wordOf(second % 90)} ${wordOf((second % 90) + 100)} ${wordOf(199 - (second % 90))}x`;
const apiWith = (linesAt) => ({
  'api.log': logOf(900, (second) => [routine(second), linesAt(second)].flat()),
});
const between = (second, from, to) => second >= from && second <= to;
const sectionOf = (page, title) =>
  page.split(`\n${title}\n`)[1]?.split(/\n(?=[A-Z][a-z]+[ a-z]*(?:\n| \d|:))/)[0] ?? '';

async function follow(page, context, start) {
  const line = page.split('\n').find((text) => text.startsWith(start));
  const outcome = await callTool(queryLogsTool, JSON.parse(line.slice(line.indexOf('{'))), context);
  return outcome.answer.text;
}

describe('the verdict', () => {
  it('says what fails, where, when and how often', async () => {
    const { verdict, suspects } = await diagnoseFiles(
      apiWith((second) => between(second, 600, 608) && 'ERROR ledger is sealed'),
    );
    expect(verdict).toBe(
      'api logged "ledger is sealed" 9 times from 08:10:00 to 08:10:08; none in the last 4 min 51 s.',
    );
    expect(suspects).toBeUndefined();
  });

  it('leads with the first error, and not with the more frequent one that follows', async () => {
    const { verdict } = await diagnoseFiles(
      apiWith((second) => [
        second === 600 && 'ERROR reply is not valid JSON',
        between(second, 605, 650) && 'ERROR call gave up',
      ]),
    );
    expect(verdict).toMatch(
      /^api logged "reply is not valid JSON" at 08:10:00\. The same episode has 1 other kind of error/,
    );
  });

  it('says that errors have ended only of logs that were read to their end', async () => {
    const files = apiWith((second) => between(second, 100, 120) && 'ERROR ledger is sealed');
    expect((await diagnoseFiles(files)).verdict).toContain('none in the last');
    const { verdict } = await diagnoseFiles(
      { ...files, 'db.log': logOf(900, routine) },
      {},
      { tableLimits: { ...TABLE_LIMITS, rows: 500 } },
    );
    expect(verdict).toMatch(/^Partial result: .*ledger is sealed/);
    expect(verdict).not.toContain('none in the last');
  });

  it('gives a healthy run a short all-clear that names its files', async () => {
    const { page, suspects, episodes } = await diagnoseFiles(
      apiWith((second) => second % 30 === 0 && 'WARN page size is deprecated'),
    );
    expect(page).toMatch(/^No incident in 930 records: no errors; no new warnings\./);
    expect(page).toContain('08:00:00 to 08:14:59 UTC: api.log');
    expect(page.length).toBeLessThan(600);
    expect([suspects, episodes]).toEqual([undefined, undefined]);
  });

  it('gives no all-clear for records without times', async () => {
    const { verdict } = await diagnoseFiles({ 'api.log': 'INFO handled a call\n'.repeat(200) });
    expect(verdict).toMatch(/^Undecided: .* most records have no time/);
  });

  it('takes a lone warning for no incident, and a burst of them for one', async () => {
    const warnings = (to) =>
      diagnoseFiles(apiWith((second) => between(second, 600, to) && 'WARN cache is cold'));
    expect((await warnings(600)).verdict).toMatch(
      /^No incident .* 1 new warning, the first at 08:10:00, like "\S/,
    );
    expect((await warnings(620)).verdict).toMatch(/^api logged "cache is cold" 21 times/);
  });

  it.each(['cannot read requirepass', 'missing option --password'])('cites "%s"', async (message) => {
    const { page } = await diagnoseFiles(apiWith((second) => second === 600 && `ERROR ${message}`));
    expect(page).toContain(`${message}  api.log:602`);
  });

  it('names no node for pasted text', async () => {
    const { verdict, suspects } = await diagnoseFiles(
      {},
      { text: `${timeAt(0)} INFO ready\n${timeAt(5)} ERROR ledger is sealed` },
    );
    expect([verdict, suspects]).toEqual(['The log has "ledger is sealed" at 08:00:05.', undefined]);
  });
});

describe('a known fault', () => {
  it('has a row even at the level debug', async () => {
    const { page } = await diagnoseFiles(
      apiWith((second) => second === 600 && 'DEBUG write failed: No space left on device'),
    );
    expect(page).toMatch(/^No incident.*08:10:00: write failed: No space left on device/s);
  });
});

describe('a reason that begins like a harmless value', () => {
  it.each(['open failed: No such thing', 'call failed: null pointer', 'write failed: 0 bytes written'])(
    'hides no line: %s',
    async (line) => {
      const { page } = await diagnoseFiles(apiWith((second) => second === 600 && `DEBUG ${line}`));
      expect(page).toContain('Left out: 1 other line worded as a failure');
    },
  );
});

describe('a chain of causes', () => {
  it('keeps the causes in between', async () => {
    const trace = [
      'ERROR save failed',
      'java.lang.RuntimeException: could not save',
      '\tat a.B.c(B.java:1)',
      'Caused by: java.sql.SQLException: the tablespace is full',
      '\tat a.B.d(B.java:2)',
      'Caused by: java.io.IOException: write error',
      '\tat a.B.e(B.java:3)',
    ];
    const { verdict } = await diagnoseFiles(apiWith((second) => second === 600 && trace.join('\n')));
    expect(verdict).toContain('SQLException: the tablespace is full <- java.io.IOException: write error"');
  });
});

describe('the position of an error', () => {
  it.each([
    ['the first', 0, 4],
    ['the last', 896, 899],
  ])('does not excuse it in %s seconds of a log without a start or a stop', async (_, from, to) => {
    const { verdict } = await diagnoseFiles(
      apiWith((second) => between(second, from, to) && 'ERROR ledger is sealed'),
    );
    expect(verdict).toMatch(/^api logged "ledger is sealed"/);
  });
});

describe('an input without records', () => {
  it('is undecided if a table has only its header', async () => {
    const { verdict } = await diagnoseFiles({ 'export.csv': 'timestamp,level,host,message\n' });
    expect(verdict).toMatch(/^Undecided/);
  });

  it('is undecided if the time in question has none', async () => {
    const time = { since: '2026-11-03T08:05:00.200Z', until: '2026-11-03T08:05:00.400Z' };
    expect(
      (
        await diagnoseFiles(
          apiWith(() => false),
          time,
        )
      ).verdict,
    ).toMatch(/^Undecided/);
  });
});

describe('a kind that spans the input', () => {
  it.each([
    ['a failed job', 'WARN job export failed'],
    ['a job with the number 0', 'WARN export job 0 failed'],
    [
      'a job with a long name',
      'INFO Job export (15913835e7ed14fb9c2d47df2b51660b) switched from state RUNNING to RESTARTING',
    ],
    ['a task that raises', 'ERROR Task export raised KeyError'],
    ['a failed command', 'ERROR export command failed'],
    ['a job that restarts', 'INFO Job export switched from RUNNING to RESTARTING'],
  ])('is an incident if it is %s', async (_, line) => {
    const { verdict, page } = await diagnoseFiles(apiWith((second) => second % 20 === 0 && line));
    expect(verdict).toMatch(/^api logged (".*export.*" 45 times|45 lines like ".*export.*") from 08:00:00/);
    expect(page).not.toContain('Background');
  });

  it.each([
    ['ERROR avatar has no thumbnail', /^No change in 945 records: 45 errors occur throughout, like "avatar/],
    [
      'ERROR open() "/srv/www/touch-icon.png" failed (2: No such file or directory), request: "GET /"',
      /^No change/,
    ],
    ['INFO job export done, 0 failed', /^No failure/],
  ])('is none if it is %j', async (line, expected) => {
    expect((await diagnoseFiles(apiWith((second) => second % 20 === 0 && line))).verdict).toMatch(expected);
  });

  it('leads the verdict if it is an error that matches the symptom', async () => {
    const files = apiWith((second) => second % 20 === 0 && 'ERROR avatar has no thumbnail');
    const about = async (symptom: string) => (await diagnoseFiles(files, { symptom })).verdict;
    expect(await about('Avatars are missing')).toMatch(/^api logged "avatar has no thumbnail" 45 times/);
    expect(await about('Checkout is slow')).toMatch(/^No change/);
  });

  it('yields to a burst, however much more frequent it is', async () => {
    const { verdict } = await diagnoseFiles(
      apiWith((second) => ['ERROR job export failed', between(second, 600, 602) && 'ERROR ledger is sealed']),
    );
    expect(verdict).toMatch(/^api logged "ledger is sealed" 3 times/);
  });

  it('is not one that begins late in a log beside a longer one', async () => {
    const { changes } = await diagnoseFiles({
      ...apiWith((second) => second >= 350 && second % 20 === 0 && 'ERROR mail relay is closed'),
      'db.log': `${timeAt(-86_400)} INFO checkpoint\n${timeAt(900)} INFO checkpoint\n`,
    });
    expect(changes).toContainEqual(expect.objectContaining({ change: 'new', time: timeAt(360), count: 27 }));
  });

  it('is new if the baseline lacks it, and background if the baseline has it', async () => {
    const files = apiWith((second) => second % 20 === 0 && 'ERROR avatar has no thumbnail');
    const against = async (healthy) =>
      (
        await diagnoseFiles(
          { 'now/api.log': files['api.log'], 'then/api.log': healthy['api.log'] },
          { paths: ['now'], baseline_paths: ['then'] },
        )
      ).verdict;
    expect(await against(apiWith(() => false))).toMatch(/^api logged "avatar has no thumbnail"/);
    expect(await against(files)).toMatch(/^No incident .* in the baseline too/);
  });
});

describe('errors', () => {
  it('are quoted with their exception, deepest cause and frame', async () => {
    const trace = [
      'ERROR write failed',
      'com.acme.store.StoreException: cannot commit',
      '\tat com.acme.store.Store.commit(Store.java:12)',
      'Caused by: java.util.concurrent.TimeoutException: no reply in 5 s',
      '\tat com.acme.store.Link.await(Link.java:88)',
    ].join('\n');
    const { page } = await diagnoseFiles(apiWith((second) => second === 600 && trace));
    expect(page).toContain(
      'write failed <- com.acme.store.StoreException: cannot commit <- java.util.concurrent.TimeoutException: no reply in 5 s at Link.java:88',
    );
  });

  it('keep the error text at the end of a long record, and lose their secrets', async () => {
    const padding = Object.fromEntries(Array.from({ length: 30 }, (_, i) => [wordOf(i), wordOf(i + 50)]));
    const record = {
      time: timeAt(5),
      level: 'error',
      msg: 'sync stopped',
      password: 'hunter2hunter2',
      ...padding,
      error: 'volume is read-only',
    };
    const { page } = await diagnoseFiles({ 'api.log': `${JSON.stringify(record)}\n` });
    expect(page).toMatch(/sync stopped.*volume is read-only/);
    expect(page).not.toContain('hunter2');
  });

  it('get room before any number of warnings', async () => {
    const lineAt = (second) => {
      const words = [0, 1, 2].map((i) => `${wordOf((second * 3 + i) % 200)}s`).join(' ');
      return (
        between(second, 600, 660) &&
        (second % 6 === 0 ? `ERROR ${words}` : [`WARN ${words}`, `WARN ${words}`])
      );
    };
    const { page } = await diagnoseFiles(apiWith(lineAt));
    expect(page.match(/^\S+ error: /gm)).toHaveLength(11);
    expect(page).toMatch(/Left out: \d+ kinds of warning/);
  });

  it('that do not fit are counted, with a call that lists them', async () => {
    const lineAt = (second) =>
      between(second, 600, 665) &&
      `ERROR ${[0, 1, 2].map((i) => `${wordOf((second * 3 + i) % 200)}s`).join(' ')}`;
    const answer = await diagnoseFiles(apiWith(lineAt), { format: 'text', max_bytes: 2000 });
    const { context, ...sent } = answer;
    const [, omitted] = /Left out: (\d+) kinds of error/.exec(answer.page);
    expect(answer.page.match(/^\S+ error: /gm).length + Number(omitted)).toBe(66);
    expect(JSON.stringify(sent).length).toBeLessThanOrEqual(2000);
    expect(await follow(answer.page, context, 'Left out')).toContain('66');
  });

  it('are counted by a word that has few values', async () => {
    const { page } = await diagnoseFiles(
      apiWith((second) => between(second, 600, 608) && `ERROR no ack from shard${second % 3 ? 1 : 2}`),
    );
    expect(page).toContain('(shard1 6x, shard2 3x)');
  });
});

describe('a paste', () => {
  it('is shown whole and in order', async () => {
    const lines = [
      'INFO using lo:127.0.0.1',
      'INFO using eth0:10.3.0.21',
      'INFO using lo:127.0.0.1',
      'WARN gave up',
    ];
    const { page } = await diagnoseFiles(
      {},
      { text: lines.map((line, i) => `${timeAt(i)} ${line}`).join('\n') },
    );
    expect(page).toContain(
      [
        '08:00:00: using lo:127.0.0.1  pasted:1',
        '08:00:01: using eth0:10.3.0.21  pasted:2',
        '08:00:02: using lo:127.0.0.1  pasted:3',
        '08:00:03 warn: gave up  pasted:4',
      ].join('\n'),
    );
  });
});

describe('just before', () => {
  const failing = (second) => between(second, 600, 620) && 'ERROR ledger is sealed';

  it('has a rare line, and the replicas that did not log it', async () => {
    const { page } = await diagnoseFiles({
      'api-1.log': logOf(900, (second) => [
        routine(second),
        second === 596 && 'INFO rules reloaded revision=42',
        failing(second),
      ]),
      'api-2.log': logOf(900, routine),
    });
    expect(sectionOf(page, 'Just before')).toBe(
      '-4 s api-1 (not api-2): rules reloaded revision=42  api-1.log:598',
    );
  });

  it('has a new instance', async () => {
    const { page } = await diagnoseFiles({
      ...apiWith(failing),
      'importer.log': logOf(900, (second) => second >= 590 && 'INFO copied a table'),
    });
    expect(sectionOf(page, 'Just before')).toContain('-10 s first line of importer: copied a table');
  });

  it('has the line that precedes each failure, but not one that also precedes successes', async () => {
    const withCalls = (period) =>
      diagnoseFiles(
        apiWith((second) => {
          const fails = between(second, 600, 630) && second % 10 === 0;
          return [
            (fails || second % period === 1) && 'INFO connecting to queue7',
            fails && 'ERROR call gave up',
          ];
        }),
      );
    expect(sectionOf((await withCalls(1000)).page, 'Just before')).toContain(
      'before each of the 4 failures: connecting to queue7',
    );
    expect((await withCalls(10)).page).not.toContain('before each');
  });

  it('is absent if only routine came before', async () => {
    expect((await diagnoseFiles(apiWith(failing))).page).not.toContain('Just before');
  });
});

describe('other changes', () => {
  it('include a number that shifts, whatever its unit, but no counter', async () => {
    const { changes } = await diagnoseFiles(
      apiWith(
        (second) => `INFO flush seq=${second ** 2} took ${between(second, 600, 689) ? '2.5s' : '20ms'}`,
      ),
    );
    expect(changes.filter(({ change }) => change === 'value')).toMatchObject([
      {
        field: 'took',
        before: '20 ms',
        during: '2.5 s',
        after: '20 ms',
        count: 90,
        time: timeAt(600),
        last: timeAt(689),
      },
    ]);
  });

  it('include a regular line that stops while its node goes on', async () => {
    const { changes } = await diagnoseFiles(
      apiWith((second) => second % 5 === 0 && !between(second, 401, 699) && 'INFO lease renewed'),
    );
    expect(changes).toContainEqual(
      expect.objectContaining({ change: 'stopped', time: timeAt(400), last: timeAt(700), count: 81 }),
    );
  });
});

describe('the question', () => {
  const twoFaults = apiWith((second) => [
    between(second, 300, 320) && 'ERROR ledger is sealed',
    between(second, 700, 715) && 'ERROR thumbnail renderer is gone',
  ]);

  it('orders the episodes by the symptom, and hides none', async () => {
    expect((await diagnoseFiles(twoFaults)).verdict).toContain('ledger');
    const { verdict, page } = await diagnoseFiles(twoFaults, { symptom: 'Thumbnails are missing' });
    expect(verdict).toContain('thumbnail');
    expect(page).toContain('ledger is sealed');
  });

  it('keeps to the time in question', async () => {
    const { verdict, page } = await diagnoseFiles(twoFaults, { since: timeAt(600) });
    expect(verdict).toContain('thumbnail');
    expect(page).not.toContain('ledger');
  });
});

describe('the next call', () => {
  it('works as printed', async () => {
    const { page, context } = await diagnoseFiles(
      apiWith((second) => second === 600 && 'ERROR ledger is sealed'),
    );
    expect(await follow(page, context, 'Next')).toContain('ledger is sealed');
  });
});

describe('a kind with several wordings', () => {
  it('names the words that the quoted record lacks', async () => {
    const lineAt = (second) =>
      between(second, 600, 619) && `ERROR the store of ${wordOf(second - 600)} was corrupted beyond repair`;
    const { page, verdict } = await diagnoseFiles(apiWith(lineAt));
    expect(verdict).toContain('20 lines like "the store of antloaded was');
    expect(page).toContain('(others have beeloaded, catloaded, dogloaded and 16 more)');
  });
});

describe('two scrapes', () => {
  it('show the step of a gauge, and give no all-clear', async () => {
    const scrape = (depth, timeMs) => `# TYPE queue_depth gauge\nqueue_depth{job="w"} ${depth} ${timeMs}\n`;
    const { page } = await diagnoseFiles({
      'a.prom': scrape(5, 1793696400000),
      'b.prom': scrape(900, 1793696460000),
    });
    expect(page).toMatch(/^Undecided: .*\nMetrics\nqueue_depth.* went from 5 at its first point to 900/);
  });
});

describe('a change of leader', () => {
  const leaders = (stepsDownAt, electedAt) =>
    diagnoseFiles({
      'db-1.log': logOf(900, (second) => [
        routine(second),
        second === 5 && 'INFO became leader at term 4',
        second === stepsDownAt && 'INFO became follower at term 4',
      ]),
      'db-2.log': logOf(900, (second) => [
        routine(second),
        second === electedAt && 'INFO became leader at term 5',
      ]),
    });

  it.each([
    [200, 400, /No successor to the leader db-1 was logged from 08:03:20 to 08:06:40/],
    [400, 200, /Two leaders from 08:03:20 to 08:06:40: db-2 took over while db-1/],
    [400, 402, /^No failure/],
  ])('with a step down at %i s and an election at %i s', async (stepsDownAt, electedAt, expected) => {
    expect((await leaders(stepsDownAt, electedAt)).verdict).toMatch(expected);
  });
});

describe('a reload of settings', () => {
  it('is no restart', async () => {
    const reload = ['INFO signal 1 (SIGHUP) received, reconfiguring', 'INFO start worker processes'];
    const { page } = await diagnoseFiles(
      apiWith((second) => (second === 0 ? reload[1] : second === 500 && reload)),
    );
    expect(page).toMatch(/^No failure/);
  });
});

describe('the output of a test runner', () => {
  const passed = Array.from({ length: 200 }, (_, i) => `tests/test_a.py::test_${i} PASSED\n`).join('');

  it('leads with its failure, although it has no times', async () => {
    const { page } = await diagnoseFiles({ 'ci.log': `${passed}tests/test_a.py::test_pay FAILED\n` });
    expect(page).toMatch(/^ci logged "tests\/test_a.py::test_pay FAILED"/);
    expect(page).not.toContain('not understood');
  });

  it('gets no all-clear without one', async () => {
    expect((await diagnoseFiles({ 'ci.log': passed })).verdict).toMatch(/^Partial result/);
  });
});

describe('excerpts that were pasted one after the other', () => {
  it('have no stray time', async () => {
    const text = [600, 604, 606, 10, 19, 580].map((second) => `${timeAt(second)} WARN disk slow`).join('\n');
    expect((await diagnoseFiles({}, { text })).page).not.toContain('stray');
  });
});

describe('a flood of errors among many rare ones', () => {
  it('leads, although those came first', async () => {
    const { verdict } = await diagnoseFiles(
      apiWith((second) => [
        second % 20 === 0 && second < 400 && `ERROR ${ANIMALS[second / 20]}`,
        second >= 400 && second < 450 && 'ERROR ledger is sealed',
      ]),
    );
    expect(verdict).toContain('"ledger is sealed" 50 times');
  });
});

describe('errors that trickle in all the time', () => {
  const trickle = (second) => [
    second % 70 === 5 && 'ERROR cache read failed',
    second % 130 === 40 && 'ERROR mail bounced back to its sender',
    [500, 700].includes(second) && 'ERROR unexpected end of input',
  ];

  it('yield to an error that is new', async () => {
    const { page } = await diagnoseFiles(apiWith(trickle));
    expect(page).toMatch(/^api logged "unexpected end of input" 2 times.*13x error: cache read failed/s);
  });

  it('do not hide a burst', async () => {
    const files = apiWith((second) => [
      ...trickle(second),
      second >= 600 && second < 610 && 'ERROR ledger is sealed',
    ]);
    expect((await diagnoseFiles(files)).verdict).toContain('"ledger is sealed" 10 times');
  });
});

describe('a clock', () => {
  const nodes = (offset) =>
    Object.fromEntries(
      [0, 0, offset].map((own, i) => [
        `db-${i + 1}.log`,
        logOf(900, (second) => [
          `INFO served ${3 * second + i} rows`,
          (second - own) % 100 === 50 && `INFO applied snapshot ${second - own}`,
        ]),
      ]),
    );

  it('that is ahead is reported, and its times stay', async () => {
    const { page } = await diagnoseFiles(nodes(30));
    expect(page).toContain('db-3 logged 9 events 30 s later than other nodes did, so its clock may be ahead');
  });

  it('that is a second off is not', async () => {
    expect((await diagnoseFiles(nodes(1))).page).not.toContain('clock');
  });
});

describe('a replica that stays up', () => {
  const voters = (stopsAt) =>
    Object.fromEntries(
      [1, 2, 3].map((id) => [
        `agent-${id}.log`,
        logOf(300, (second) => [
          second % 10 === id && 'INFO health check passed',
          (id < 3 || second < stopsAt) && 'INFO vote cast',
          id === 1 && second > 150 && second % 3 === 0 && 'WARN proposal timed out',
        ]),
      ]),
    );

  it('is named if it stops what its peers go on with', async () => {
    const { page, findings } = await diagnoseFiles(voters(150));
    expect(page).toContain('none after 08:02:29, 150x before on agent-3 (others go on): vote cast');
    expect(findings).toContainEqual(
      expect.objectContaining({ pattern: 'byzantine-silent-failure', culprits: ['agent-3'] }),
    );
  });

  it('is not if it goes on too', async () => {
    expect((await diagnoseFiles(voters(300))).page).not.toMatch(/others go on|byzantine/);
  });
});

describe('a record in two files', () => {
  const lines = (fraction) =>
    [1, 2, 3].map((n) => `2026-11-03T08:00:0${n}${fraction}Z ERROR worker ${n} did not register\n`).join('');

  it.each(['.250', ''])('counts once for one node, with the fraction %j', async (fraction) => {
    const { verdict, page } = await diagnoseFiles({
      'pool.out': lines(fraction),
      'pool.err': lines(fraction),
    });
    expect(verdict).toContain('pool logged 3 lines');
    expect(page).toContain('Counted once: 3 records of pool.');
  });

  it.each([
    ['for two nodes', { 'east.log': lines('.250'), 'west.log': lines('.250') }],
    ['for two nodes in whole seconds', { 'east.log': lines(''), 'west.log': lines('') }],
  ])('counts twice %s', async (_, files) => {
    expect((await diagnoseFiles(files)).verdict).toContain('logged 6 lines');
  });
});

describe('rotated logs in whole seconds', () => {
  /** Three records in each second. */
  const ticks = (from, to, text = (n) => `tick ${n}`) =>
    Array.from({ length: to - from }, (_, i) => {
      const time = new Date(Date.UTC(2026, 10, 3, 8, 0, Math.floor((from + i) / 3))).toISOString();
      return `${time.replace('.000', '')} INFO ${text(from + i)}\n`;
    }).join('');
  const same = () => 'tick';

  it.each([
    ['overlap', ticks(0, 99), ticks(69, 200), 200],
    ['overlap from and to the middle of a second', ticks(0, 100), ticks(70, 200), 200],
    ['overlap, and the older is larger', ticks(0, 160), ticks(130, 200), 200],
    ['meet within a second of equal lines', ticks(0, 100, same), ticks(100, 220, same), 220],
    ['have equal lines without a time', 'tick\n'.repeat(30), 'tick\n'.repeat(20), 50],
    ['have other lines at the same time', ticks(0, 100), ticks(70, 200, (n) => `tock ${n}`), 230],
  ])('count each record once if they %s', async (_, older, newer, records) => {
    const { page } = await diagnoseFiles({ 'api.log.1': older, 'api.log': newer });
    expect(page).toContain(`Read ${records} records`);
  });
});

it('shows a counter that starts to grow after it was zero', async () => {
  const { page } = await diagnoseFiles({
    'app.log': logOf(600, (second) => `INFO stats events dropped: ${second < 400 ? 0 : second - 300}`),
  });
  expect(page).toMatch(/\(dropped: 0 in 400, 100 to 299 in 200 from 08:06:40\)/);
});
