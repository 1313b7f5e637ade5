import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canonicalText } from '#catalog/patterns/phrase';
import type { SignalMatch } from '#catalog/signals/signal';
import { expandErrorCode } from '#catalog/signals/signal-matcher';
import { matcherOf, recordOf } from './signals-fixture.ts';

const matcher = matcherOf(
  {
    'connection-refused': ['connection refused', 'ECONNREFUSED'],
    'peer-unreachable': ['lost contact with <peer>', 'cannot reach', 'peer=<peer> cannot'],
    'slow-operation': ['took too long', 'apply took too long, took=<ms>'],
    'duplicate-key': ['E11000 duplicate', 'duplicate entry ... 1062'],
    'request-failed': ['status 503'],
  },
  { 'request-failed': ['dry run'], 'slow-operation': ['Warm-up <n>'] },
);

const names = (matches: SignalMatch[]) => matches.map(({ signal }) => signal);

describe('match', () => {
  it('matches the error of a Python traceback, not the source line that raises it', () => {
    const code = [
      '  File "/srv/db.py", line 7, in open',
      '    raise OSError(f"connection refused by {host}")',
    ];
    const offsets = (...rest: string[]): number[] =>
      matcher.match({ raw: 'failed', message: 'failed', rest }).map(({ lineOffset }) => lineOffset);
    expect(offsets(...code, 'OSError: connection refused by db2')).toEqual([3]);
    expect(offsets(...code, 'NameError: host')).toEqual([]);
  });
  it.each([
    [' on_econnrefused_sleep   => 0.5', []],
    [' socket.econnrefused.retries = 3', []],
    [' cause = ECONNREFUSED', ['connection-refused']],
    [' at socket.connect: ECONNREFUSED', ['connection-refused']],
  ])('distinguishes settings from a reason in the continuation line %j', (line, signals) => {
    expect(names(matcher.match({ raw: 'so it is:', message: 'so it is:', rest: [line] }))).toEqual(signals);
  });
  it.each([
    ['info', []],
    ['error', ['connection-refused']],
  ] as const)('takes a record of level %s that reads like a setting for one, or not', (level, signals) => {
    const message = 'on_econnrefused_sleep => 0.5';
    expect(names(matcher.match({ raw: message, message, rest: undefined, level }))).toEqual(signals);
  });
  it('finds nothing in unrelated lines', () => {
    for (const text of [
      '',
      ' ',
      '\n',
      'all is well',
      'connection',
      'status 5033',
      '\u0000\uffff',
      'took too',
    ]) {
      expect(matcher.match(recordOf(text)), text).toEqual([]);
    }
  });

  it('matches an event name by its words, at its position in the line', () => {
    const raw = '{"event":"connection_refused","level":"error"}';
    const matches = matcher.match({ raw, rest: undefined, message: 'connection_refused' });
    expect(matches.map(({ signal, start, end }) => [signal, raw.slice(start, end)])).toEqual([
      ['connection-refused', 'connection_refused'],
    ]);
  });

  it('leaves a name with underscores in a sentence as it is', () => {
    expect(matcher.match(recordOf('metric connection_refused registered'))).toEqual([]);
  });

  it('gives one match per signal, in order of position', () => {
    const text = 'lost contact with n2: connection refused, connection refused (ECONNREFUSED)';
    const matches = matcher.match(recordOf(text));
    expect(matches.map(({ signal, start, end }) => [signal, text.slice(start, end)])).toEqual([
      ['peer-unreachable', 'lost contact with n2'],
      ['connection-refused', 'connection refused'],
    ]);
  });

  it('finds signals in continuation lines', () => {
    const matches = matcher.match(recordOf('Traceback\n  File "x.py"\nOSError: Connection refused'));
    expect(matches).toEqual([{ signal: 'connection-refused', lineOffset: 2, start: 9, end: 27, attrs: {} }]);
  });

  it('fills attributes from whichever phrase of the signal reads them', () => {
    expect(matcher.match(recordOf('apply took too long, took=2s'))).toEqual([
      { signal: 'slow-operation', lineOffset: 0, start: 0, end: 28, attrs: { ms: 2000 } },
    ]);
    expect(matcher.match(recordOf('cannot reach; peer=n3 cannot'))[0]?.attrs).toEqual({ peer: 'n3' });
  });

  it('skips a function word as a peer name, so that another phrase can capture one', () => {
    expect(matcher.match(recordOf('lost contact with it'))[0]).toMatchObject({ end: 20, attrs: {} });
    expect(matcher.match(recordOf('lost contact with it; peer=n3 cannot'))[0]?.attrs).toEqual({ peer: 'n3' });
    expect(matcher.match(recordOf('lost contact with a'))[0]?.attrs).toEqual({ peer: 'a' });
    expect(matcher.match(recordOf('lost contact with it-4'))[0]?.attrs).toEqual({ peer: 'it-4' });
  });

  it('does not mix attributes of different lines', () => {
    expect(matcher.match(recordOf('cannot reach\nlost contact with n2'))[0]?.attrs).toEqual({});
  });

  it('is canceled by an unless phrase anywhere in the record', () => {
    expect(names(matcher.match(recordOf('status 503')))).toEqual(['request-failed']);
    expect(matcher.match(recordOf('dry run\nstatus 503'))).toEqual([]);
    expect(matcher.match(recordOf('status 503 (Dry Run)'))).toEqual([]);
    expect(names(matcher.match(recordOf('warm-up 3: took too long, status 503')))).toEqual([
      'request-failed',
    ]);
    expect(names(matcher.match(recordOf('status 503')))).toEqual(['request-failed']);
  });

  it('ignores a settings table logged at startup', () => {
    const row = 'retry.initial-delay      10.00s      5.00s      How long to wait where a call took too long';
    expect(matcher.match(recordOf(row))).toEqual([]);
    expect(names(matcher.match(recordOf('disk-1 call    took too long')))).toEqual(['slow-operation']);
  });

  it('keeps records apart', () => {
    matcher.match(recordOf(`connection refused ${'x'.repeat(5000)}`));
    expect(matcher.match(recordOf('conn'))).toEqual([]);
  });

  it('finds phrases in very long lines', () => {
    const text = `${'connection '.repeat(20_000)}refused`;
    expect(matcher.match(recordOf(text))[0]?.end).toBe(text.length);
  });

  it('finds a phrase whose longest text is not its first', () => {
    expect(names(matcherOf({ fact: ['err ... disk is full'] }).match(recordOf('err: disk is full')))).toEqual(
      ['fact'],
    );
    expect(matcherOf({ fact: ['err ... disk is full'] }).match(recordOf('disk is full'))).toEqual([]);
  });
});

