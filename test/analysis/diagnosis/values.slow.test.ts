import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

const CALM = /^No (?:failure|incident|change)/;

/** 300 records, of which those from 08:03:20 on are `late`. */
const turning = <Line>(early: Line, late: Line): Line[] =>
  Array.from({ length: 300 }, (_, s) => (s < 200 ? early : late));
const text = (messages: readonly string[]) => logOf(messages.length, (s) => `INFO ${messages[s]}`);
const json = (records: readonly object[]) =>
  records
    .map(
      (record, s) => `${JSON.stringify({ time: timeAt(s), level: 'info', msg: 'sync done', ...record })}\n`,
    )
    .join('');
const logfmt = (pairs: readonly string[]) =>
  pairs.map((own, s) => `time=${timeAt(s)} level=info msg="sync done" ${own}\n`).join('');

async function pageOf(log: string, name = 'api.log') {
  return (await diagnoseFiles({ [name]: log })).page;
}

async function expectIncident(log: string, split: string, name?: string) {
  const page = await pageOf(log, name);
  expect(page).not.toMatch(CALM);
  expect(page).toContain(`(${split} in 100 from 08:03:20)`);
}

async function expectNothing(log: string) {
  expect(await pageOf(log)).toMatch(/^No failure found.*no errors or warnings/);
}

