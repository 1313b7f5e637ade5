import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

/** The manifest of a run from one second to another. */
function manifest(faults: object[], { from = 0, to = 100, ...more }: Record<string, number> = {}) {
  return JSON.stringify({
    format: 1,
    command: ['node', 'test.mjs'],
    command_log: 'test.log',
    started_at: timeAt(from),
    command_started_at: timeAt(from + 1),
    command_ended_at: timeAt(to),
    ended_at: timeAt(to + 0.5),
    exit_status: 0,
    services: [],
    complete: true,
    faults,
    ...more,
  });
}

const fired = (action: string, from: number, to: number, more: object = {}) => ({
  action,
  on: 'HSET',
  fired: true,
  fired_at: timeAt(from),
  ended_at: timeAt(to),
  at: 'api -> db #3: HSET job:7',
  hit: ['db'],
  ...more,
});
const diagnose = (files: Record<string, string>, faults: object[]) =>
  diagnoseFiles({ ...files, 'dsdebug-recording.json': manifest(faults) });
const START = ['INFO Starting server version 7.2', 'INFO Ready to accept connections'];

describe('an injected fault', () => {
  const away = (s: number) => s >= 40 && s < 60;
  const killed = (more: (s: number) => string | false = () => false) => ({
    'db.log': logOf(100, (s) => [
      s === 40 && 'INFO dsdebug: service db was killed by an injected fault',
      ...(s === 0 || s === 60 ? START : []),
      !away(s) && `INFO flushed ${s} pages`,
    ]),
    'api.log': logOf(100, (s) => [
      away(s) ? 'ERROR connect to db:6379 failed: connection refused' : `INFO served batch ${s}`,
      more(s),
    ]),
  });

  it('is shown with its time, and its restart and refusals are no incident', async () => {
    const { page, findings, suspects, facts } = await diagnose(killed(), [fired('kill', 40, 60)]);
    expect(page).toMatch(/^No incident in .*20 errors occur during an injected fault/);
    expect(page).toContain('Injected\n08:00:40.000 killed db at api -> db #3: HSET job:7\n');
    expect(page).not.toContain('Left out');
    expect(facts?.map(({ topic }) => topic)).toEqual(['injected', 'processes']);
    expect([findings ?? [], suspects ?? []]).toEqual([[], []]);
  });

  it('marks its reports in a list of all lines', async () => {
    const log = logOf(
      50,
      (s) => (s === 40 || s === 49) && `ERROR connect to db:${s} failed: connection refused`,
    );
    const { page } = await diagnose({ 'api.log': log }, [fired('kill', 40, 41)]);
    expect(page).toMatch(/08:00:40 [^\n]*\(injected fault\)/);
    expect(page).not.toMatch(/08:00:49 [^\n]*\(injected fault\)/);
  });

  it('excuses nothing at another time', async () => {
    const { findings } = await diagnose(killed(), [fired('kill', 10, 11)]);
    expect(findings?.map(({ pattern }) => pattern)).toContain('node-crash');
  });

  it('does not excuse what the programs then do wrong', async () => {
    const files = killed((s) => s === 50 && 'ERROR order 7 was charged twice');
    const { verdict, suspects } = await diagnose(files, [fired('kill', 40, 60)]);
    expect(verdict).toMatch(/^api logged "order 7 was charged twice"/);
    expect(suspects ?? []).toEqual([]);
  });

  const paused = (untilS: number) => ({
    'db.log': logOf(100, (s) => (s < 40 || s >= untilS) && `INFO flushed ${s} pages`),
    'api.log': logOf(100, (s) => `INFO served batch ${s}`),
  });

  it('is no silence, unless that outlasts it', async () => {
    const fault = fired('pause', 40, 60, { ms: 20_000 });
    const { page } = await diagnose(paused(60), [fault]);
    expect(page).toContain('08:00:40.000 paused db 20000 ms at');
    expect(page).not.toMatch(/Nodes|Other changes/);
    expect((await diagnose(paused(85), [fault])).page).toContain('Nodes');
  });

  it('makes no request slow, unless it is slow at another time', async () => {
    const files = {
      'wire.log': logOf(100, (s) => `db -> api #3: 1 (answered in ${away(s) ? 800 : 1} ms: HSET)`),
    };
    const hold = (from: number) => [fired('hold', from, from + 20, { ms: 20_000, hit: ['api', 'db'] })];
    expect((await diagnose(files, hold(39))).verdict).toMatch(/^No failure found/);
    expect((await diagnose(files, hold(70))).verdict).toMatch(/^HSET from api to db took over/);
  });

  it.each([
    [{ ended_at: timeAt(40.5) }, '500 ms (of 5000 ms; the run ended first)'],
    [{ ended_at: timeAt(44.999) }, '5000 ms'],
    [{ ended_at: timeAt(45.2) }, '5000 ms'],
    [{ ended_at: undefined }, 'up to 5000 ms (its end was not recorded)'],
  ])('with %j lasted %s', async (end, duration) => {
    const { page } = await diagnose(paused(40), [fired('pause', 40, 45, { ms: 5000, ...end })]);
    expect(page).toContain(`08:00:40.000 paused db ${duration} at`);
  });

  it.each([
    ['cut', 3, 'db', {}, true],
    ['cut', 4, 'db', {}, false],
    ['kill', 4, 'db', {}, true],
    ['kill', 4, 'db', { hit: ['cache'] }, false],
    ['hold', 3, 'api', {}, true],
    ['hold', 3, 'db', {}, false],
  ])(
    '%s and no answer on #%i, closed by %s, %j: part of it is %s',
    async (action, id, closer, more, isPart) => {
      const wire = logOf(100, (s) =>
        s === 40
          ? `db -> api #${id}: no answer: ${closer} closed the connection (failed in 1 ms: HSET)`
          : `db -> api #${id}: 1 (answered in 1 ms: HSET)`,
      );
      const { verdict } = await diagnose({ 'wire.log': wire }, [fired(action, 40, 40, more)]);
      expect(verdict).toMatch(isPart ? /^No incident.*injected fault/ : /^A tap noted .*no answer/);
    },
  );

  it.each([
    [
      { action: 'pause' },
      'nothing from a service matched; to hit a service at a message of the command, give a "target"',
    ],
    [{ action: 'hold', matches: 6, nth: 9 }, '"nth" is 9, and it had 6 matches'],
    [{ action: 'kill', matches: 1, target: 'db' }, 'its target was not running'],
  ])('%j did not fire because %s', async (fault, reason) => {
    const { verdict } = await diagnose(paused(40), [{ on: 'end', fired: false, ...fault }]);
    expect(verdict).toContain(`did not fire: ${reason}.`);
  });

  it('is said first if it did not fire, and rules out an all-clear', async () => {
    const fault = {
      action: 'hold',
      on: 'hset',
      ms: 9,
      fired: false,
      matches: 0,
      nearest: ['api -> db #3: HSET a'],
    };
    const { page } = await diagnose(paused(40), [fault]);
    expect(page).toMatch(
      /^The hold on "hset" did not fire: nothing matched\. Nearest: "api -> db #3: HSET a"\./,
    );
    expect(page).not.toMatch(/No failure|No incident|Injected/);
  });
});

