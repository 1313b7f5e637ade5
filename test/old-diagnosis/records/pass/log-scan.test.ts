import { describe, expect, it } from 'vitest';
import type { LogEvent } from '../../../../src/logs/event.ts';
import type { Finding } from '../../../../src/old-diagnosis/answer/types.ts';
import { LogScan } from '../../../../src/old-diagnosis/records/pass/log-scan.ts';
import { ShapeCatalog } from '../../../../src/old-diagnosis/records/pass/shape-catalog.ts';
import { findingsOf, type Logs, realVocabulary, scanLogs } from '../../../synthetic/diagnose-logs.ts';
import { CRASH, FULL_DISK, PAUSE } from '../../../synthetic/incidents.ts';
import { atSecond, every, redis, service } from '../../../synthetic/write-log.ts';

/** What a finding claims, without its wording. */
const claims = (findings: readonly Finding[]): unknown[] =>
  findings.map(({ pattern, culprits, role, start, confidence }) => ({
    pattern,
    culprits,
    role,
    start,
    confidence,
  }));

/** Scans parts of some logs with the same shapes, and merges the scans in order. */
function merged(...parts: [logs: Logs, keep?: (event: LogEvent) => boolean][]): LogScan {
  const shapes = new ShapeCatalog(realVocabulary());
  const whole = new LogScan(shapes);
  for (const scan of parts.map(([logs, keep]) => scanLogs(logs, keep, shapes))) whole.merge(scan);
  return whole;
}
const one = (logs: Logs, file: string): Logs => ({ [file]: logs[file] ?? '' });

const CASES = Object.entries({ crash: CRASH, pause: PAUSE, 'full disk': FULL_DISK }).map(([name, logs]) => ({
  name,
  logs,
}));

describe('a scan merged from parts', () => {
  it.each(CASES)('gives the findings of one scan, whatever the order of its files: $name', ({ logs }) => {
    const files = Object.keys(logs);
    const whole = claims(findingsOf(scanLogs(logs)));
    const forth = merged(...files.map((file): [Logs] => [one(logs, file)]));
    expect(claims(findingsOf(forth))).toEqual(whole);
    const back = merged(...files.toReversed().map((file): [Logs] => [one(logs, file)]));
    expect(claims(findingsOf(back))).toEqual(whole);
  });

  it.each(CASES)('gives the findings of one scan where each log is read in two parts: $name', ({ logs }) => {
    const isEarly = (event: { timeMs: number | undefined }): boolean => (event.timeMs ?? 0) < atSecond(40);
    const isLate = (event: LogEvent): boolean => !isEarly(event);
    const whole = claims(findingsOf(scanLogs(logs)));
    expect(claims(findingsOf(merged([logs, isEarly], [logs, isLate])))).toEqual(whole);
    expect(claims(findingsOf(merged([logs, isLate], [logs, isEarly])))).toEqual(whole);
  });
});

describe('a scan', () => {
  const logs = {
    'api.log': service('api')(
      every(0.1, 0, 600, 'error "request failed" "err":"connect ECONNREFUSED redis1:6379"'),
      '300.45 info "cache emptied" "by":"ann"',
    ),
    'redis1.log': redis(7)(every(1, 0, 600, 'M * DB saved on disk, key #')),
  };
  it('keeps a bounded sample of excerpts whose weights add up to their number', () => {
    const stream = [...scanLogs(logs).streams.values()].find((each) => each.source === 'api.log');

    const kept = stream?.excerpts.all().filter((found) => found.signal === 'connection-refused');
    expect(kept?.length).toBeLessThan(1_500);
    const totalWeight = kept?.reduce((sum, found) => sum + found.weight, 0) ?? 0;
    expect(totalWeight / 6_000).toBeCloseTo(1, 0);
  });
  it('records the first occurrence of each template', () => {
    const scan = scanLogs(logs);
    const template = scan.miner.templates().find(({ text }) => text.includes('cache emptied'));
    expect(template?.count).toBe(1);
    const series = [...scan.summary.series.values()].find(({ kind }) => kind.templateId === template?.id);
    expect(series && scan.sampleFrom(series)).toMatchObject({ file: 'api.log', line: 3_006 });
  });
  it('has no excerpts if no record matches a signal', () => {
    const scan = scanLogs(one(logs, 'redis1.log'));
    const found = [...scan.streams.values()].flatMap((each) => each.excerpts.all());
    expect(found.filter(({ signal }) => signal !== 'first-lines' && signal !== 'first-lines-again')).toEqual(
      [],
    );
  });
});
