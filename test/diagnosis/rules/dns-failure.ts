import type { RuleCases } from '../describe-rule.ts';
import { app } from '../everyday-logs.ts';
import { every, service, syslog } from '../write-log.ts';

// The cases are written for this test: services that look up names, beside a resolver that logs next to nothing.

const fails = (from: number, to: number, name = 'shop.internal'): string =>
  every(2, from, to, `error "call failed" "err":"getaddrinfo EAI_AGAIN ${name}"`);
const notFound = (name: string, from: number, to: number): string =>
  every(2, from, to, `error "call failed" "err":"getaddrinfo ENOTFOUND ${name}"`);
const resolver = (...blocks: string[]): string =>
  syslog('resolver')(
    '0 unbound[9:0] notice: init module 0: iterator',
    '0.5 unbound[9:0] info: start of service (unbound 1.17.1).',
    ...blocks,
  );
const queries = every(1, 1, 120, 'unbound[9:0] info: 10.0.0.# shop.internal. A IN');

export const dnsFailure: RuleCases = {
  patterns: ['dns-failure'],
  fires: [
    {
      name: 'lookups that still fail where the logs end, just after a planned restart of the name server',
      pattern: 'dns-failure',
      startS: 112,
      logs: {
        'checkout.log': app('checkout', fails(112, 120)),
        'cart.log': app('cart', fails(113, 120)),
        'resolver.log': resolver(
          '111.5 unbound[9:0] info: service stopped (unbound 1.17.1).',
          '114 unbound[10:0] info: start of service (unbound 1.17.1).',
        ),
      },
    },
    {
      name: 'lookups that go on failing after a planned restart of the name server',
      pattern: 'dns-failure',
      culprits: ['resolver'],
      startS: 50,
      logs: {
        'checkout.log': app('checkout', fails(50, 90)),
        'cart.log': app('cart', fails(51, 90)),
        'resolver.log': resolver(
          '49.5 unbound[9:0] info: service stopped (unbound 1.17.1).',
          '52 unbound[10:0] info: start of service (unbound 1.17.1).',
        ),
      },
    },
    {
      name: 'a service that cannot resolve names, and no name server among the logs',
      pattern: 'dns-failure',
      culprits: ['checkout'],
      startS: 50,
      logs: {
        'checkout.log': app(
          'checkout',
          every(2, 50, 80, 'error "call failed" "err":"getaddrinfo ENOTFOUND payments.svc.cluster.local"'),
        ),
        'cart.log': app('cart'),
      },
    },
    {
      name: 'a name that several are told does not exist, as that of the one sought',
      pattern: 'dns-failure',
      culprits: ['ledger'],
      startS: 50,
      logs: {
        'checkout.log': app('checkout', notFound('ledger', 50, 80)),
        'cart.log': app('cart', notFound('ledger', 51, 80)),
        'ledger.log': app('ledger'),
      },
    },
    {
      name: 'several clients at once and no name server among the logs, as the fault of none of them',
      pattern: 'dns-failure',
      culprits: [],
      startS: 50,
      logs: {
        'checkout.log': app('checkout', fails(50, 80)),
        'cart.log': app('cart', fails(51, 80, 'rates.internal')),
      },
    },
    {
      name: 'all clients of a resolver that says nothing',
      pattern: 'dns-failure',
      culprits: ['resolver'],
      startS: 50,
      logs: {
        'checkout.log': app('checkout', fails(50, 80)),
        'cart.log': app('cart', fails(51, 80)),
        'resolver.log': resolver(),
      },
    },
    {
      name: 'one client of a resolver that starts anew meanwhile',
      pattern: 'dns-failure',
      culprits: ['resolver'],
      startS: 50,
      logs: {
        'checkout.log': app('checkout', fails(50, 60)),
        'cart.log': app('cart'),
        'resolver.log': resolver(
          '64 unbound[12:0] notice: init module 0: iterator',
          '64.5 unbound[12:0] info: start of service (unbound 1.17.1).',
        ),
      },
    },
    {
      name: 'one client alone, while its resolver answers others',
      pattern: 'dns-failure',
      culprits: ['checkout'],
      startS: 50,
      logs: {
        'checkout.log': app('checkout', fails(50, 80)),
        'cart.log': app('cart'),
        'resolver.log': resolver(queries),
      },
    },
  ],
  quiet: [
    {
      name: 'a planned restart of the name server at the end of the logs, with no lookup that fails',
      healthy: true,
      logs: {
        'checkout.log': app('checkout'),
        'resolver.log': resolver(
          '111.5 unbound[9:0] info: service stopped (unbound 1.17.1).',
          '114 unbound[10:0] info: start of service (unbound 1.17.1).',
        ),
      },
    },
    {
      name: 'lookups that fail for the seconds of a planned restart of the name server',
      healthy: true,
      logs: {
        'checkout.log': app('checkout', fails(50, 56)),
        'cart.log': app('cart', fails(51, 56)),
        'resolver.log': resolver(
          '49.5 unbound[9:0] info: service stopped (unbound 1.17.1).',
          '52 unbound[10:0] info: start of service (unbound 1.17.1).',
        ),
      },
    },
    {
      name: 'the name of a container that is stopped in order and started again',
      healthy: true,
      logs: {
        'checkout.log': app('checkout', notFound('ledger', 50, 62)),
        'cart.log': app('cart', notFound('ledger', 51, 62)),
        'ledger.log': service('ledger')(
          '0 info "service starting"\n0.3 info "listening"',
          every(1, 1, 48, 'info "request done" "n":#'),
          '49 info "received SIGTERM, shutting down"',
          '58 info "service starting"\n58.3 info "listening"',
          every(1, 63, 120, 'info "request done" "n":#'),
        ),
      },
    },
    {
      name: 'one name that was not there once',
      healthy: true,
      logs: {
        'checkout.log': app('checkout', '50 error "call failed" "err":"getaddrinfo EAI_AGAIN shop.internal"'),
        'resolver.log': resolver(),
      },
    },
    {
      name: 'callers whose addresses have no names',
      healthy: true,
      logs: {
        'checkout.log': app(
          'checkout',
          every(5, 50, 80, 'warn "lookup 9.0.0.10.in-addr.arpa.: no such host"'),
        ),
        'cart.log': app('cart', every(5, 51, 80, 'warn "lookup 9.0.0.10.in-addr.arpa.: no such host"')),
      },
    },
    {
      name: 'a resolver that is restarted, and nobody misses it',
      healthy: true,
      logs: {
        'checkout.log': app('checkout'),
        'cart.log': app('cart'),
        'resolver.log': resolver(
          '64 unbound[12:0] notice: init module 0: iterator',
          '64.5 unbound[12:0] info: start of service (unbound 1.17.1).',
        ),
      },
    },
    {
      name: 'services that call each other while the resolver is busy',
      healthy: true,
      logs: {
        'checkout.log': app('checkout', every(5, 2, 120, 'info "call done" "target":"cart","ms":4')),
        'cart.log': app('cart'),
        'resolver.log': resolver(queries),
      },
    },
    {
      name: 'calls that time out, whatever the name',
      logs: {
        'checkout.log': app(
          'checkout',
          every(2, 50, 80, 'error "call failed" "err":"cart timed out after 2000 ms"'),
        ),
        'cart.log': app('cart'),
        'resolver.log': resolver(queries),
      },
    },
  ],
};