it.each([
  ['WARN', 0, /^No (?:failure|incident)/],
  ['WARN', 2, /^db logged/],
  ['ERROR', 0, /^db logged/],
])('a %s of a service at %i s, with the command starting at 1 s, gives %s', async (level, at, verdict) => {
  const log = logOf(4, (s) => [
    s === at && `${level} memory overcommit is off, so a save may fail`,
    'INFO polled',
  ]);
  expect((await diagnose({ 'db.log': log }, [])).verdict).toMatch(verdict);
});

describe('a folder of repeated runs', () => {
  /** Each run starts its services anew, and works on the same ids. */
  function repeated(failing: number[], failure = 'AssertionError: task lint was done twice') {
    const files = [1, 2, 3, 4, 5].flatMap((run) => {
      const [from, isFailed] = [run * 20, failing.includes(run)];
      const folder = `${isFailed ? 'failed' : 'passed'}/run-0${run}`;
      const logIn = (lines: string[]) => lines.map((line, i) => `${timeAt(from + i / 2)} ${line}\n`).join('');
      const work = [1, 2, 3, 4, 5, 6].flatMap((id) => [
        `INFO job-${id} claimed by worker-${run}`,
        `INFO job-${id} completed`,
      ]);
      const fault =
        run === 5
          ? { action: 'hold', on: 'HSET', ms: 500, fired: false }
          : fired('hold', from + 2, from + 2.5, { ms: 500 });
      return Object.entries({
        'dsdebug-recording.json': manifest([fault], {
          from,
          to: from + 9,
          run,
          exit_status: Number(isFailed),
        }),
        'db.log': logIn([...START, ...work]),
        'test.log': logIn(['running 1 test', isFailed ? failure : 'ok', 'done']),
      }).map(([name, text]) => [`${folder}/${name}`, text]);
    });
    return diagnoseFiles(Object.fromEntries(files));
  }

  it('counts the failed runs, quotes the test, and takes no run for a restart or a repeat', async () => {
    const { page, verdict, facts } = await repeated([1, 2, 3, 4]);
    expect(verdict).toMatch(/^The command failed in 4 of 5 runs.*task lint was done twice/);
    expect(page).toContain('held 500 ms at api -> db #3: HSET job:7; fired in 4 of 5 runs\n');
    expect(facts?.map(({ topic }) => topic)).toEqual(['injected', 'processes']);
  });

  it('quotes the line that only failed runs have, however it is worded', async () => {
    const { verdict } = await repeated([2, 3], 'expected one owner and got two');
    expect(verdict).toMatch(
      /^The command failed in 2 of 5 runs, first with "expected one owner and got two" \(failed\/run-02\/test.log:2\)/,
    );
  });

  it('is calm if all runs passed', async () => {
    expect((await repeated([])).verdict).toMatch(/^No failure found/);
  });
});
