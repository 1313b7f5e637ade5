// Records that no phrase knows, read by their single words; the logs are written for the tests.
import { describe, expect, it } from 'vitest';
import { describeRule } from './describe-rule.ts';
import { diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { app } from './everyday-logs.ts';
import { every, service } from './write-log.ts';

/** Three members, and what each says besides its work. */
const members = (one = '', two = '', three = ''): Logs => ({
  'hive1.log': app('hive1', one),
  'hive2.log': app('hive2', two),
  'hive3.log': app('hive3', three),
});
const gone = (second: number, other: string): string => `${second} info "buddy ${other} deemed gone"`;
const back = (second: number, other: string): string => `${second} info "buddy ${other} deemed alive"`;
const away = (other: string, toS = 75): string => `${gone(50, other)}\n${back(toS, other)}`;
const cutOff = members(away('hive3'), away('hive3'), `${away('hive1')}\n${away('hive2')}`);
/** More kinds of records than a node's records are kept of. */
const wordy = every(0.01, 1, 3.2, (n) => `info "${[0, 1, 2].map((k) => wordOf(n * 3 + k)).join(' ')}"`);

function wordOf(n: number): string {
  return `q${n.toString(16).replace(/./g, (digit) => 'ghjklmnpqrstvwxz'.charAt(Number.parseInt(digit, 16)))}`;
}

describeRule('hints', {
  patterns: ['network-partition', 'disk-full', 'tls-auth-failure'],
  fires: [
    {
      name: 'a member and the others give each other up',
      pattern: 'network-partition',
      culprits: ['hive3'],
      startS: 50,
      logs: cutOff,
    },
    {
      name: 'one node gives another up with an error, and has it again much later',
      pattern: 'network-partition',
      culprits: ['hive2'],
      startS: 50,
      first: false,
      logs: members(`50 error "buddy hive2 deemed gone"\n${back(75, 'hive2')}`),
    },
    {
      name: 'a warning of too little space',
      pattern: 'disk-full',
      culprits: ['hive2'],
      startS: 50,
      logs: members('', '50 warn "spool volume depleted"'),
    },
    {
      name: 'the same after hundreds of other kinds of records',
      pattern: 'disk-full',
      culprits: ['hive2'],
      startS: 50,
      logs: members('', `${wordy}\n50 warn "spool volume depleted"`),
    },
    {
      name: 'the others pass the warning on',
      pattern: 'disk-full',
      culprits: ['hive2'],
      startS: 50,
      logs: members(
        every(1, 50, 60, 'warn "spool volume of hive2 depleted"'),
        '50 warn "spool volume depleted"',
      ),
    },
    {
      name: 'two find the secret of a third wrong again and again',
      pattern: 'tls-auth-failure',
      culprits: ['hive3'],
      startS: 50,
      logs: members(...[1, 2].map(() => every(3, 50, 70, 'info "hmac of hive3 is wrong"'))),
    },
  ],
  // A guess is seldom sure enough to be told here: its near misses are held to no finding at all, below.
  quiet: [],
});

/** What a hint is of, words that hint at it, and words that come near. */
const TROUBLES = [
  ['data-corruption', 'torn page in the ledger', 'turned a page in the ledger'],
  ['poison-message', 'the size of frame # exceeds our limit', 'the size of frame # is within our limit'],
  ['state-divergence', 'the hashes of the ledger differ', 'the hashes of the ledger agree'],
  ['slow-disk', 'sync of the ledger took far more than expected', 'sync of the ledger took little'],
  ['connection-exhaustion', 'no worker came free', 'a worker came free'],
  ['version-skew', 'ledger format version # is too new', 'ledger format version # was read'],
  ['message-duplication', 'job # was run a second time', 'job # was run'],
  ['message-loss', 'some events never arrived', 'some events arrived'],
  ['message-reordering', 'update # seems reordered', 'update # came in order'],
  ['stale-read', 'the answer given is out of date', 'removed an outdated lock'],
  ['replication-lag', 'the lag of our mirror is growing', 'the mirror has caught up'],
  [
    'concurrent-update-conflict',
    'commit aborted by a concurrent writer',
    'commit done beside a concurrent writer',
  ],
] as const;
const lasting = (words: string): Logs => members('', every(1, 50, 70, `warn "${words}"`));

describeRule('hints at what befalls data', {
  patterns: TROUBLES.map(([pattern]) => pattern),
  fires: TROUBLES.map(([pattern, name]) => ({
    name,
    pattern,
    culprits: ['hive2'],
    startS: 50,
    logs: lasting(name),
  })),
  quiet: TROUBLES.map(([, , name]) => ({ name, logs: lasting(name) })),
});

describe('a trouble that is only hinted at', () => {
  const raised = '50 warn "fd watermark was hit"';
  const endOf = (said: string) => diagnoseLogs(members('', said))[0]?.end;

  it('lasts until the same node says that it is over', () => {
    expect(endOf(`${raised}\n80 warn "fd watermark lifted"`)).toContain('10:01:20');
  });

  it('ends with its last record where none says so', () => {
    expect(endOf(raised)).toContain('10:00:50');
  });
});

const loses = (second: number, other: string): string => `${second} warn "lost connection to ${other}"`;
const parted = (order: string): Logs => ({
  ...members(loses(50.2, 'hive3'), loses(50.6, 'hive3'), `${loses(50.2, 'hive1')}\n${loses(50.2, 'hive2')}`),
  'warden.log': app('warden', order),
});

describeRule('connections that end after an order', {
  patterns: ['network-partition'],
  fires: [
    {
      name: 'the order was long before',
      pattern: 'network-partition',
      culprits: ['hive3'],
      startS: 50,
      logs: parted('30 info "user requested a swap of roles"'),
    },
  ],
  quiet: [{ name: 'a third has just given it', logs: parted('50 info "user requested a swap of roles"') }],
});

const windsDown =
  '50 info "waggle loop stopped"\n50.1 info "comb store stopped"\n50.2 info "all scouts have stopped flying"';
const refused = every(2, 50.3, 70, 'warn "hive3: connection refused"');
/** The third member ends with these words at 50 s, and may start again. */
const ends = (lastWords: string, ofFellows = refused, ...later: string[]): Logs => ({
  ...members(ofFellows, ofFellows),
  'hive3.log': service('hive3')(
    '0 info "service starting"\n0.3 info "listening"',
    every(1, 1, 50, 'info "request done" "n":#'),
    lastWords,
    ...later,
  ),
});
const again = '75 info "service starting"\n75.3 info "listening"';
const crashed = { pattern: 'node-crash', culprits: ['hive3'], startS: 50 };

describeRule('a goodbye in unknown words', {
  patterns: ['node-crash'],
  fires: [
    { name: 'one part alone is stopped', ...crashed, logs: ends('50 info "waggle loop stopped"') },
    {
      name: 'an error comes first',
      ...crashed,
      logs: ends(`49.5 error "queen misplaced"\n${windsDown}`),
    },
  ],
  quiet: [
    { name: 'its parts are stopped one after the other', logs: ends(windsDown), healthy: true },
    {
      name: 'so, and it finishes its work in hand',
      logs: ends(`${windsDown}\n50.25 info "request done" "n":50`),
      healthy: true,
    },
  ],
});

const startsWith = (said: string): Logs => ends('50 info "received SIGTERM, shutting down"', '', again, said);

describeRule('damage in unknown words at a planned start', {
  patterns: ['data-corruption'],
  fires: [
    {
      name: 'it is told in an error',
      pattern: 'data-corruption',
      culprits: ['hive3'],
      startS: 75,
      logs: startsWith('75.4 error "the journal has a wrong file header"'),
    },
  ],
  quiet: [{ name: 'it is told in passing', logs: startsWith('75.4 info "skipping a torn page, if any"') }],
});

const waits = (other: string): string => `50 error "connection to ${other} timed out"\n${loses(50.1, other)}`;

describeRule('a member that ends when it finds itself alone', {
  patterns: ['network-partition'],
  fires: [
    {
      name: 'it was cut off first',
      pattern: 'network-partition',
      culprits: ['hive3'],
      startS: 50,
      logs: ends(`${waits('hive1')}\n${waits('hive2')}`, waits('hive3'), again),
    },
  ],
  quiet: [{ name: 'it missed nobody', logs: ends('', waits('hive3'), again) }],
});

describe('a guess from single words', () => {
  it('says that it is one, and raises no alarm', () => {
    const [first] = diagnoseLogs(cutOff);
    expect(first?.summary).toContain('unrecognized messages');
    expect(first?.severity).toBe('medium');
  });

  it.each<[string, Logs]>([
    ['one node alone speaks ill of another', members(away('hive3'))],
    ['the members have each other back at once', members(away('hive3', 51), away('hive3', 51))],
    [
      'the members say so from the beginning',
      members(...[1, 2].map(() => every(5, 1, 120, 'info "buddy hive3 deemed gone"'))),
    ],
    [
      'the members say so every 21 s',
      members(...[1, 2].map(() => every(21, 15, 120, 'info "pulse of hive3 is overdue"'))),
    ],
    [
      'it is said to be planned',
      members(away('hive3'), away('hive3'), '49.5 info "stepping aside, user initiated"'),
    ],
    [
      'the only client waits for all members, and nobody speaks of it',
      {
        ...members(),
        'till.log': service('till')(
          every(1, 0, 120, 'info "card charged"'),
          ...[1, 2, 3].map((n) => every(4, 50, 70, `error "reply of hive${n} is overdue"`)),
        ),
      },
    ],
    [
      'a server drops one caller after the other',
      members(every(0.5, 50, 70, 'error "visitor 93.1.2.# is inactive"')),
    ],
    ['a server drops two callers', members(every(2, 50, 54, 'info "visitor 93.1.2.# is inactive"'))],
    ['a notice speaks once of too little space', members('50 info "spool volume depleted"')],
    ['a secret is wrong for a moment', members(every(0.2, 50, 51, 'warn "hmac of hive3 is wrong"'))],
  ])('is not made where %s', (_, logs) => {
    expect(diagnoseLogs(logs).map(({ title }) => title)).toEqual([]);
  });
});

describe('a wait for a lock in unknown words', () => {
  const foundAfter = (time: string): string[] =>
    diagnoseLogs(members(`50 info "sweeper has been waiting at the comb latch, ${time} so far"`)).map(
      ({ title }) => title,
    );

  it('is told where it is long', () =>
    expect(foundAfter('12 s')).toEqual(['work on hive1 was blocked by a lock']));
  it('is not where it is short', () => expect(foundAfter('40 ms')).toEqual([]));
});

describe('a write that fails, with a reason in unknown words', () => {
  const patternsOf = (reason: string): string[] =>
    diagnoseLogs(members(every(2, 50, 70, `error "failed to write: ${reason}"`))).map(
      ({ pattern }) => pattern,
    );

  it('is told by that reason', () => expect(patternsOf('spool volume depleted')).toEqual(['disk-full']));
  it('is no loss of a peer for its "failed" alone', () => expect(patternsOf('the comb is wet')).toEqual([]));
});