it('finds exactly the words that a plain search finds', async () => {
  const letters = fc.stringMatching(/^[ab ]{3,6}$/).filter((text) => text.trim().length >= 3);
  await fc.assert(
    fc.property(
      fc.uniqueArray(letters, { minLength: 1, maxLength: 8 }),
      fc.stringMatching(/^[abc ]{0,30}$/),
      (phrases, text) => {
        const found = matcherOf(Object.fromEntries(phrases.map((phrase, k) => [`s${k}`, [phrase]])));
        const line = canonicalText(text);
        const expected = phrases.flatMap((phrase, k) => {
          const words = canonicalText(phrase);
          const bounded = `${words.startsWith(' ') ? '' : '(?<![abc])'}${words}${words.endsWith(' ') ? '' : '(?![abc])'}`;
          return new RegExp(bounded).test(line) ? [`s${k}`] : [];
        });
        expect(names(found.match(recordOf(text))).sort()).toEqual(expected);
      },
    ),
  );
});

describe('expandErrorCode', () => {
  it.each([
    ['connection_refused', 'connection refused'],
    ["Marking downstream web-1 as 'down'", 'Marking downstream web-1 as  down '],
    ['received AUTHENTICATION_FAILED from gw-2', 'received AUTHENTICATION FAILED from gw-2'],
    ['write failed: {error,no_majority}', 'write failed: {error,no majority}'],
  ])('splits the code of %s into words in place', (message, plain) => {
    expect(expandErrorCode({ raw: message, message, level: 'warn' })).toBe(plain);
  });
  it.each([
    ['warn', 'ignoring connection_timeout=5'],
    ['warn', 'started with CONNECTION_TIMEOUT=5'],
    ['warn', "unknown option 'down'"],
    ['info', 'retry policy: connection-refused'],
  ] as const)('leaves a setting alone: %s %s', (level, message) => {
    expect(expandErrorCode({ raw: message, message, level })).toBeUndefined();
  });
});

describe('a phrase whose longest words are not its first', () => {
  const late = matcherOf({ 'peer-unreachable': ['no <peer> ... answered the heartbeat'] });
  const filler = 'x '.repeat(2_000);

  it('is found at any occurrence of them in a long line', () => {
    const text = `all answered the heartbeat ${filler} no db-1 has answered the heartbeat ${filler}`;
    expect(late.match(recordOf(text))).toMatchObject([
      { start: text.indexOf('no db-1'), attrs: { peer: 'db-1' } },
    ]);
  });

  it('is not found if its parts are far apart', () => {
    expect(late.match(recordOf(`no db-1 ${filler} answered the heartbeat`))).toEqual([]);
  });
});
