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

describe('a guess from single words', () => {
  it('says that it is one, and raises no alarm', () => {
    const [first] = diagnoseLogs(cutOff);
    expect(first?.summary).toContain('wording is not known');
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
