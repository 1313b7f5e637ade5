import { describe, expect, it } from 'vitest';
import { answerFor } from '../old-diagnosis/changes/answer-for.ts';
import { generate, SCENARIO_NAMES, type ScenarioName } from './telemetry/generate.ts';

/** `SEEDS=2,3,4` measures other seeds. */
const SEEDS = (process.env.SEEDS ?? '1').split(',').map(Number);
const MINUTE = 60_000;

async function run(name: ScenarioName, seed: number) {
  const { files, truth } = generate(name, { seed });
  const answer = await answerFor(files, { symptom: truth.symptom, maxBytes: 8_000 } as object);
  const [episode] = answer.episodes ?? [];
  const rows = answer.changes?.filter((row) => row.episode === 'E1') ?? [];
  return { truth, answer, episode, rows };
}

/** What a scenario must show besides its origin, its onset and its segment. */
const MORE: Partial<Record<ScenarioName, (result: Awaited<ReturnType<typeof run>>) => void>> = {
  'deep-dependency'({ answer, episode, rows, truth }) {
    expect(episode?.reaches?.[0]).toContain(truth.entry);
    expect(answer.episodes?.filter(({ end }) => end === null)).toHaveLength(3);
    for (const text of truth.unrelated ?? []) expect(JSON.stringify([episode, rows])).not.toContain(text);
    expect(rows.some(({ file }) => file === 'logs.jsonl')).toBe(true);
  },
  'partial-rollout'({ answer, episode, rows }) {
    expect(answer.findings[0]?.pattern).toBe('faulty-release');
    expect(answer.verdict).toContain('2 of 9 instances');
    expect(JSON.stringify(rows)).toContain('before the onset');
    expect(rows.map(({ text }) => text).join()).toMatch(/rolling out shipments/);
    expect(JSON.stringify(rows)).not.toMatch(/rolling out tracking|sdk/);
    expect(episode?.unchanged?.join()).toContain('accounts: errors');
  },
  'partial-rollout-rollback'({ episode }) {
    expect(episode?.end).toEqual(expect.any(String));
  },
  'fault-before-deploy'({ answer }) {
    expect(answer.verdict).not.toContain('rolled out');
    expect(JSON.stringify(answer.changes)).toContain('after the onset, which it cannot have caused');
    expect(answer.findings[0]?.pattern).not.toBe('faulty-release');
  },
  'slow-pod'({ rows }) {
    expect(rows.filter(({ field }) => field === 'slow requests')).toHaveLength(1);
    expect(rows.flatMap((row) => row.only_where ?? []).join()).toContain('1 of 3 pods');
  },
  'caller-timeout'({ answer }) {
    expect(answer.episodes).toHaveLength(1);
  },
  'pool-saturation'({ episode }) {
    expect(episode?.metrics?.join()).toContain('db.client.connection');
  },
  'healthy-novelties'({ answer }) {
    expect(JSON.stringify(answer.changes)).toMatch(/rolled out.*emissions is new/);
  },
};

describe.each(SEEDS)('generated telemetry, seed %i', (seed) => {
  it.each(SCENARIO_NAMES)('%s', { timeout: 120_000 }, async (name) => {
    const result = await run(name, seed);
    const { truth, answer, episode, rows } = result;
    expect(JSON.stringify(answer).length).toBeLessThanOrEqual(8_000);
    if (truth.healthy) {
      expect(answer.episodes).toBeUndefined();
      expect(answer.findings).toEqual([]);
      expect(answer.verdict).toMatch(
        /^No incident stands out.*No share of failed or slow requests rose.* failed, p95 /,
      );
    } else {
      const origin = name === 'dead-service' ? episode?.summary : episode?.nodes[0];
      expect(origin).toContain(name === 'dead-service' ? 'ECONNREFUSED' : truth.service);
      if (truth.onsetMs !== undefined) {
        const lateMs = Date.parse(episode?.start ?? '') - truth.onsetMs;
        expect(lateMs).toBeGreaterThan(-MINUTE);
        expect(lateMs).toBeLessThan(5 * MINUTE);
      }
      const told = JSON.stringify([answer.verdict, episode, rows]);
      for (const value of Object.values(truth.where ?? {}).flat()) expect(told).toContain(value);
    }
    MORE[name]?.(result);
  });
});
