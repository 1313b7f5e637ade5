import { describe, expect, it } from 'vitest';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { logOf, timeAt } from './diagnose-files.ts';
import { compare, HOLD, recording, repeated, type Setup, under } from './recorded-runs.ts';

describe('repeated runs under an injected fault', () => {
  const broken = repeated('before', 'FFF.F', under(HOLD));
  const after = (runs: string, setup: Parameters<typeof repeated>[2]) =>
    compare([broken, repeated('after', runs, setup)]);

  it('are gone if enough pass under the same fault', async () => {
    const { verdict, page, rows } = await after('.....', under(HOLD));
    expect(verdict).toBe(
      "Gone: failed 0 of 5 under the same hold, before 4 of 5. No test's name could be read, so the exit status decides.",
    );
    expect(rows).toEqual([
      { what: 'the command failed under the same hold', before: '4 of 5', after: '0 of 5' },
    ]);
    expect(page).toContain('confirmed');
  });

  it.each([
    ['a longer one', under({ ...HOLD, ms: 500 })],
    ['its defaults spelled out', under({ ...HOLD, nth: 1, reply: false })],
    ['new errors in the logs', { ...under(HOLD), worker: Array(9).fill('ERROR write refused by fence') }],
  ])('are gone with %s', async (_, setup) => {
    expect((await after('.....', setup)).outcome).toBe('gone');
  });

  it.each([
    ['none', {}],
    ['one that did not fire', under({ ...HOLD, fired: false })],
    ['a shorter one', under({ ...HOLD, ms: 100 })],
    ['another action', under({ ...HOLD, action: 'pause' })],
    ['another message', under({ ...HOLD, on: 'GET /owner' })],
    ['a later match', under({ ...HOLD, nth: 2 })],
    ['the reply', under({ ...HOLD, reply: true })],
  ])('are not exercised by %s', async (_, setup) => {
    expect((await after('.....', setup)).verdict).toMatch(
      /^Not exercised: the earlier hold of 250 ms on "PUT \/owner" did not fire again/,
    );
  });

  it.each([
    [{}, { after: false }, 'gone'],
    [{}, { after: true }, 'not exercised'],
    [{}, { ms: 300 }, 'not exercised'],
    [{ after: true, ms: 300 }, { after: true, ms: 300 }, 'gone'],
    [{ after: true, ms: 300 }, { ms: 300 }, 'not exercised'],
    [{ after: true, ms: 300 }, { after: true }, 'not exercised'],
    [{ after: true, ms: 300 }, { after: true, ms: 900 }, 'not exercised'],
  ])('under a cut with %o and then with %o are %s', async (old, now, outcome) => {
    const cut = (settings) => under({ ...HOLD, action: 'cut', ms: undefined, ...settings });
    const runs = [repeated('before', 'FFFFF', cut(old)), repeated('after', '.....', cut(now))];
    expect((await compare(runs)).outcome).toBe(outcome);
  });

  it('are not exercised if a further fault fired', async () => {
    const further = { ...HOLD, on: 'GET /owner' };
    expect((await after('.....', under(HOLD, further))).verdict).toMatch(
      /^Not exercised: a further hold of 250 ms on "GET \/owner" fired/,
    );
    expect((await after('.....', under(HOLD, { ...further, fired: false }))).outcome).toBe('gone');
    expect((await after('FFFF.', under(HOLD, further))).outcome).toBe('still there');
  });

  it.each([
    ['curl -s localhost/owner', 'not exercised'],
    ['node other.mjs', 'not exercised'],
    ['node --version', 'not exercised'],
    ['node ./test.mjs --fixed', 'gone'],
    ['env FIXED=1 timeout 60 node test.mjs', 'gone'],
    ['strace -f node test.mjs', 'gone'],
  ])('of "%s" are %s', async (line, outcome) => {
    const manifest = { faults: [HOLD], command: line.split(' ') };
    expect((await after('.....', { manifest })).outcome).toBe(outcome);
  });

  it('need all the faults that fired, and no other', async () => {
    const kill = { action: 'kill', on: 'ready', fired: true };
    const both = repeated('before', 'FFFF', under(HOLD, kill, { ...HOLD, on: 'x', fired: false }));
    expect((await compare([both, repeated('after', '....', under(HOLD))])).outcome).toBe('not exercised');
    expect((await compare([both, repeated('after', '....', under(kill, HOLD))])).verdict).toMatch(
      /^Gone.*2 faults/,
    );
  });

  it.each([
    ['it did not fire', under({ ...HOLD, fired: false })],
    ['were replayed', { manifest: { faults: [HOLD], replayed: true } }],
    ['were cut short', { manifest: { faults: [HOLD], exit_status: 130, interrupted_at: timeAt(1) } }],
  ])('do not count where %s', async (_, setup) => {
    expect((await after('.....', (run) => (run > 2 ? setup : under(HOLD)))).verdict).toMatch(
      /^Not exercised: failed 0 of 2 .*3 other runs did not count.* It takes 4 passing runs to tell, 2 more/,
    );
  });

  it.each([
    ['F.F.F', /^Still there: failed 3 of 5 under the same hold, before 4 of 5\.$/],
    ['F...........', /^Reduced: failed 1 of 12/],
  ])('that still fail (%s) are no fix', async (runs, verdict) => {
    const setup = { ...under(HOLD), failure: 'ERROR task 9 was done twice' };
    expect((await after(runs, setup)).verdict).toMatch(verdict);
  });

  it.each([
    ['"ERROR task 7 was never done"', { ...under(HOLD), failure: 'ERROR task 7 was never done' }],
    ['a time-out', { manifest: { faults: [HOLD], timed_out: 30 } }],
  ])('say that they now fail with %s', async (text, setup) => {
    const { verdict, worse } = await after('FFFFF', setup);
    expect(verdict).toContain(
      `Still there: failed 5 of 5 under the same hold, before 4 of 5. It fails with another text: ${text}`,
    );
    expect(worse).toHaveLength(1);
  });

  it.each([
    [{ kind: 'done twice' }, false],
    [{ kind: 'never done' }, true],
    [{ kind: 'never done', line: 'Error: 7 was sold twice' }, false],
  ])('are compared by the failure in their manifests: %j', async (now, isOther) => {
    const failing = (failure: object): Setup => ({
      manifest: { faults: [HOLD], failure: { line: 'Error', is_quoted: true, ...failure } },
    });
    const named = failing({ kind: 'done twice', line: 'Error: 9 was sold twice', named: 'sold twice' });
    const later = { ...failing(now), failure: 'ERROR a last line that differs' };
    const { verdict } = await compare([repeated('before', 'FFFF', named), repeated('after', 'FFFF', later)]);
    expect(verdict.includes('another text')).toBe(isOther);
  });

  it('are still there if they fail in the same way without the fault', async () => {
    expect((await after('.....F', (run) => (run > 5 ? {} : under(HOLD)))).verdict).toMatch(
      /^Still there: failed 1 of 1 without the same hold/,
    );
  });

  it('are not gone if a manifest is damaged', async () => {
    const damaged = { 'after/unfinished/dsdebug-recording.json': '{' };
    expect((await compare([broken, repeated('after', '.....', under(HOLD)), damaged])).outcome).toBe(
      'not exercised',
    );
  });
});

