import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

type Lines = Record<number, string | string[]>;

const START = ['INFO server starting', 'INFO server is ready'];
const STOP = 'INFO received SIGTERM, shutting down';
const CALM = /^No (?:failure|incident)/;

/** A node that starts, and then logs once a second for five minutes, except from `down[0]` to before `down[1]`. */
function node(lines: Lines = {}, [from, to]: [number, number] = [0, 0]): string {
  const all: Lines = { 0: START, ...lines };
  return logOf(
    300,
    (second) => all[second] ?? ((second < from || second >= to) && `INFO applied entry ${second}`),
  );
}

/** The same line in each second from `from` to `to`. */
function during(from: number, to: number, line: string): Lines {
  return Object.fromEntries(Array.from({ length: to - from + 1 }, (_, i) => [from + i, line]));
}

const refused = (peer: string) => `ERROR dial tcp ${peer}:7000: connect: connection refused`;
const noRoute = (peer: string) => `WARN dial tcp ${peer}:7000: connect: no route to host`;
const leads = (term: number) => `INFO became leader at term ${term}`;

describe('nodes', () => {
  it('tells a restart without a shutdown, and suspects the node instead of its caller', async () => {
    const { page, suspects, timeline } = await diagnoseFiles({
      'db.log': node({ 120: START }, [100, 120]),
      'api.log': node(during(100, 119, refused('db'))),
    });
    expect(page).toContain(
      'db logged a new start at 08:02:00 (previous record: 08:01:39); last line before: "applied entry 99"',
    );
    expect(suspects?.map(({ component }) => component)).toEqual(['db']);
    expect(timeline).toContainEqual(expect.objectContaining({ node: 'db', event: 'started again' }));
  });

  it.each([
    'INFO checkpoint starting: time',
    'INFO worker pool report\n  server starting\n  server is ready',
    'INFO waiting for db-2, which is starting up',
  ])('takes %j for no start of the node', async (line) => {
    const { page } = await diagnoseFiles({ 'db.log': node({ 120: line }) });
    expect(page).not.toContain('new start');
  });

  it('tells a start that ends a silence, or that repeats the first one whole', async () => {
    const banner = 'INFO Starting server v1.2.3';
    const back = logOf(300, (second) =>
      second === 150 ? banner : (second < 100 || second > 150) && 'INFO tick',
    );
    expect((await diagnoseFiles({ 'db.log': back })).verdict).toContain('db logged a new start at 08:02:30');
    const again = logOf(
      300,
      (second) => [banner, 'INFO Server listening on :8080'][second % 60] ?? 'INFO tick',
    );
    expect((await diagnoseFiles({ 'db.log': again })).verdict).toContain('db logged a new start 4 times');
  });

  it('takes the start of a component for no restart', async () => {
    const { verdict } = await diagnoseFiles({ 'db.log': node({ 120: 'INFO starting metrics server' }) });
    expect(verdict).toMatch(CALM);
  });

  it('takes a new process id without a start for no restart', async () => {
    const log = (pidAt: (second: number) => number) =>
      Array.from({ length: 200 }, (_, second) =>
        JSON.stringify({
          time: new Date(1.8e12 + second * 1000),
          level: 'info',
          pid: pidAt(second),
          msg: 'tick',
        }),
      ).join('\n');
    const replaced = await diagnoseFiles({ 'db.log': log((second) => (second < 120 ? 4100 : 4200)) });
    expect(replaced.verdict).toMatch(CALM);
    const workers = await diagnoseFiles({ 'db.log': log((second) => 4100 + (second % 2)) });
    expect(workers.verdict).toMatch(CALM);
  });

  it('calls a loop of restarts an incident although it spans the input', async () => {
    const cycle = ['INFO server starting', 'INFO loading', 'ERROR panic: bad page'];
    const { verdict } = await diagnoseFiles({
      'db.log': logOf(300, (second) => cycle[second % 30] ?? false),
    });
    expect(verdict).toMatch(
      /db logged a new start 9 times from 08:00:30 to 08:04:30, last after "panic: bad page"/,
    );
  });

  it('states a long rest, which is no incident without a sign of harm', async () => {
    const working = (seconds: number) =>
      diagnoseFiles({
        'db.log': logOf(
          900,
          (second) => (second < seconds || second > 800) && `INFO applied entry ${second}`,
        ),
        'api.log': logOf(900, (second) => `INFO served page ${second}`),
      });
    for (const seconds of [60, 400])
      expect((await working(seconds)).verdict).toMatch(/^No incident.*Unusual: db logged nothing from/);
  });

  it('tells the end of a node only if another was running', async () => {
    const job = (from: number, to: number) =>
      logOf(
        to + 1,
        (second) => second >= from && (second < to ? `INFO step ${second}` : 'ERROR panic: bad page'),
      );
    const besides = async (other: string) =>
      (await diagnoseFiles({ 'a.log': job(0, 60), 'b.log': other })).page;
    expect(await besides(job(0, 200))).toContain(
      'a logged "panic: bad page" at 08:01:00 and nothing after that',
    );
    expect(await besides(job(140, 200))).not.toContain(
      'a logged "panic: bad page" at 08:01:00 and nothing after that',
    );
  });

  it('tells the silence of a regular replica, but not a gap of a few seconds', async () => {
    const silent = await diagnoseFiles({ 'db-1.log': node({}, [101, 160]), 'db-2.log': node() });
    expect(silent.verdict).toContain('db-1 logged nothing from 08:01:40 to 08:02:40');
    const brief = await diagnoseFiles({ 'db-1.log': node({}, [101, 105]), 'db-2.log': node() });
    expect(brief.page).not.toContain('logged nothing');
  });
});

