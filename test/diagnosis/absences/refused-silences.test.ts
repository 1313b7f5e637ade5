import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';
import { every, service } from '../write-log.ts';

describe('a node behind a proxy that falls silent, and comes back without a banner', () => {
  const firstOf = (error: string): string | undefined => {
    const calls = every(4, 50.2, 80, `error "call to ledger failed: ${error}"`);
    const [found] = diagnoseLogs({
      'ledger.log': service('ledger')(
        '0 info "service starting"\n0.3 info "listening"',
        every(0.5, 1, 50, 'info "entry booked" "n":#'),
        '80 warn "lost connection to audit: connection reset by peer"',
        every(0.5, 80.5, 120, 'info "entry booked" "n":#'),
      ),
      'cart.log': app('cart', calls),
      'audit.log': app('audit', calls),
    });
    return `${found?.pattern} ${found?.culprits}`;
  };

  it('had died where its connections were closed at one blow, and new ones too', () =>
    expect(firstOf('connection reset by peer')).toBe('node-crash ledger'));
  it('stood still where they waited in vain', () =>
    expect(firstOf('i/o timeout')).toBe('process-pause ledger'));
});
