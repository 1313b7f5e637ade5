import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from '../diagnose-logs.ts';
import { restart, shopsWith } from '../shops.ts';
import { atSecond, every, log4j } from '../write-log.ts';

const END_S = 300;
const unknown = (fromS: number, toS = END_S): string =>
  every(2, fromS, toS, 'error "no tax rule for the region"');
const inTurn = (block: (s: number) => string): Logs => shopsWith([100, 140, 180].map(block), END_S);
const changesOf = (logs: Logs) => diagnoseLogs(logs).filter(({ pattern }) => pattern === 'faulty-release');

describe('errors in unknown words', () => {
  it('are laid at a rollout where each instance has them from its own restart on', () => {
    const [found] = changesOf(inTurn((s) => `${restart(s)}\n${unknown(s + 3)}`));
    expect(found).toMatchObject({
      culprits: ['shop-1', 'shop-2', 'shop-3'],
      start: new Date(atSecond(101)).toISOString(),
      end: null,
    });
    expect(found?.recommendations?.[0]).toMatch(/^roll .* back to the release/);
  });
  it('are laid at settings that were read anew', () => {
    const logs = inTurn((s) => `${s} info "configuration reloaded"\n${unknown(s + 1)}`);
    expect(changesOf(logs)[0]?.title).toMatch(/since a configuration reload$/);
  });
  it('are not where they began before the rollout', () =>
    expect(changesOf(inTurn((s) => `${restart(s + 40)}\n${unknown(100)}`))).toEqual([]));
  it('are not where one that was not restarted has them too', () =>
    expect(changesOf(shopsWith([`${restart(100)}\n${unknown(103)}`, unknown(103)], END_S))).toEqual([]));
  it('are not where they end soon after each start', () =>
    expect(
      changesOf(inTurn((s) => `${restart(s)}\n${every(0.5, s + 2, s + 12, 'error "no tax rule yet"')}`)),
    ).toEqual([]));
});

describe('the short line of a web framework', () => {
  const logsOf = (status: number): Logs => ({
    'shop.log': log4j(
      '0 INFO starting server',
      every(0.5, 1, 100, 'INFO POST /orders/# 201 21 - 3.1 ms'),
      '100 INFO received SIGTERM, shutting down\n101 INFO starting server',
      every(0.5, 102, 200, `INFO POST /orders/# ${status} 21 - 3.1 ms`),
    ),
  });

  it('shows server errors since a restart', () =>
    expect(changesOf(logsOf(500))[0]?.title).toBe('requests fail since a planned restart of shop'));
  it('shows nothing where requests succeed', () => expect(diagnoseLogs(logsOf(200))).toEqual([]));
});
