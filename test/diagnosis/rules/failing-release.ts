import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

// Three shops behind a balancer; the second is given a new release.

const sells = (from: number, to: number): string => every(1, from, to, 'info "order taken" "n":#');
const fails = (from: number, to: number): string =>
  every(2, from, to, 'error "request failed: internal server error" "status":500');
const UNKNOWN = 'error "ERROR: column \\"coupon\\" does not exist (SQLSTATE 42703)"';
const restart = (s: number): string =>
  `${s} info "received SIGTERM, shutting down"\n${s + 1} info "starting server"\n${s + 1.5} info "listening on port 8080"`;
const begins = '0 info "starting server"\n0.5 info "listening on port 8080"';

function shops(second: string, others = ''): Logs {
  const shop = (name: string, ...blocks: string[]): Logs => ({
    [`${name}.log`]: service(name)(begins, sells(1, 120), ...blocks.filter((block) => block !== '')),
  });
  return { ...shop('shop-1', others), ...shop('shop-2', second), ...shop('shop-3', others) };
}

export const failingRelease: RuleCases = {
  patterns: ['version-skew'],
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
      pattern: 'version-skew',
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
  ],
  quiet: [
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