describe('a value in a message', () => {
  it.each([
    ['sync done ok=500 errors=0', 'sync done ok=50 errors=450', 'errors: 0 in 200, 450'],
    ['sync: 500 succeeded, 0 failed', 'sync: 50 succeeded, 450 failed', 'failed: 0 in 200, 450'],
    ['sync: 0 of 5,000 rows failed', 'sync: 4,500 of 5,000 rows failed', 'failed: 0 in 200, 4,500'],
    ['sync ended with 0 errors', 'sync ended with 12 errors', 'errors: 0 in 200, 12'],
    ['Run: 9, Failures: 0, Skipped: 0', 'Run: 9, Failures: 2, Skipped: 0', 'Failures: 0 in 200, 2'],
    ['flush sent=9 dropped=0', 'flush sent=2 dropped=7', 'dropped: 0 in 200, 7'],
    ['backup ended, exit code 0', 'backup ended, exit code 137', 'exit code: 0 in 200, 137'],
    ['child exited with status 0', 'child exited with status 2', 'exited with status: 0 in 200, 2'],
    ['hook ran rc=0', 'hook ran rc=-9', 'rc: 0 in 200, -9'],
    ['write returned errno 0', 'write returned errno 28', 'errno: 0 in 200, 28'],
    ['flush ended hr=0x00000000', 'flush ended hr=0x80070070', 'hr: 0x00000000 in 200, 0x80070070'],
    ['flush gave HRESULT 0x0', 'flush gave HRESULT 0x80004005', 'HRESULT: 0x0 in 200, 0x80004005'],
    ["upload result: {'success': True}", "upload result: {'success': False}", 'success: True in 200, False'],
    ['upload result=Reply(ok=True)', 'upload result=Reply(ok=False)', 'ok: True in 200, False'],
    ['call ended code=0', 'call ended code=14', 'code: 0 in 200, 14'],
    ['call ended code=OK', 'call ended code=Unavailable', 'code: OK in 200, Unavailable'],
    ['sync ended status=ok', 'sync ended status=failed', 'status: ok in 200, failed'],
    [
      'sync ended with result SUCCESS',
      'sync ended with result TIMED_OUT',
      'result: SUCCESS in 200, TIMED_OUT',
    ],
  ])('reports when "%s" turns into "%s"', (early, late, split) =>
    expectIncident(text(turning(early, late)), split),
  );

  it.each([
    ['sync done ok=500 errors=0', 'sync done ok=50 errors=0'],
    ['sync done max_errors=0', 'sync done max_errors=5'],
    ['sync done error_line=0', 'sync done error_line=17'],
    ['child ended rc=0', 'child ended rc=143'],
    ['rolled over hr=0', 'rolled over hr=1'],
    ['flush ended hr=0x00000000', 'flush ended hr=0x00000001'],
    ["lookup result: {'cached': True}", "lookup result: {'cached': False}"],
    ['sync ended status=ok', 'sync ended status=skipped'],
    ['sync ended status=ok', 'sync ended status=no_error'],
    ['listed /jobs?status=done', 'listed /jobs?status=failed&page=2'],
    ['job list has 3 done, 0 failed', 'job list has 9 done, 0 jobs failed'],
  ])('reports nothing when "%s" turns into "%s"', async (early, late) =>
    expect(await pageOf(text(turning(early, late)))).toMatch(CALM),
  );

  it('reads a count beside a code that has a new value in every record', () =>
    expectIncident(
      logOf(300, (s) => `INFO sync done result=${1_000 + s} failed=${s < 200 ? 0 : 7}`),
      'failed: 0 in 200, 7',
    ));

  it('gives no code the records of another, however many there are', async () => {
    const page = await pageOf(logOf(300, (s) => `INFO hook ran rc=${s < 200 ? 0 : s - 199}`));
    expect(page).toMatch(/\(rc: 0 in 200, \d+ in 1 at [\d:]+, \d+ in 1 at [\d:]+, others in 98\)/);
  });

  it('ends the failures of a running total with its last rise', async () => {
    const total = (s: number) => Math.min(Math.max(0, s - 99), 10);
    const page = await pageOf(logOf(300, (s) => `INFO writer stats ok=${30 * s} failed=${total(s)}`));
    expect(page.split('\n')[0]).toContain('from 08:01:40 to 08:01:49 (190 at other times)');
  });

  it('takes no state that goes round for an error code', () =>
    expectNothing(logOf(300, (s) => `INFO door moved state=${s % 3}`)));

  it('counts one failed item as one record, even if it is the first', async () => {
    const page = await pageOf(
      logOf(600, (s) => `INFO batch finished: 500 succeeded, ${Number(s === 0)} failed`),
    );
    expect(page).toContain('(failed: 0 in 599, 1 in 1 at 08:00:00)  api.log:1');
    expect(page).not.toMatch(/600(?:x| lines| times)/);
  });

  it('quotes the gravest record, and tells small counts from large ones', async () => {
    const failed = (s: number) => (s < 200 ? 0 : s < 250 ? 1 + (s % 3) : s === 270 ? 480 : 450);
    expect(await pageOf(logOf(300, (s) => `INFO batch done failed=${failed(s)}`))).toContain(
      'batch done failed=480 (failed: 0 in 200, 1 to 3 in 50 from 08:03:20, 450 to 480 in 50 from 08:04:10)  api.log:271',
    );
  });

  it.each([
    ['job 7 ended rc=2', true],
    ['ended task_id=7 errno=13', true],
    ['read /srv/jobs/7 errno=13', false],
    ['ran tests/io.py::message[Errno 13]', false],
  ])('takes a lone code for failed work only if the line names work: %s', async (message, isFailure) => {
    const page = await pageOf(logOf(300, (s) => `INFO ${s === 200 ? message : 'tick'}`));
    expect(CALM.test(page)).toBe(!isFailure);
  });

  it('takes a zero after a noun for a name', async () =>
    expect(await pageOf(logOf(300, (s) => (s < 200 ? 'INFO tick' : `INFO job ${s - 200} failed`)))).toContain(
      '100x',
    ));

  it('names a fault by the exit code of each record', async () => {
    const { findings } = await diagnoseFiles({
      'api.log': text(turning('worker exited with code 0', 'worker exited with code 137')),
    });
    expect(JSON.stringify(findings)).toContain('code 137');
    expect(JSON.stringify(findings)).not.toContain('code 0');
  });

  it('does not excuse failures by a baseline that has the line without them', async () => {
    const { page } = await diagnoseFiles(
      {
        'now/api.log': text(turning('sync done failed=0', 'sync done failed=9')),
        'usual/api.log': text(turning('sync done failed=0', 'sync done failed=0')),
      },
      { paths: ['now'], baseline_paths: ['usual'] },
    );
    expect(page).not.toMatch(CALM);
  });

  it('calls failures gone when the line no longer reports them', async () => {
    const { page } = await diagnoseFiles(
      {
        'before/api.log': text(turning('sync done failed=0', 'sync done failed=9')),
        'after/api.log': text(turning('sync done failed=0', 'sync done failed=0')),
      },
      { paths: ['after'], before_paths: ['before'] },
    );
    expect(page).toMatch(/^Not seen again/);
  });
});