describe('a flaky command', () => {
  const flaky = repeated('before', 'F.F.F.F...');

  it.each([
    ['..........', /^Gone: failed 0 of 10, before 4 of 10\. /],
    ['.....', /^Not exercised: .* It takes 10 passing runs to tell, 5 more/],
  ])('needs enough runs: %s', async (runs, verdict) => {
    expect((await compare([flaky, repeated('after', runs)])).verdict).toMatch(verdict);
  });

  it('is not cleared by one run, or by cached ones', async () => {
    expect((await compare([flaky, recording('after', false)])).verdict).toContain('9 more');
    const cached = repeated('after', '.'.repeat(12), { manifest: { replayed: true } });
    expect((await compare([flaky, cached])).verdict).toMatch(/^Not exercised: .* cached result/);
  });

  it('is not cleared by its own passes, wherever they were moved', async () => {
    expect((await compare([flaky], 'before/passed', 'before/failed')).verdict).toMatch(
      /^Not exercised: .*one recording/,
    );
    const same = { manifest: { recording: 'a1' } };
    const moved = [repeated('after', '......', same), recording('before', true, same, 7)];
    expect((await compare(moved)).verdict).toContain('one recording');
  });

  it('is not cleared by the passes of another recording with failures', async () => {
    const last = repeated('after', '............F');
    expect((await compare([flaky, last], 'after/passed')).verdict).toMatch(/^Not exercised: .*picked/);
    const kept = Object.entries(repeated('after', '......F......')).filter(
      ([name]) => !name.includes('failed'),
    );
    expect((await compare([flaky, Object.fromEntries(kept)])).verdict).toMatch(/^Not exercised: .*picked/);
    expect((await compare([flaky, repeated('after', '..........')], 'after/passed')).outcome).toBe('gone');
  });

  it('keeps its rate if only its failed runs are given', async () => {
    expect((await compare([flaky, repeated('after', '....')], 'after', 'before/failed')).verdict).toMatch(
      /^Not exercised: failed 0 of 4, before 4 of 10/,
    );
  });

  it('has no trigger in a line that only some failed runs have', async () => {
    const before = repeated('before', 'FFFF', (run) => ({ worker: run === 2 ? ['WARN lost lease'] : [] }));
    expect((await compare([before, repeated('after', '....')])).outcome).toBe('gone');
  });
});

