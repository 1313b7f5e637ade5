import type { RuleCases } from '../describe-rule.ts';
import { every, service } from '../write-log.ts';

// The cases are written for this test: two instances of a shop call a ledger, a gateway calls them.

const sells = (from: number, to: number): string => every(0.5, from, to, 'info "order taken"');
const fails = [
  sells(0, 40),
  every(1, 41, 70, 'error "call to ledger failed: context deadline exceeded"'),
  sells(70, 100),
];
const ANSWERED = every(1, 41.1, 70, 'warn "got 500 from shop-1"');

const shops = (second: string[], gateway: string) => ({
  'shop-1.log': service('shop-1')(...fails),
  'shop-2.log': service('shop-2')(...second),
  'ledger.log': service('ledger')(every(0.5, 0, 100, 'info "entry booked"')),
  'gate.log': service('gate')(every(1, 0, 100, 'info "page sent"'), gateway),
});

export const loneCaller: RuleCases = {
  patterns: ['asymmetric-partition'],
  fires: [
    {
      name: 'one of two instances waits for their server in vain, and answers with errors',
      pattern: 'asymmetric-partition',
      culprits: ['ledger', 'shop-1'],
      startS: 41,
      logs: shops([sells(0, 100)], ANSWERED),
    },
  ],
  quiet: [
    { name: 'both wait in vain', logs: shops(fails, ANSWERED) },
    { name: 'nobody hears from the one that waits', logs: shops([sells(0, 100)], '') },
  ],
};
