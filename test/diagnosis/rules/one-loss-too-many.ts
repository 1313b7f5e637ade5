import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { etcd, every } from '../write-log.ts';
import { refused, start, work } from './quorum-loss.ts';

// The cases are written for this test, in etcd's wording.

const GOODBYE = '60 info "received signal; shutting down" "signal":"terminated"';
const LEADERLESS = `151 warn "stepped down to follower since quorum is not active"
  ${every(2, 152, 180, 'info "is starting a new election at term #"')}`;
const FAILS_OVER = `151 info "is starting a new election at term 2"
  152 info "became leader at term 3"`;

/** etcd2 dies at 150 s for half a minute; etcd3 is away from 60 s until `backS`; etcd1 says what it makes of that. */
function members(count: number, goodbye: string, backS: number, said: string): Logs {
  const missed = `${refused(60.5, backS, 3)}\n${refused(150.2, 180, 2)}`;
  const others = [4, 5]
    .slice(0, count - 3)
    .map((i) => [`etcd${i}.log`, etcd(start(0, i), work(1, 240), missed)]);
  return {
    'etcd1.log': etcd(start(0, 1), work(1, 240), missed, said),
    'etcd2.log': etcd(start(0, 2), work(1, 150), start(180, 2), work(181, 240)),
    'etcd3.log': etcd(start(0, 3), work(1, 60), goodbye, start(backS, 3), work(backS + 1, 240)),
    ...Object.fromEntries(others),
  };
}

const goodbyeAt = (s: number): string => GOODBYE.replace('60', String(s));

/** The same where etcd2 is stopped in order, too, and hands its lead to etcd1; `own` is the log of that one. */
function hurried(...own: string[]): Logs {
  const alone = `150 info "became leader at term 3"\n${refused(60.5, 200, 3)}\n${refused(150.2, 180, 2)}`;
  return {
    ...members(3, GOODBYE, 200, ''),
    'etcd1.log': etcd(start(0, 1), alone, ...own),
    'etcd2.log': etcd(start(0, 2), work(1, 150), goodbyeAt(150), start(180, 2), work(181, 240)),
  };
}

const lost = { pattern: 'quorum-loss', culprits: ['etcd2', 'etcd3'], startS: 150, withinS: 2 };

export const oneLossTooMany: RuleCases = {
  patterns: ['quorum-loss'],
  fires: [
    {
      name: 'one of three dies while another is stopped',
      logs: members(3, GOODBYE, 200, LEADERLESS),
      ...lost,
    },
    { name: 'one of three dies long after another', logs: members(3, '', 200, LEADERLESS), ...lost },
    { name: 'a rolling restart does not wait', logs: hurried(work(1, 240), LEADERLESS), ...lost },
  ],
  quiet: [
    {
      name: 'the last one is stopped as well',
      logs: hurried(
        work(1, 154),
        LEADERLESS.split('\n')[0] ?? '',
        goodbyeAt(155),
        start(181, 1),
        work(182, 240),
      ),
    },
    { name: 'the other is back before', logs: members(3, GOODBYE, 100, FAILS_OVER) },
    { name: 'three of five are left', logs: members(5, GOODBYE, 200, FAILS_OVER) },
    {
      name: 'a leader is chosen all the same: the other had no vote',
      logs: members(3, GOODBYE, 200, FAILS_OVER),
    },
  ],
};
