import { describe, expect, it } from 'vitest';
import type { Candidate } from '../../../../src/old-diagnosis/causes/detectors/detector.ts';
import { diagnosisOf, type Logs } from '../../../synthetic/diagnose-logs.ts';
import { every, log4j } from '../../../synthetic/write-log.ts';

const work = (fromS: number, toS: number): string => every(1, fromS, toS, 'INFO served request #');
const app = (...lines: string[]): Logs => ({ 'app.log': log4j(work(0, 300), ...lines) });

function proposed(logs: Logs, messageId: string): Candidate[] {
  return diagnosisOf(logs)
    .candidates.map(({ candidate }) => candidate)
    .filter(({ message }) => message.id === messageId);
}

it.each([
  ['WARN disk is nearly full', 'no-space', [true]],
  ['WARN disk is nearly full, rejecting writes', 'no-space', [false]],
  ['WARN disk is nearly full\n110 ERROR no space left on device', 'no-space', [false]],
  ['WARN approaching the file descriptor limit', 'no-connections', [true]],
  ['WARN certificate a.pem will expire in 2 days', 'expiring', [true]],
  ['INFO certificate a.pem will expire in 300 days', 'expiring', []],
  ['WARN the volume of orders is too low', 'no-space', []],
])('tells a risk from a fault and from nothing: %j', (lines, id, risks) => {
  expect(proposed(app(`100 ${lines}`), id).map(({ caveats }) => caveats?.isRisk)).toEqual(risks);
});

it.each([
  ['duplicate event ignored, already processed', 1],
  ['duplicate key value violates unique constraint "email"', 0],
])('takes "%s" for %i duplications', (text, count) => {
  expect(proposed(app(every(1, 100, 120, `ERROR ${text}`)), 'reported')).toHaveLength(count);
});

it.each([
  ['connection established to kv2:7000', 1],
  ['connection accepted from kv2:41000', 0],
])('takes "%s" between timeouts for %i flapping members', (text, count) => {
  const timeouts = every(20, 100, 200, 'WARN connection to kv2:7000 timed out');
  const logs = {
    'kv1.log': log4j(work(0, 600), timeouts, every(20, 110, 200, `INFO ${text}`)),
    'kv2.log': log4j(work(0, 600)),
  };
  expect(proposed(logs, 'flapping')).toHaveLength(count);
});

describe('a graceful shutdown', () => {
  const stopped = (untilS: number): Logs => ({
    'shop-store-1.log': log4j(work(0, 100), '100 INFO Received SIGTERM, shutting down'),
    'shop-web-1.log': log4j(
      work(0, 300),
      every(5, 102, untilS, 'ERROR connect to store:7000 failed: connection refused'),
    ),
  });

  it('is an outage if callers of its Compose service keep failing', () => {
    expect(proposed(stopped(300), 'shut-down').map(({ culprits }) => culprits[0]?.name)).toEqual([
      'shop-store-1',
    ]);
  });

  it('is none if they soon stop', () => {
    expect(proposed(stopped(120), 'shut-down')).toEqual([]);
  });
});

it('suspects a node whose log ends before the peer that then loses the most links', () => {
  const lost = (...names: string[]): string =>
    log4j(
      work(0, 300),
      ...names.map((name) => every(5, 110, 160, `WARN connection to ${name}:7000 timed out`)),
    );
  const logs = {
    'kv1.log': log4j(work(0, 100)),
    'kv2.log': lost('kv1', 'kv3', 'kv4'),
    'kv3.log': lost('kv1', 'kv2'),
    'kv4.log': lost('kv2'),
  };
  expect(proposed(logs, 'isolated')[0]?.culprits[0]?.name).toBe('kv1');
});
