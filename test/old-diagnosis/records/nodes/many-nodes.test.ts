import { describe, expect, it } from 'vitest';
import { loadCatalog } from '../../../../src/catalog/patterns/load-catalog.ts';
import { eventsOfText } from '../../../../src/logs/read-events.ts';
import { LIMITS } from '../../../../src/old-diagnosis/read/limits.ts';
import { buildEvidence } from '../../../../src/old-diagnosis/records/nodes/build-evidence.ts';
import { LogScan } from '../../../../src/old-diagnosis/records/pass/log-scan.ts';
import { ShapeCatalog } from '../../../../src/old-diagnosis/records/pass/shape-catalog.ts';
import { evidenceOf, type Logs, realVocabulary } from '../../../synthetic/diagnose-logs.ts';

const stamp = (second: number): string => new Date(Date.UTC(2026, 2, 1) + second * 1_000).toISOString();
const addressOf = (i: number): string => `10.0.${Math.floor(i / 200) + 1}.${(i % 200) + 1}`;

/** Each node logs its address, and then that it cannot reach the next node. */
function ring(nodes: number, errors: number): Logs {
  const logOf = (i: number): string[] => [
    `${stamp(0)} INFO listening on ${addressOf(i)}:2380`,
    ...Array.from(
      { length: errors },
      (_, k) => `${stamp(k + 1)} ERROR dial tcp ${addressOf((i + 1) % nodes)}:2380: connection refused`,
    ),
  ];
  return Object.fromEntries(Array.from({ length: nodes }, (_, i) => [`db-${i}.log`, logOf(i).join('\n')]));
}

/** Reads each file into a scan of its own and merges them, as an analysis does. */
function scanEach(logs: Logs): LogScan {
  const shapes = new ShapeCatalog(realVocabulary());
  const all = new LogScan(shapes);
  for (const [file, text] of Object.entries(logs)) {
    const scan = new LogScan(shapes);
    for (const event of eventsOfText(text).events) scan.add(file, file, event);
    all.merge(scan);
  }
  return all;
}

describe('the evidence of hundreds of nodes', () => {
  it('has a bounded number of observations, with those of every node resolved', () => {
    const [count, errors] = [400, 60];
    const logs = ring(count, errors);
    logs['db-399.log'] += `\n${stamp(errors + 1)} ERROR write failed: no space left on device`;
    const { nodes, observations } = buildEvidence(scanEach(logs), loadCatalog()).input;
    expect(nodes).toHaveLength(count);
    expect(observations.length).toBeLessThanOrEqual(LIMITS.observations);
    const refusals = observations.filter(({ signal }) => signal === 'connection-refused');
    const pairs = new Set(refusals.map(({ observer, subjects }) => `${observer.name} ${subjects[0]?.name}`));
    expect(pairs).toEqual(new Set(nodes.map((_, i) => `db-${i} db-${(i + 1) % count}`)));
    expect(refusals.reduce((sum, { weight }) => sum + weight, 0)).toBe(count * errors);
    expect(observations.some(({ match, level }) => match === 'keyword' && level === 'error')).toBe(false);
    const full = observations.filter(({ signal }) => signal === 'no-space');
    expect(full.map(({ observer }) => observer.name)).toEqual(['db-399']);
  });
  it('has the only error of each node in a shared file, although others logged the same', () => {
    const lines = Array.from({ length: 300 }, (_, i) => [
      { time: stamp(i), level: 'info', hostname: `db-${i}`, msg: 'flushed the table' },
      { time: stamp(i), level: 'error', hostname: `db-${i}`, msg: 'write failed: no space left on device' },
    ]).flat();
    const { observations } = evidenceOf({ 'all.log': lines.map((line) => JSON.stringify(line)).join('\n') });
    const full = observations.filter(({ signal }) => signal === 'no-space');
    expect(new Set(full.map(({ observer }) => observer)).size).toBe(300);
  });
});
