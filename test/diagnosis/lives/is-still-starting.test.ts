import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

/** A start whose steps lie far apart; it is ready after 41 s. */
const slowStart = (s: number): string => `
  ${s} info "service starting"
  ${s + 40} info "starting server"
  ${s + 41} info "listening on 0.0.0.0:8140"`;
const working = (fromS: number, toS: number): string => every(1, fromS, toS, 'info "catalog compiled" "n":#');
const crashesOf = (logs: Record<string, string>) =>
  diagnoseLogs(logs).filter(({ pattern }) => pattern === 'node-crash' || pattern === 'crash-loop');

describe('a slow start after a crash', () => {
  const hub = (...blocks: string[]) => ({
    'hub.log': service('hub')(slowStart(0), working(42, 100), ...blocks),
  });
  const deathsOf = (...blocks: string[]): number =>
    crashesOf(hub(...blocks)).reduce((sum, { occurrences }) => sum + (occurrences?.length ?? 1), 0);

  it('is one start', () => {
    expect(deathsOf(slowStart(120), working(162, 220))).toBe(1);
  });
  it('is several where it begins anew before it is ready', () => {
    const inVain = every(15, 110, 150, 'info "service starting"');
    expect(crashesOf(hub(inVain, slowStart(155), working(197, 250)))[0]?.pattern).toBe('crash-loop');
  });
});
