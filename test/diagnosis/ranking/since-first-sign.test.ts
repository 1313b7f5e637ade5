import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../src/analysis/finding.ts';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { atSecond, every, service } from '../write-log.ts';

const works = (from: number, to: number): string => every(0.5, from, to, 'info "order taken"');
const waits = (from: number, to: number): string => every(4, from, to, 'warn "request timed out"');

/** The second at which a cut is said to begin that the members tell of from the 100th on. */
function startWith(...client: string[]): number {
  return startOf({}, client);
}

/** The same where the members write more, each by its name. */
function startOf(more: Record<string, string>, client = [works(0, 160)]): number {
  const member = (name: string, lost: string): string =>
    service(name)(
      every(5, 0, 160, 'info "snapshot saved"'),
      every(2, 100, 120, `warn "cannot reach ${lost}: no route to host"`),
      more[name] ?? '',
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

  const stats = every(2, 0, 160, 'info "cache swept"');
  it('is when a client that writes on got no more work done', () =>
    expect(startWith(stats, works(0, 80), works(120, 160))).toBeCloseTo(80, -1));
  it('is not moved by work that was taken up again before', () =>
    expect(startWith(stats, works(0, 70), works(85, 160))).toBe(100));

  it('is not moved by work that was slack for a part of it', () =>
    expect(startWith(stats, works(0, 80), works(102, 160))).toBe(100));

  const slow = (second: number) => ({ kv1: `${second} warn "slow query took 48000 ms"` });
  it('is when an operation began that got done as it healed', () => expect(startOf(slow(119))).toBe(71));
  it('is not moved by one that got done in its midst', () => expect(startOf(slow(108))).toBe(100));

  const led = '2 info "became leader at term 1"';
  const leads = '60 info "became leader at term 2"';
  it('is when the others chose a leader, of which the one that was cut off heard nothing', () =>
    expect(startOf({ kv3: led, kv1: leads })).toBe(60));
  it('is not moved by an election that it heard of', () =>
    expect(startOf({ kv3: `${led}\n60.1 info "elected leader kv1 at term 2"`, kv1: leads })).toBe(100));
  it('is not moved by an election after another fault', () => {
    const died = '40 fatal "panic: index out of range"\n55 info "service starting"\n55.2 info "listening"';
    expect(startOf({ kv3: led, kv1: leads, kv2: died })).toBe(100);
  });
  it('is not moved by the first election', () => expect(startOf({ kv1: leads })).toBe(100));

  const since = (time: string) => ({ kv1: `99.9 warn "no reply from kv3 since ${time}"` });
  it('is the time since which a member says that it has not heard of the other', () =>
    expect(startOf(since('2026-11-20T11:01:15.000+0100'))).toBe(75));
  it('is not moved by a time of long ago', () => expect(startOf(since('2026-11-19T10:01:15Z'))).toBe(100));
});

describe('a partition that is first told by a timeout', () => {
  function cutWith(words: string): Finding | undefined {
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
    return diagnoseLogs(logs).find(({ pattern }) => pattern === 'network-partition');
  }

  it('is said to have begun earlier', () =>
    expect(cutWith('connection timed out')?.summary).toContain('one timeout period earlier'));
  it('is not where no route is its first sign', () =>
    expect(cutWith('no route to host')?.summary).not.toContain('earlier'));
  it('is to be sought before the members noticed', () =>
    expect(cutWith('connection timed out')?.recommendations?.[0]).toContain('shortly before 10:01:40'));
});