describe('two single recordings', () => {
  const outcomeOf = async (before: Setup, after: Setup) =>
    (await compare([recording('before', true, before), recording('after', false, after)])).outcome;
  const ended = (status: number, ...worker: string[]): Setup => ({
    worker,
    manifest: { services: [{ name: 'worker', command: 'w', exit_status: status, ended_at: timeAt(6) }] },
  });

  it.each([
    ['an injected fault', under(HOLD)],
    ['a lost lease', { worker: ['WARN lost lease token=2'] }],
    [
      'a pause',
      { worker: ['WARN Detected pause in JVM or host machine (eg GC): pause of approximately 4100ms'] },
    ],
    ['a lost link', { worker: ['WARN peer db-3 is unreachable'] }],
    ['a lost connection', { worker: ['WARN lost connection to db'] }],
    ['a killed service', ended(137)],
  ])('need %s to recur, which is no fault', async (_, setup) => {
    expect([await outcomeOf(setup, setup), await outcomeOf(setup, {})]).toEqual([
      'not seen again',
      'not exercised',
    ]);
  });

  it.each([
    ['no disturbance', {}],
    ['a service that died of its own error', ended(1, 'ERROR TypeError: owner is undefined')],
    ['a failure that is worded like one', { failure: 'ERROR lease expired' }],
  ])('need only to pass after %s', async (_, setup) => {
    expect(await outcomeOf(setup, {})).toBe('not seen again');
  });

  it.each([
    ['without --repeat', [recording('before', true), recording('after', false)]],
    ['with --repeat 1', [repeated('before', 'F'), repeated('after', '.')]],
    ['under a fault', [repeated('before', 'F', under(HOLD)), recording('after', false, under(HOLD))]],
  ])('are no proof %s, and nothing is stored', async (_, files) => {
    const { verdict, page } = await compare(files);
    expect(verdict).toMatch(/^Not seen again: failed 0 of 1.* may be chance; .*--repeat 5\.$/);
    expect(page).not.toMatch(/confirmed|Verified/);
  });

  it('are not made of one run that was picked from several', async () => {
    const files = [repeated('before', 'F...'), recording('after', false)];
    expect((await compare(files, 'after', 'before/failed')).outcome).toBe('not exercised');
  });

  it('do not take a lost link for the crash', async () => {
    expect(await outcomeOf(ended(137), { worker: ['WARN peer db-3 is unreachable'] })).toBe('not exercised');
  });

  it('pass --fail-on although the test prints nothing', async () => {
    const silent = { ...recording('after', false), 'after/test.log': '\n', 'after/worker.log': '' };
    const cwd = temporaryFolder({ ...recording('before', true), ...silent });
    expect(
      (await runCommand(['analyze', 'after', '--before=before', '--fail-on=high'], { cwd })).status,
    ).toBe(0);
  });

  it('point out another command', async () => {
    const other = recording('after', false, { manifest: { command: ['true'] } });
    expect((await compare([recording('before', true), other])).verdict).toContain(
      'The command differs: "true"',
    );
  });

  it('need the injected fault also if only the logs show the failure', async () => {
    const log = (error: boolean) =>
      logOf(400, (s) => [
        `INFO handled order ${s}`,
        error && s > 200 && `ERROR payment failed for order ${s}`,
      ]);
    const before = { ...recording('before', false, under(HOLD)), 'before/worker.log': log(true) };
    const after = (setup: Setup) => ({ ...recording('after', false, setup), 'after/worker.log': log(false) });
    expect((await compare([before, after(under(HOLD))])).outcome).toBe('gone');
    expect((await compare([before, after({})])).verdict).toContain('did not fire again');
    const started = (fired: boolean): Setup => ({
      manifest: { command: [], faults: [{ ...HOLD, ms: undefined, fired }] },
    });
    const fromTest = {
      ...before,
      ...recording('before', false, started(true)),
      'before/worker.log': log(true),
    };
    expect((await compare([fromTest, after(started(true))])).outcome).toBe('gone');
    expect((await compare([fromTest, after(started(false))])).outcome).toBe('not exercised');
  });
});
