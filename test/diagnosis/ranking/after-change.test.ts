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
    expect(finding?.summary).toContain('It began with a planned restart of shop at 10:01:01');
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

describe('a fault that begins with a change on another node', () => {
  const crowded = (fromS: number): string =>
    every(2, fromS, fromS + 20, 'error "sorry, too many clients already"');
  const RELOAD = '60 info "configuration reloaded"';
  const ofShop = (logs: Record<string, string[]>, trouble = crowded(63)) =>
    diagnoseLogs({
      'shop.log': app('shop', '20 info "called rates, stock and mail"', trouble),
      ...Object.fromEntries(
        ['rates', 'stock', 'mail'].map((name) => [`${name}.log`, app(name, ...(logs[name] ?? []))]),
      ),
    })[0];

  it('names the one that was restarted, shows its start, and sends the reader there first', () => {
    const finding = ofShop({ stock: [RESTART] });
    expect(finding?.summary).toContain('It began with a planned restart of stock at 10:01:01');
    expect(finding?.nodes).toContain('stock');
    expect(finding?.evidence.some(({ file }) => file === 'stock.log')).toBe(true);
    expect(finding?.recommendations?.[0]).toContain('what changed on stock');
  });
  it('names those that read their settings anew', () => {
    expect(ofShop({ stock: [RELOAD], mail: [RELOAD] })?.summary).toContain(
      'at 10:01:00, stock and mail reloaded their configuration',
    );
  });

  it('picks none of several that were restarted', () => {
    expect(ofShop({ stock: [RESTART], mail: [RESTART] })?.summary).not.toContain('planned restart');
  });
  it('names none that was stopped when it had begun', () => {
    expect(ofShop({ stock: [RESTART] }, crowded(59.5))?.summary).not.toContain('planned restart');
  });
  it('lays no full disk at the restart of another', () => {
    const finding = ofShop({ stock: [RESTART] }, every(2, 63, 83, 'error "write: no space left on device"'));
    expect(finding?.pattern).toBe('disk-full');
    expect(finding?.summary).not.toContain('planned restart');
  });
  it('takes the settings that go with a new role for no change', () => {
    const promoted = `59.9 info "transition to primary complete"\n${RELOAD}`;
    expect(ofShop({ stock: [promoted] })?.summary).not.toContain('reloaded');
  });
});

describe('a node that is out of reach while it runs', () => {
  const missed = (fromS: number): string =>
    every(2, fromS, fromS + 24, 'error "call failed" "err":"dial tcp kv3:2380: i/o timeout"');
  const cutOf = (fromS: number, ...ofKv3: string[]) =>
    diagnoseLogs({
      'kv1.log': app('kv1', missed(fromS)),
      'kv2.log': app('kv2', missed(fromS + 1)),
      'kv3.log': app(
        'kv3',
        ...ofKv3,
        every(2, fromS + 1, fromS + 24, 'error "dial tcp kv1:2380: i/o timeout"'),
        every(2, fromS + 1, fromS + 24, 'error "dial tcp kv2:2380: i/o timeout"'),
      ),
    }).find(({ pattern }) => pattern === 'network-partition');

  it('may have another address where that begins with its restart', () => {
    const finding = cutOf(66, RESTART);
    expect(finding?.summary).toContain('It began with a restart of kv3 at 10:01:01');
    expect(finding?.recommendations?.[0]).toContain('address');
  });
  it.each([
    ['long before its restart', 20, [RESTART]],
    ['without a restart', 66, []],
  ])('is only cut off where that begins %s', (_, fromS, blocks) => {
    expect(cutOf(fromS, ...blocks)?.summary).not.toContain('new address');
  });
});
