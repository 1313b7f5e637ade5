import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { restart, shopsWith, THROWN } from '../shops.ts';
import { every } from '../write-log.ts';

// Three shops behind a balancer; the second is given a new release.

const fails = (from: number, to: number): string =>
  every(2, from, to, 'error "request failed: internal server error" "status":500');
const UNKNOWN = 'error "ERROR: column \\"coupon\\" does not exist (SQLSTATE 42703)"';
const shops = (second: string, others = ''): Logs => shopsWith([others, second, others]);
/** Each is restarted in turn, and then writes something. */
const rollout = (after: (s: number) => string, bootS?: number): Logs =>
  shopsWith(
    [100, 140, 180].map((s) => `${restart(s, bootS)}\n${after(s)}`),
    300,
  );

export const failingRelease: RuleCases = {
  patterns: ['faulty-release', 'version-skew'],
  fires: [
    {
      name: 'the reason that unknown words give, in place of a release that only fails',
      pattern: 'tls-auth-failure',
      culprits: ['shop-2'],
      startS: 64,
      logs: shops(
        `${restart(60)}\n${fails(64, 100)}\n${every(2, 64, 100, 'error "the till sent a bad cookie"')}`,
      ),
    },
    {
      name: 'one of three servers fails requests since it was started anew',
      pattern: 'faulty-release',
      culprits: ['shop-2'],
      startS: 61,
      logs: shops(`${restart(60)}\n${fails(64, 100)}`),
    },
    {
      name: 'one of three asks for a column that the database does not have, since its release',
      pattern: 'version-skew',
      culprits: ['shop-2'],
      startS: 61,
      logs: shops(`${restart(60)}\n${every(3, 63, 100, UNKNOWN)}`),
    },
    {
      name: 'each of three throws from its own restart on',
      pattern: 'faulty-release',
      culprits: ['shop-1', 'shop-2', 'shop-3'],
      startS: 101,
      logs: rollout((s) => every(3, s + 3, 300, THROWN)),
    },
    {
      name: 'the same where they take long to start',
      pattern: 'faulty-release',
      culprits: ['shop-1', 'shop-2', 'shop-3'],
      startS: 101,
      logs: rollout((s) => every(3, s + 33, 300, THROWN), 30),
    },
    {
      name: 'each throws for few requests, and is long in showing it',
      pattern: 'faulty-release',
      culprits: ['shop-1', 'shop-2', 'shop-3'],
      startS: 101,
      logs: rollout((s) => every(15, s + 28, 300, THROWN)),
    },
    {
      name: 'the only instance fails requests since its restart, and failed none before',
      pattern: 'faulty-release',
      culprits: ['shop-1'],
      startS: 61,
      logs: shopsWith([`${restart(60)}\n${fails(64, 100)}`]),
    },
  ],
  quiet: [
    {
      name: 'frequent errors that begin long after a rollout',
      logs: rollout(() => every(2, 260, 300, THROWN)),
    },
    { name: 'a rollout amid errors that were always there', logs: rollout(() => every(3, 2, 300, THROWN)) },
    {
      name: 'a rollout after which each throws for a moment',
      logs: rollout((s) => every(1, s + 2, s + 9, THROWN)),
    },
    {
      name: 'the only instance where the time before its restart is too short to show a calm',
      logs: shopsWith([`${restart(20)}\n${every(10, 24, 120, THROWN)}`]),
    },
    { name: 'a server that has some trouble at its start', logs: shops(`${restart(60)}\n${fails(62, 69)}`) },
    { name: 'a server that fails requests without a start', logs: shops(fails(64, 100)) },
    {
      name: 'a server that failed as many requests before its start',
      logs: shops(`${fails(20, 59)}\n${restart(60)}\n${fails(64, 100)}`),
    },
    {
      name: 'servers that all fail requests, one of which was started anew',
      logs: shops(`${restart(60)}\n${fails(64, 100)}`, fails(64, 100)),
    },
  ],
};
