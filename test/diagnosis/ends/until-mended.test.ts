import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { atSecond, every, service } from '../write-log.ts';

const starts = (s: number): string => `${s} info "service starting"\n${s + 0.3} info "listening"`;
const works = (from: number, to: number): string => every(1, from, to, 'info "segment flushed" "n":#');
const FULL = 'error "write failed: no space left on device"';

/** How the finding of a pattern ends in the log of a store, beside a fellow that works for 120 s. */
function endOf(pattern: string, ...store: string[]): string {
  const found = diagnoseLogs({
    'store1.log': service('store')(starts(0), ...store),
    'store2.log': service('store')(starts(0), works(1, 120)),
  }).find((finding) => finding.pattern === pattern);
  if (found === undefined) return 'not found';
  if (found.end === null) return 'lasts';
  const second = Math.round((Date.parse(found.end ?? '') - atSecond(0)) / 1_000);
  return `${found.end_unconfirmed ? 'last told' : 'over'} at ${second}`;
}

describe('the end of a fault', () => {
  const dies = `50 ${FULL}\n50.1 fatal "panic: cannot write the journal"`;

  it('is open while the process that died of it stays away', () =>
    expect(endOf('disk-full', works(1, 50), dies)).toBe('lasts'));

  it('is when that process starts again', () =>
    expect(endOf('disk-full', works(1, 50), dies, starts(90), works(91, 120))).toBe('over at 90'));

  it('is unconfirmed where a state is told once and never taken back', () =>
    expect(endOf('disk-full', works(1, 120), `50 ${FULL}`)).toBe('last told at 50'));

  it('is where steady complaints stop and the work goes on', () =>
    expect(endOf('disk-full', works(1, 120), every(2, 50, 81, FULL))).toBe('over at 80'));

  const slow = (from: number, to: number): string[] => [
    every(0.2, 1, from, (n) => `info "request served" "duration_ms":${10 + (n % 5)}`),
    every(0.2, from, to, (n) => `info "request served" "duration_ms":${900 + (n % 50)}`),
    every(0.2, to, 120, (n) => `info "request served" "duration_ms":${10 + (n % 5)}`),
  ];

  it('is open where requests are slow until the logs end', () =>
    expect(endOf('latency-spike', ...slow(80, 120))).toBe('lasts'));

  it('is told where requests are fast again', () =>
    expect(endOf('latency-spike', ...slow(60, 90))).toBe('over at 90'));
});

describe('the end of a cut of which a worker ended', () => {
  const unrouted = (s: number): string => `${s} error "Error 113: No route to host"`;
  const cut = [works(1, 50), unrouted(55), starts(80)];

  it('is the start after which it works again, though no line says that it is ready', () =>
    expect(
      endOf('network-partition', works(1, 85), unrouted(90), '112 info "service starting"', works(113, 120)),
    ).toBe('over at 112'));

  it('is not a start after which it misses its server as before', () =>
    expect(endOf('network-partition', ...cut, unrouted(95), unrouted(115))).toBe('lasts'));
});
