import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';
import { every } from '../write-log.ts';

const START = '61 info "service starting"\n61.3 info "listening"';
const RESTART = `60.2 info "received SIGTERM, shutting down"\n${START}`;
const unresolved = (fromS: number): string =>
  every(2, fromS, fromS + 20, 'error "lookup rates.internal: no such host"');
const firstOf = (...blocks: string[]) =>
  diagnoseLogs({ 'shop.log': app('shop', ...blocks) }).find(({ pattern }) => pattern === 'dns-failure');

describe('a fault that begins with a planned restart', () => {
  it('says so, and shows the start', () => {
    const finding = firstOf(RESTART, unresolved(63));
    expect(finding?.summary).toContain('It came with a planned restart of shop at 10:01:01');
    expect(finding?.evidence.some(({ text }) => text.includes('service starting'))).toBe(true);
  });

  it.each([
    ['long after it', [RESTART, unresolved(95)]],
    ['before it', [RESTART, unresolved(45)]],
    ['without one', [unresolved(63)]],
  ])('is not one that begins %s', (_, blocks) => {
    expect(firstOf(...blocks)?.summary).not.toContain('planned restart');
  });
});