describe('errors and warnings that differ in a value', () => {
  const pageWith = (usual: string, odd: string) =>
    pageOf(logOf(300, (s) => (s === 5 ? odd : s < 60 ? usual : `INFO tick ${s}`)));

  it.each([
    ['ERROR batch done: 1 failed', 'ERROR batch done: 5000 failed', 'failed: 1 in 59 from 08:00:00, 5000'],
    ['ERROR write failed errno=11', 'ERROR write failed errno=28', 'errno: 11 in 59 from 08:00:00, 28'],
    [
      'WARN slow query took 120 ms',
      'WARN slow query took 95 s',
      'query took: 120 ms in 59 from 08:00:00, 95 s',
    ],
    ['ERROR gave up elapsed=1.5s', 'ERROR gave up elapsed=41.5s', 'elapsed: 1.5 s in 59 from 08:00:00, 42 s'],
  ])('quote the gravest: %s, %s', async (usual, odd, split) =>
    expect(await pageWith(usual, odd)).toContain(
      `${odd.replace(/^\w+ /, '')} (${split} in 1 at 08:00:05)  api.log:6`,
    ),
  );

  it('show each code in the order of its onset', async () =>
    expect(
      await pageOf(
        logOf(150, (s) => `ERROR job ${s} failed with exit code ${[1, 137, 2, 3, 9][Math.floor(s / 30)]}`),
      ),
    ).toMatch(
      /\(exit code: 1 in 30 from 08:00:00, 137 in 30 from 08:00:30, 2 in 30 .*, 3 in 30 .*, 9 in 30 from 08:02:00\)/,
    ));

  it('keep the other words in which they differ', async () => {
    const line = (s: number) =>
      `ERROR the nightly export ${s} to ${['disk', 'tape', 'cloud', 'vault', 'mirror', 'cellar'][s % 6]} ended with rc=${s < 100 ? 1 : 2}`;
    expect(await pageOf(logOf(120, line))).toMatch(/\(rc: 1 in 100 .*\) \(.*tape/);
  });

  it.each([
    ['WARN slow query took 120 ms', 'WARN slow query took 190 ms'],
    ['WARN bad input, parsed in 1 ms', 'WARN bad input, parsed in 20 ms'],
  ])('quote the first otherwise: %s, %s', async (usual, odd) =>
    expect(await pageWith(usual, odd)).toContain(`${usual.replace(/^\w+ /, '')} (another has "`),
  );
});

describe('a value that is the same in every record', () => {
  const always = (message: string) => ({ 'api.log': logOf(300, () => `INFO ${message}`) });

  it.each([
    ['sync done ok=0 failed=500', 'sync failed'],
    ['backup exited with code 137', 'backup exited'],
    ['hook ran rc=2', 'hook fails'],
    ['payment processed success=false', 'payment fails'],
  ])('is an error: %s', async (message, symptom) => {
    expect((await diagnoseFiles(always(message))).page).toMatch(/^No change.*300 errors/);
    expect((await diagnoseFiles(always(message), { symptom })).page).not.toMatch(CALM);
  });

  it.each([
    'writer stats ok=900 failed=3',
    'failures since start: sent=9 failed=3',
    'poll returned errno=11',
    'flush sent=9 dropped=1',
    'door moved state=2',
    'background worker "logical replication launcher" (PID 70) exited with exit code 1',
  ])('is none: %s', async (message) =>
    expect((await diagnoseFiles(always(message))).page).toMatch(/^No (?:failure|incident).*no errors/),
  );
});

describe('a value in a structured record', () => {
  it.each([
    [{ status: 'ok' }, { status: 'failed' }, 'status: ok in 200, failed'],
    [{ ok: true }, { ok: false }, 'ok: true in 200, false'],
    [
      { event: { outcome: 'success' } },
      { event: { outcome: 'failure' } },
      'event.outcome: success in 200, failure',
    ],
    [{ stats: { failedItems: 0 } }, { stats: { failedItems: 3 } }, 'stats.failedItems: 0 in 200, 3'],
    [{ exitCode: 0 }, { exitCode: -11 }, 'exitCode: 0 in 200, -11'],
    [{ grpc_status: 0 }, { grpc_status: 14 }, 'grpc_status: 0 in 200, 14'],
    [{ error: null }, { error: 'no space' }, 'error: none in 200, no space'],
    [{ errors: [] }, { errors: ['refused'] }, 'errors: [] in 200, ["refused"]'],
    [{ status: '200 OK' }, { status: '502 Bad Gateway' }, 'status: 200 OK in 200, 502 Bad Gateway'],
  ])('reports when %j turns into %j', (early, late, split) =>
    expectIncident(json(turning<object>(early, late)), split),
  );

  it.each([
    [{ status: 'queued' }, { status: 'running' }],
    [{ cached: true }, { cached: false }],
    [{ error: null }, { error: '' }],
    [{ filter: { status: 'ok' } }, { filter: { status: 'failed' } }],
    [{ retry_on_error: false }, { retry_on_error: true }],
    [{ user: 'ann' }, { user: 'failed' }],
  ])('reports nothing when %j turns into %j', (early, late) =>
    expectNothing(json(turning<object>(early, late))),
  );

  it('counts requests whose status has its reason phrase', async () => {
    const request = (status: string) => ({ method: 'GET', path: '/orders', status });
    expect(await pageOf(json(turning(request('200 OK'), request('503 Service Unavailable'))))).toMatch(
      /^Requests.*100 of/ms,
    );
  });

  it('reads logfmt', () =>
    expectIncident(logfmt(turning('success=true', 'success=false')), 'success: true in 200, false'));

  it('reads CSV', () =>
    expectIncident(
      `timestamp,level,message,retried,failed\n${turning(0, 7)
        .map((failed, s) => `${timeAt(s)},INFO,sync done,0,${failed}\n`)
        .join('')}`,
      'failed: 0 in 200, 7',
      'api.csv',
    ));

  it('reads OTLP', () => {
    const logRecords = turning('ok', 'failed').map((stringValue, s) => ({
      timeUnixNano: `${Date.parse(timeAt(s))}000000`,
      severityText: 'INFO',
      body: { stringValue: 'sync done' },
      attributes: [{ key: 'outcome', value: { stringValue } }],
    }));
    const log = JSON.stringify({ resourceLogs: [{ scopeLogs: [{ logRecords }] }] });
    return expectIncident(`${log}\n`, 'outcome: ok in 200, failed', 'api.json');
  });

  it('reads the further lines of a record', () =>
    expectIncident(
      text(turning('sync summary\n  copied: 9\n  failed: 0', 'sync summary\n  copied: 2\n  failed: 7')),
      'failed: 0 in 200, 7',
    ));
});

describe('words of failure that report none', () => {
  const among = (message: string) =>
    logOf(80, (s) => `INFO ${s === 50 ? message : `queue has ${s} entries`}`);

  it.each([
    'created run on_conflict=reject',
    'started with --log-level=error',
    'set overflow="abort" for the pool',
    'loaded restartPolicy: fail',
    '=== Error summary ===',
    'Failed jobs:',
    'Failed tests: none',
    'Errors found: None.',
    'ran 9, failed hosts: [], skipped hosts: a',
    'name   done   failed   errors',
  ])('ignores "%s"', (message) => expectNothing(among(message)));

  it.each([
    'closed link reason=refused',
    'filter chose action=reject',
    '=== Build failed ===',
    'Failed tests: login',
    'Failed tests: none of them ran',
    'Failed to load users: null',
    'link to db: refused',
  ])('keeps "%s"', async (message) => expect(await pageOf(among(message))).not.toMatch(/^No failure/));

  it('ignores a command that Redis echoes', async () => {
    const commands = Array.from(
      { length: 80 },
      (_, s) =>
        `${1799183000 + s}.000100 [0 10.0.0.1:4000] ${s < 60 ? '"GET" "a"' : '"SET" "a" "task failed"'}\n`,
    );
    expect(await pageOf(commands.join(''))).toMatch(/^Undecided: in 80 records, no errors or warnings/);
  });
});

describe('a duration', () => {
  const statements = (msAt: (second: number) => number) =>
    Array.from({ length: 300 }, (_, s) => {
      const message =
        s < 100 ? 'connection authorized: user=shop' : `duration: ${msAt(s)} ms  statement: SELECT 1`;
      return `${timeAt(s).replace('T', ' ').replace('Z', ' UTC')} [70] LOG:  ${message}\n`;
    }).join('');

  it('is no complaint if it is short', () => expectNothing(statements(() => 0.412)));

  it.each(['fsync took 2 ms', 'GC pause of 4ms', 'waited 0 ms for a connection'])(
    'is none in "%s"',
    (message) => expectNothing(text(turning('tick', message))),
  );

  it('is a complaint in the records in which it is long', async () =>
    expect(await pageOf(statements((s) => (s < 280 ? 0.412 : 4_100.5)))).toMatch(
      / 20x.*duration: 4100.5 ms/,
    ));

  it.each([
    ['0.012345678901234567s', '9.012345678901234567s', '9 s'],
    ['1.5s', '2m9.5s', '2 min'],
    ['12 ms', '9,010 ms', '9 s'],
    ['12 ms', '9 010 ms', '9 s'],
    ['0,25 s', '9,01 s', '9 s'],
    ['900 ms', '9 seconds', '9 s'],
    ['3 s', '2 min 9 s', '2 min'],
    ['120msec', '9000msec', '9 s'],
    ['PT0.2S', 'PT2M9S', '2 min'],
    ['0:00:00.250000', '0:02:09.500000', '2 min'],
    ['1.5e-05s', '9.0s', '9 s'],
  ])('rises from %s to %s', async (early, late, median) =>
    expect(
      (await pageOf(text(turning(`export took ${early}`, `export took ${late}`)))).split('\n')[0],
    ).toMatch(new RegExp(`median of "export took".* ${median}`)),
  );

  it.each(['µs', 'ms'])('rises if it creeps up in %s and then leaps', async (unit) =>
    expect(
      await pageOf(logOf(300, (s) => `INFO query done took=${s < 200 ? 300 + s + unit : '6.2s'}`)),
    ).toMatch(/^No error stands out, but the median of "took"/),
  );

  it.each([
    ['a total', logOf(300, (s) => `INFO collector spent=${7 * s}ms`)],
    ['an uptime with a gap', logOf(900, (s) => (s < 50 || s > 800) && `INFO alive uptime=${s}s`)],
  ])('does not rise if it is %s', async (_, log) => expect(await pageOf(log)).not.toContain('median'));

  it.each([
    [{ duration_ms: 12 }, { duration_ms: 9_000 }],
    [{ took: '1.5s' }, { took: '2m9.5s' }],
    [{ elapsed_seconds: 0.1 / 3 }, { elapsed_seconds: 28 / 3 }],
  ])('rises from %j to %j', async (early, late) =>
    expect(await pageOf(json(turning<object>(early, late)))).not.toMatch(CALM),
  );

  it.each([
    ['59.5s', '1m0.5s'],
    ['990 ms', '1,010 ms'],
    ['0,990 s', '1,2 s'],
    ['950 ms', '1.05 s'],
  ])('does not rise from %s to %s', async (early, late) =>
    expect(await pageOf(text(turning(`export took ${early}`, `export took ${late}`)))).not.toContain(
      'median',
    ),
  );
});

describe('one id of hundreds', () => {
  const passing = (noun: string, timesPublished: (id: number) => number) =>
    logOf(310, (s) => [
      s < 300 && `INFO received ${noun}${3_000 + s}`,
      s > 0 && s <= 300 && timesPublished(s - 1) > 0 && `INFO published ${noun}${2_999 + s}`,
      s > 1 && s <= 301 && timesPublished(s - 2) > 1 && `INFO published ${noun}${2_998 + s}`,
    ]);

  it.each(['upload U-', 'parcel P-', 'order=', 'scan_id='])('gets a row if it stops: %s', async (noun) =>
    expect(await pageOf(passing(noun, (id) => Number(id !== 217)))).toMatch(/1 of 300 .* stopped.*3217/),
  );

  it.each(['job ', 'parcel P-'])('gets a row if it repeats: %s', async (noun) =>
    expect(await pageOf(passing(noun, (id) => (id === 217 ? 2 : 1)))).toMatch(
      /1 of 300 .* more than once.*3217/,
    ),
  );

  it('gets none if many ids of an unknown sort end early', async () =>
    expect(await pageOf(passing('parcel P-', (id) => Number(id % 10 > 0)))).not.toMatch(/^Work/m));
});

describe('writes of two workers to one item', () => {
  const logs = (write: string, after: string) =>
    Object.fromEntries(
      [1, 2].map((worker) => [
        `agent-${worker}.log`,
        logOf(60, (s) => {
          const isOwn = s % 2 === worker - 1 || s === 30;
          return [isOwn && `INFO item-${s} ${write} agent-${worker}`, `INFO ${after} item-${s}`];
        }),
      ]),
    );
  const hasDoubleClaim = async (write: string, after: string) =>
    (await diagnoseFiles(logs(write, after))).page.includes('two workers');

  it.each([
    ['updated, assigned to', 'merged remote changes of'],
    ['vclock=[1,2] set, assigned to', 'saw'],
  ])('are no double claim if they are replicated: %s', async (write, after) =>
    expect(await hasDoubleClaim(write, after)).toBe(false),
  );

  it.each([
    ['updated, assigned to', 'saw'],
    ['claimed by', 'merged remote changes of'],
  ])('are one otherwise: %s', async (write, after) => expect(await hasDoubleClaim(write, after)).toBe(true));
});
