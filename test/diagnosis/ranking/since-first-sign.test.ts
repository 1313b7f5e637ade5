import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { atSecond, every, service } from '../write-log.ts';

const works = (from: number, to: number): string => every(0.5, from, to, 'info "order taken"');
const waits = (from: number, to: number): string => every(4, from, to, 'warn "request timed out"');

/** The second at which a cut is said to begin that the members tell of from the 100th on. */
function startWith(...client: string[]): number {
  const member = (name: string, lost: string): string =>
    service(name)(
      every(5, 0, 160, 'info "snapshot saved"'),
      every(2, 100, 120, `warn "cannot reach ${lost}: no route to host"`),
    );
  const findings = diagnoseLogs({
    'kv1.log': member('kv1', 'kv3'),
    'kv2.log': member('kv2', 'kv3'),
    'kv3.log': member('kv3', 'kv1'),
    'shop.log': service('shop')('0 info "connected to kv3"', ...client),
  });
  const cut = findings.find(({ pattern }) => pattern === 'network-partition');
  return Math.round((Date.parse(cut?.start ?? '') - atSecond(0)) / 1_000);
}

describe('the beginning of a partition', () => {
  it('is when a client began to wait in vain', () =>
    expect(startWith(works(0, 160), waits(80, 120))).toBe(80));
  it('is before a timeout by as long as that says it waited', () =>
    expect(startWith(works(0, 160), every(4, 90, 120, 'warn "request timed out after 20 s"'))).toBe(70));
  it('is when a busy client fell silent', () => expect(startWith(works(0, 80), works(120, 160))).toBe(80));
  it('is not moved by timeouts that are always there', () =>
    expect(startWith(works(0, 160), waits(1, 160))).toBe(100));
  it('is not moved by a silence that was over before', () =>
    expect(startWith(works(0, 70), works(85, 160))).toBe(100));
});

describe('a partition that is first told by a timeout', () => {
  function summaryWith(words: string): string | undefined {
    const member = (name: string, lost: string): string =>
      service(name)(
        every(5, 0, 160, 'info "snapshot saved"'),
        every(2, 100, 120, `warn "${lost}: ${words}"`),
      );
    const logs = {
      'kv1.log': member('kv1', 'kv3'),
      'kv2.log': member('kv2', 'kv3'),
      'kv3.log': member('kv3', 'kv1'),
    };
    return diagnoseLogs(logs).find(({ pattern }) => pattern === 'network-partition')?.summary;
  }

  it('is said to have begun earlier', () =>
    expect(summaryWith('connection timed out')).toContain('earlier by as long as that waited'));
  it('is not where no route is its first sign', () =>
    expect(summaryWith('no route to host')).not.toContain('earlier'));
});
