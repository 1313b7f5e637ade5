import { describe, expect, it } from 'vitest';
import type { Finding } from '../../src/analysis/finding.ts';
import { diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { postgresStart } from './everyday-logs.ts';
import { FROM_S, type Pipeline, pipeline, TO_S } from './pipeline.ts';
import { atSecond, every, log4j, postgres } from './write-log.ts';

// The cases are written for this test. No line of them tells of a queue: it shows in the ids alone.

const rootsIn = (logs: Logs): string[] =>
  diagnoseLogs(logs)
    .filter(({ role }) => role === 'root-cause')
    .map(({ pattern, culprits }) => `${pattern} ${culprits.toSorted().join()}`);
const rootsOf = (story: Pipeline): string[] => rootsIn(pipeline(story));
const firstOf = (story: Pipeline): Finding | undefined => diagnoseLogs(pipeline(story))[0];
const secondOf = (time: string | null | undefined): number =>
  Math.round((Date.parse(time ?? '') - atSecond(0)) / 1_000);

const HANGS: Pipeline = { fault: 'hangs', at: 'pricer' };
const SLOW: Pipeline = { fault: 'slow', at: 'pricer' };
const AMID = { endS: TO_S - 1 };

describe('a service that takes no messages', () => {
  it('is the one root cause, not those that get the rush afterwards', () =>
    expect(rootsOf(HANGS)).toEqual(['process-pause pricer']));
  it('is dated by the first message that waited and by its return', () => {
    const { start, end } = firstOf(HANGS) ?? {};
    expect([secondOf(start), secondOf(end)]).toEqual([FROM_S, TO_S]);
  });
  it('is shown by one message in the logs of sender and receiver', () => {
    const ids = (firstOf(HANGS)?.evidence ?? []).map(
      ({ node, text }) => `${node?.replace(/-\d/, '')} ${text.split('=')[1]}`,
    );
    const sent = ids.find((line) => line.startsWith('checker'));
    expect(ids).toContain(sent?.replace('checker', 'pricer'));
  });
  it('is found while it lasts', () => {
    expect(rootsOf({ ...HANGS, ...AMID })).toEqual(['process-pause pricer']);
    expect(firstOf({ ...HANGS, ...AMID })?.summary).toContain(
      'Downstream, ledger and mailer ran short of work',
    );
  });
  it('may be a log that was fetched earlier where no other log ends with it', () => {
    const last = firstOf({ ...HANGS, ...AMID, at: 'mailer' });
    expect([last?.severity, last?.summary]).toEqual(['medium', expect.stringContaining('collected earlier')]);
    expect(firstOf({ ...HANGS, ...AMID })?.summary).not.toContain('collected earlier');
  });
  it('may be the broker where messages flow nowhere', () => {
    expect(firstOf({ ...HANGS, at: 'checker' })?.summary).toContain('a broker that stopped delivering');
    expect(firstOf(HANGS)?.summary).not.toContain('stopped delivering');
  });
  it('is one instance where that has a queue of its own', () =>
    expect(rootsOf({ ...HANGS, at: 'checker-2', partitioned: true })).toEqual(['process-pause checker-2']));
  it('did not stand still where it wrote other lines', () =>
    expect(rootsOf({ ...HANGS, says: { pricer: every(10, 5, 160, 'INFO heap in order') } })).toEqual([
      'throughput-collapse pricer',
    ]));
  it('is a consequence where it had died', () => {
    const told = diagnoseLogs(pipeline({ fault: 'dies', at: 'pricer' }));
    expect(told.map(({ role, title }) => `${role} ${title}`)).toEqual([
      expect.stringMatching(/^root-cause pricer crashed/),
      'consequence a message backlog built up for pricer',
    ]);
  });
});

describe('a service that falls behind', () => {
  it('did less where nothing tells how long it takes', () =>
    expect(rootsOf(SLOW)).toEqual(['throughput-collapse pricer']));
  it('became slow where it tells that', () =>
    expect(rootsOf({ ...SLOW, timed: true })).toEqual(['latency-spike pricer']));
  it('has lost nothing of what still waits', () =>
    expect(rootsOf({ ...SLOW, ...AMID })).toEqual(['throughput-collapse pricer']));
  it('is not told as idle where it is busy with the work of another sender', () => {
    const imported = every(0.1, FROM_S, TO_S, 'INFO confirmation went out eventId=ev_99#b');
    expect(firstOf({ ...HANGS, at: 'mailer', says: { mailer: imported } })?.title).toBe(
      'messages arrived faster than mailer could process them',
    );
  });
  it('is not blamed for being slow where more came', () =>
    expect(firstOf({ rate: 24 })?.title).toBe('messages arrived faster than mailer could process them'));
});

describe('what a service says while its messages pile up', () => {
  const tries = (id: string): Pipeline => ({
    ...HANGS,
    says: { pricer: every(2, FROM_S + 0.2, TO_S, `WARN could not work it out, once more eventId=${id}`) },
  });
  const calls = (stepS: number): Pipeline => ({
    ...SLOW,
    says: {
      pricer: every(
        stepS,
        FROM_S,
        TO_S,
        'WARN 503 Server Error: Service Unavailable for url: http://rates/v1/#',
      ),
    },
  });

  it('is a poison message where it is always of the one that came then', () =>
    expect(rootsOf(tries('ID'))).toEqual(['poison-message pricer']));
  it('is quoted then, beside the messages that waited', () =>
    expect(
      firstOf(tries('ID'))
        ?.evidence.map(({ text }) => text)
        .join(),
    ).toContain('could not work it out'));
  it('is none where it is of another each time', () =>
    expect(rootsOf(tries('ev_77#a'))).toEqual(['throughput-collapse pricer']));
  const fails = (stepS: number, toS = TO_S): Pipeline => ({
    ...HANGS,
    ...AMID,
    says: { pricer: every(stepS, FROM_S + 0.2, Math.min(toS, AMID.endS), 'ERROR Error while consuming') },
  });

  it('is a poison message where one error comes all that time, more seldom than messages', () => {
    expect(rootsOf(fails(2))).toEqual(['poison-message pricer']);
    expect(firstOf(fails(2))?.evidence.map(({ note }) => note)).toContain('first of these errors');
  });
  it('is none where each message has its error', () =>
    expect(firstOf(fails(0.125))?.title).toBe('pricer failed on every message'));
  it('is none where the errors end long before the wait', () =>
    expect(rootsOf(fails(1, FROM_S + 15))).not.toContain('poison-message pricer'));
  it('names the server whose errors it gets', () =>
    expect(rootsOf(calls(0.5))).toEqual(['cascading-failure rates']));
  it('is a limit where it is turned away at one, though only in warnings', () =>
    expect(
      rootsOf({
        ...SLOW,
        says: { pricer: every(1, FROM_S, TO_S, 'WARN 429 Rate limit reached for model-1') },
      }),
    ).toEqual(['limit-reached pricer']));
  it('is no limit where it keeps up all the same', () =>
    expect(
      rootsOf({ says: { pricer: every(1, FROM_S, TO_S, 'WARN 429 Rate limit reached for model-1') } }),
    ).not.toContain('limit-reached pricer'));
  it('does not name one of which it has a few', () =>
    expect(rootsOf(calls(9))).toEqual(['throughput-collapse pricer']));
});

describe('messages that never come', () => {
  const DROPS: Pipeline = { fault: 'drops', at: 'pricer' };

  it.each([{}, AMID, { field: 'correlationId' }])('are laid at a release of their sender (%o)', (more) =>
    expect(rootsOf({ ...DROPS, released: 'pricer', ...more })).toEqual(['faulty-release pricer']),
  );
  it('are laid at their sender where no receiver gets them', () =>
    expect(rootsOf(DROPS)).toEqual(['message-loss pricer']));
  it('are not lost where a service has refused them in words', () =>
    expect(rootsOf({ fault: 'rejects', at: 'checker' })).toEqual([]));
});

describe('a pool that runs dry', () => {
  const logsOf = (lockS: number): Logs => ({
    'db.log': postgres(27)(
      postgresStart,
      every(
        4,
        lockS,
        TO_S,
        'LOG:  process 8# still waiting for RowExclusiveLock on relation 16390 of database 5 after 6000.1 ms',
      ),
    ),
    'pricer.log': log4j(
      every(0.5, 1, 160, 'INFO total worked out'),
      every(
        0.5,
        FROM_S + 5,
        TO_S,
        'ERROR HikariPool-1 - Connection is not available, request timed out after 3000ms.',
      ),
    ),
  });

  it('comes of locks that were waited for before', () =>
    expect(rootsIn(logsOf(FROM_S))).toEqual(['latency-spike db']));
  it('does not come of later ones', () =>
    expect(rootsIn(logsOf(FROM_S + 20))[0]).toBe('connection-exhaustion pricer'));
});

describe('logs of a pipeline that are fetched one after the other', () => {
  const fetched = (endsS: Record<string, number>): Logs =>
    Object.fromEntries(
      Object.keys(pipeline({})).map((file) => [
        file,
        pipeline({ endS: endsS[file.replace('.log', '')] ?? 160 })[file] ?? '',
      ]),
    );

  it.each<[string, Record<string, number>]>([
    ['one in the middle long before the others', { pricer: 110 }],
    ['one instance long before its fellow', { 'checker-2': 110 }],
    ['the last a little before the others', { mailer: 140 }],
    ['each at another time', { mailer: 115, ledger: 125, pricer: 135, 'checker-1': 145 }],
  ])('give no root cause: %s', (_, endsS) => expect(rootsIn(fetched(endsS))).toEqual([]));
});

describe('a pipeline that is well', () => {
  it.each<[string, Pipeline]>([
    ['at its usual work', {}],
    ['when hardly any work comes', { rate: 0.05 }],
    ['when hardly any has come for a while', { rate: 0.05, ...AMID }],
    ['in a burst that it works off', { rate: 13 }],
    ["in a moment's rush", { rate: 14.2, endS: FROM_S + 16 }],
    [
      'though calls fail now and then, and their messages come again',
      {
        says: {
          pricer: every(
            9,
            62,
            130,
            'WARN job failed, message redelivered: Request failed with status code 502',
          ),
        },
      },
    ],
    ['in a release', { released: 'pricer' }],
  ])('gives no root cause %s', (_, story) => expect(rootsOf(story)).toEqual([]));
});
