import { describe, expect, it } from 'vitest';
import { MAX_OBSERVATIONS } from '../../src/evidence/observation-budget.ts';
import { evidenceOf, type Logs } from '../synthetic/diagnose-logs.ts';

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

describe('the evidence of hundreds of nodes', () => {
  it('has a bounded number of observations, with those of every node resolved', () => {
    const [count, errors] = [400, 60];
    const logs = ring(count, errors);
    logs['db-399.log'] += `\n${stamp(errors + 1)} ERROR write failed: no space left on device`;
    const { nodes, observations } = evidenceOf(logs);
    expect(nodes).toHaveLength(count);
    expect(observations.length).toBeLessThanOrEqual(MAX_OBSERVATIONS);
    const refusals = observations.filter(({ signal }) => signal === 'connection-refused');
    const pairs = new Set(refusals.map(({ observer, subjects }) => `${observer.name} ${subjects[0]?.name}`));
    expect(pairs).toEqual(new Set(nodes.map((_, i) => `db-${i} db-${(i + 1) % count}`)));
    const full = observations.filter(({ signal }) => signal === 'no-space');
    expect(full.map(({ observer }) => observer.name)).toEqual(['db-399']);
  }, 60_000);
});