describe('phases', () => {
  it('expects refusals while a cluster starts', async () => {
    const { verdict, peers } = await diagnoseFiles({
      'db.log': node({ 0: 'INFO server starting', 8: 'INFO server is ready' }),
      'api.log': node(during(1, 9, refused('db'))),
    });
    expect(verdict).toMatch(CALM);
    expect(peers).toBeUndefined();
  });

  it('calls a start that fails an incident', async () => {
    const { verdict } = await diagnoseFiles({
      'db.log': node({ 0: 'INFO server starting', 1: 'ERROR panic: bad page' }, [2, 300]),
      'api.log': node(),
    });
    expect(verdict).toBe('db logged "panic: bad page" at 08:00:01 and nothing after that.');
  });

  it('expects complaints during a planned restart, but not for minutes', async () => {
    const restart = (until: number) =>
      diagnoseFiles({
        'db.log': node({ 100: STOP, [until]: START }, [101, until]),
        'api.log': node(during(101, until, refused('db'))),
      });
    const brief = await restart(110);
    expect(brief.verdict).toMatch(CALM);
    expect(brief.page).toContain('1 restart after an orderly stop: db 08:01:40-08:01:50');
    expect((await restart(220)).verdict).toContain('db logged a shutdown at 08:01:40');
  });

  it('expects no new error of another node once a restarted node is up', async () => {
    const { verdict } = await diagnoseFiles({
      'db.log': node({ 100: STOP, 110: START }, [101, 110]),
      'api.log': node(during(113, 118, 'ERROR unknown record layout')),
    });
    expect(verdict).toContain('unknown record layout');
  });

  it('expects complaints at teardown, but not after one node was stopped early', async () => {
    const stop = (at: number) =>
      diagnoseFiles({
        'db.log': node({ [at]: STOP }, [at + 1, 300]),
        'api.log': node(during(at + 1, 299, refused('db'))),
      });
    expect((await stop(293)).verdict).toMatch(CALM);
    expect((await stop(200)).verdict).toContain(
      'api reported it (refused) 99 times from 08:03:21 to 08:04:59',
    );
  });

  it.each([
    ['a failed job after a stop', { 297: STOP, 298: 'ERROR job 7 failed: KeyError' }, ''],
    [
      'the symptom after a stop',
      { 297: STOP, 298: 'ERROR 12 records were not flushed' },
      'Records are not flushed',
    ],
    [
      'the symptom at a start',
      { 0: [START[0], 'ERROR migration 42 is invalid', START[1]] },
      'A migration is missing',
    ],
  ])('does not excuse %s', async (_, lines, symptom) => {
    const files = { 'db.log': node(lines) };
    expect((await diagnoseFiles(files, symptom ? { symptom } : {})).verdict).toMatch(/^db logged "/);
    if (symptom) expect((await diagnoseFiles(files)).verdict).toMatch(CALM);
  });

  it('takes a stop that follows an error for no teardown', async () => {
    const { verdict } = await diagnoseFiles({
      'db.log': node({ 298: 'ERROR the ledger is unbalanced', 299: STOP }),
    });
    expect(verdict).toContain('the ledger is unbalanced');
  });
});

describe('links', () => {
  it('tells who lost whom in both directions, and suspects the node that was cut off', async () => {
    const { page, suspects, peers } = await diagnoseFiles({
      'db-1.log': node(during(100, 130, noRoute('db-3'))),
      'db-2.log': node(during(101, 130, noRoute('db-3'))),
      'db-3.log': node({ ...during(100, 115, noRoute('db-1')), ...during(116, 130, noRoute('db-2')) }),
    });
    expect(page).toContain(
      'db-1, db-2 reported db-3 (no route) 61 times from 08:01:40 to 08:02:10; db-3 reported db-1, db-2 31 times',
    );
    expect(suspects?.[0]?.component).toBe('db-3');
    expect(peers?.[0]).toMatchObject({ from: 'db-1', to: 'db-3', problem: 'no route', count: 31 });
  });

  it('names all who lost each of two nodes that were cut off, and quotes the first complaint', async () => {
    const losing = (...peers: number[]): Lines =>
      Object.fromEntries(
        Array.from({ length: 30 }, (_, i) => [100 + i, peers.map((n) => noRoute(`db-${n}`))]),
      );
    const { page, suspects } = await diagnoseFiles({
      'db-1.log': node(losing(3, 4)),
      'db-2.log': node(losing(4, 3)),
      'db-3.log': node({ 2: leads(2), ...losing(1, 2, 4) }),
      'db-4.log': node(losing(1, 2, 3)),
    });
    expect(page).toContain('db-1, db-2, db-4 reported db-3');
    expect(page).toContain('db-1, db-2, db-3 reported db-4');
    expect(page).toMatch(/first: "dial tcp db-\d:7000: connect: no route to host"/);
    expect(suspects?.[0]?.component).toBe('db-4, db-3');
  });

  it('tells one direction, and who reported nothing', async () => {
    const { page } = await diagnoseFiles({
      'db-1.log': node(during(100, 130, noRoute('db-3'))),
      'db-2.log': node({ 50: 'INFO compacted' }),
      'db-3.log': node(),
    });
    expect(page).toContain('db-3 kept logging; db-2 reported no loss');
  });

  it('keeps apart the peers of one form, and names those without a log as they are spelled', async () => {
    const { peers } = await diagnoseFiles({
      'api.log': node({ ...during(100, 159, refused('10.0.0.7')), ...during(160, 199, refused('10.0.0.8')) }),
    });
    expect(peers?.map(({ to, count }) => [to, count])).toEqual([
      ['10.0.0.7:7000', 60],
      ['10.0.0.8:7000', 40],
    ]);
  });

  it('leaves out a loss of a few seconds, and an error that a peer passes on', async () => {
    const { peers } = await diagnoseFiles({
      'api.log': node(during(100, 102, refused('db'))),
      'gateway.log': node(during(100, 130, 'ERROR api answered 500: connect ECONNREFUSED db:7000')),
      'db.log': node(),
    });
    expect(peers).toBeUndefined();
  });
});

/** Files with the same bytes are read once, so each of these logs gets a last line of its own. */
function diagnoseNodes(files: Record<string, string>) {
  const own = Object.entries(files).map(([name, log], i) => [
    name,
    `${log}${timeAt(299)} INFO checkpoint ${i}\n`,
  ]);
  return diagnoseFiles(Object.fromEntries(own));
}

describe('losses', () => {
  const reached = (peer: string) => `INFO established connection to ${peer}:7000`;

  it('begins a loss with its first complaint while the peer stays silent', async () => {
    const api = node({
      9: 'INFO warmed up',
      ...during(60, 70, refused('db')),
      ...during(200, 210, refused('db')),
    });
    const silent = await diagnoseFiles({ 'api.log': api, 'db.log': node({}, [55, 300]) });
    expect(silent.page).toContain('api reported db (refused) 22 times from 08:01:00 to 08:03:30');
    const alive = await diagnoseFiles({ 'api.log': api, 'db.log': node() });
    expect(alive.page).toContain('api reported db (refused) 11 times from 08:01:00 to 08:01:10');
  });

  it('says that a lost node started again', async () => {
    const { page } = await diagnoseFiles({
      'db.log': node({ 120: START }, [100, 120]),
      'api.log': node(during(100, 103, 'WARN peer db is unreachable')),
    });
    expect(page).toContain('db logged a new start at 08:02:00; first:');
  });

  it('counts the losses of a link that comes and goes', async () => {
    const flaps = (starts: number[]) =>
      diagnoseFiles({
        'db.log': node(),
        'api.log': node(
          Object.assign(
            {},
            ...starts.map((at) => ({ ...during(at, at + 5, noRoute('db')), [at + 6]: reached('db') })),
          ),
        ),
      });
    expect((await flaps([100, 120, 140])).page).toContain(
      '18 times from 08:01:40 to 08:02:25; the link was logged as up again 2 times in between',
    );
    expect((await flaps([100])).page).toContain(
      '6 times from 08:01:40 to 08:01:45; the link from api was logged as up by 08:01:46',
    );
  });

  it('names the sides of a partition, and suspects the smaller', async () => {
    const cutFrom = (...peers: string[]) =>
      node(Object.fromEntries(Array.from({ length: 30 }, (_, i) => [100 + i, peers.map(noRoute)])));
    const [major, minor] = [cutFrom('db-4', 'db-5'), cutFrom('db-1', 'db-2', 'db-3')];
    const files = {
      'db-1.log': major,
      'db-2.log': major,
      'db-3.log': major,
      'db-4.log': minor,
      'db-5.log': minor,
    };
    const { verdict, suspects } = await diagnoseNodes(files);
    expect(verdict).toContain(
      '2 sides reported each other from 08:01:40 to 08:02:09: [db-1, db-2, db-3], [db-4, db-5]',
    );
    expect(suspects?.map(({ component }) => component)).toEqual(['db-4, db-5']);
    const ragged = await diagnoseNodes({ ...files, 'db-1.log': cutFrom('db-2', 'db-4', 'db-5') });
    expect(ragged.page).not.toContain('sides');
  });

  it('takes the start of a sidecar for no restart', async () => {
    const proxy = logOf(300, (second) => second % 100 === 50 && START);
    const files = {
      'db-1/server.log': node(),
      'db-1/stderr.log': proxy,
      'db-2/server.log': node({ 9: 'INFO warmed up' }),
    };
    const { page, summary } = await diagnoseFiles(files);
    expect(summary?.nodes).toHaveLength(2);
    expect(page).not.toContain('new start');
  });
});

describe('suspects from logs', () => {
  const suspected = async (files: Record<string, string>) =>
    (await diagnoseNodes(files)).suspects?.map(({ component }) => component);

  it('are none where only one source tells of a fault', async () => {
    const crashed = node({ 120: START }, [100, 120]);
    const slow = node(during(100, 130, 'WARN slow fdatasync took 2.5s'));
    for (const files of [
      { 'db-1.log': node(), 'db-2.log': crashed },
      { 'db-1.log': node(), 'db-2.log': slow },
      { 'store.log': node(), 'db.log': node(during(100, 130, noRoute('store'))) },
      { 'db.log': node(), 'api.log': node(during(100, 130, 'ERROR the ledger is unbalanced')) },
    ]) {
      const { suspects, page, findings } = await diagnoseNodes(files);
      expect([suspects, (findings?.[0]?.confidence ?? 0) < 0.9]).toEqual([undefined, true]);
      expect(page).not.toMatch(/Fits:|suspect/i);
    }
  });

  it('are the replicas that crashed and that a caller missed', async () => {
    const crashed = node({ 120: START }, [100, 120]);
    const missing = Object.fromEntries(
      Array.from({ length: 20 }, (_, i) => [100 + i, [refused('db-2'), refused('db-3')]]),
    );
    const files = { 'db-1.log': node(), 'db-2.log': crashed, 'db-3.log': crashed, 'api.log': node(missing) };
    expect(await suspected(files)).toEqual(['db-2', 'db-3']);
  });

  it('are not the nodes that only report a silent one', async () => {
    const witness = node(during(100, 130, 'WARN peer db-3 is unreachable'));
    const files = { 'db-1.log': witness, 'db-2.log': witness, 'db-3.log': node({}, [95, 135]) };
    const { suspects = [], page } = await diagnoseNodes(files);
    expect(suspects.filter(({ component }) => component !== 'db-3')).toEqual([]);
    expect(page).toContain('db-3 logged nothing from 08:01:34 to 08:02:15');
  });
});

describe('leaders', () => {
  const FAILS = { 200: 'ERROR the ledger is unbalanced' };

  it.each([
    'failed to become the leader',
    'attempting to become the leader',
    'not promoting self: no quorum',
    'could not transition to primary',
    'db-1 never became leader at term 3',
  ])('has none in "%s"', async (line) => {
    const { page } = await diagnoseFiles({ 'db-1.log': node({ 190: `INFO ${line}`, ...FAILS }) });
    expect(page).not.toContain('Leaders');
  });

  it('leaves out a candidate that a peer names, if its own log has no win', async () => {
    const named = 'INFO raft.node: db-1 changed leader from db-1 to db-2 at term 3';
    const { page } = await diagnoseFiles({
      'db-1.log': node({ 2: leads(2), 100: named, 102: leads(4), ...FAILS }),
      'db-2.log': node(),
    });
    expect(page).toContain('db-1 (term 2) from 08:00:02, then db-1 (term 4) from 08:01:42');
  });

  it('puts the leaders of one cluster in one row, however their hosts are named', async () => {
    const named = (leader: string, term: number) =>
      `INFO raft.node: x elected leader ${leader} at term ${term}`;
    const { page } = await diagnoseFiles({
      'north.log': node({ 2: leads(2), 100: named('south', 3), ...FAILS }),
      'south.log': node({ 2: named('north', 2), 100: leads(3) }),
    });
    expect(page).toContain('north (term 2) from 08:00:02, then south (term 3) from 08:01:40');
  });

  it('tells who led when, and the time without a leader', async () => {
    const { page } = await diagnoseFiles({
      'db-1.log': node({ 2: leads(2), 100: 'INFO became follower at term 2' }),
      'db-2.log': node({ 110: 'INFO db-2 is starting a new election at term 2', 130: leads(3) }),
    });
    expect(page).toContain('db-1 (term 2) from 08:00:02, then db-2 (term 3) from 08:02:10');
    expect(page).toContain('No successor to the leader db-1 was logged from 08:01:40 to 08:02:10');
  });

  it('tells two leaders only if the first goes on claiming it', async () => {
    const claim = 'INFO I am the leader';
    const until = (last: number) =>
      diagnoseFiles({ 'db-1.log': node(during(2, last, claim)), 'db-2.log': node(during(100, 200, claim)) });
    expect((await until(140)).verdict).toContain(
      'db-1 and db-2 both claimed to lead from 08:01:40 to 08:02:20',
    );
    expect((await until(99)).verdict).toMatch(CALM);
  });

  it('tells two leaders in one term, unless they lead different things', async () => {
    const led = (first: string, second: string) =>
      diagnoseFiles({ 'n1.log': node({ 2: first }), 'n2.log': node({ 200: second }) });
    expect(
      (await led('INFO n1 became leader at term 2', 'INFO n2 became leader at term 2')).verdict,
    ).toContain('Two leaders in term 2: n1 from 08:00:02 and n2 from 08:03:20');
    expect((await led(leads(2), leads(3))).verdict).toMatch(CALM);
    expect((await led(`${leads(2)} region_id=4`, `${leads(2)} region_id=9`)).verdict).toMatch(CALM);
  });

  it('tells two leaders if the first steps down late', async () => {
    const resigning = (second: number) =>
      diagnoseFiles({
        'db-1.log': node({ 2: leads(2), [second]: 'INFO became follower at term 3' }),
        'db-2.log': node({ 100: leads(3) }),
      });
    expect((await resigning(140)).verdict).toContain('Two leaders from 08:01:40 to 08:02:20');
    expect((await resigning(102)).verdict).toMatch(CALM);
  });

  it('says nothing about the elections of a cluster that forms', async () => {
    const { page } = await diagnoseFiles({
      'db-1.log': node({ 1: leads(2) }),
      'db-2.log': node({ 3: leads(3) }),
    });
    expect(page).not.toContain('Leaders');
  });
});
