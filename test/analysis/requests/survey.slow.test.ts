import { describe, expect, it } from 'vitest';
import { OperationTable } from '#analysis/requests/operations';
import { spanPeerRows } from '#analysis/requests/peers/span-peers';
import { surveyRequests } from '#analysis/requests/survey';
import { AttributeTable } from '#telemetry/requests/attributes';
import type { Request, Trace } from '#telemetry/requests/request';
import { Random } from './telemetry/simulator.ts';

const HOUR = 3_600_000;
const ONSET = 0.75 * HOUR;

interface Draft {
  timeMs: number;
  operation: string;
  durationMs: number;
  error?: string | undefined;
  isSkipped?: boolean;
  attributes: Record<string, string | number>;
  resource: Record<string, string>;
}

/** An hour of requests to nine pods, with steady errors and a slow tail. `plant` edits each. */
function survey(plant: (draft: Draft, chance: (share: number) => boolean) => void, seed = 1, count = 8_000) {
  const random = new Random(seed);
  const chance = (share: number) => random.below(1e6) < share * 1e6;
  const [attributes, operations] = [new AttributeTable(), new OperationTable()];
  const intern = (pairs: object, isResource: boolean) =>
    Object.entries(pairs).flatMap(([name, value]) => attributes.intern(name, value, isResource) ?? []);
  const traces = Array.from({ length: count }, (_, i): Trace[] => {
    const pod = random.below(9);
    const draft: Draft = {
      timeMs: random.below(HOUR),
      operation: chance(0.6) ? 'read' : chance(0.5) ? 'write' : 'list',
      durationMs: (20 + random.below(30)) * (chance(0.02) ? 20 : 1),
      error: chance(0.01) ? `lock wait ${random.below(900)}` : undefined,
      attributes: {
        region: `r${random.below(4)}`,
        client: `c${random.below(5)}`,
        tenant: `t${random.below(25)}`,
        user: `u${random.below(1e6)}`,
        items: random.below(200),
      },
      resource: { 'telemetry.sdk.version': pod < 2 ? '1.9' : '1.8', 'k8s.pod.name': `api-${pod}` },
    };
    plant(draft, chance);
    const requests: Request[] = [];
    const trace = { id: String(i), requests, isBaseline: false };
    requests.push({
      ...draft,
      operation: operations.intern('api', draft.operation),
      ownMs: draft.durationMs,
      outcome: draft.error ? 'failed' : 'ok',
      error: draft.error,
      attributes: intern(draft.attributes, false),
      resource: intern(draft.resource, true),
      callee: undefined,
      isUnanswered: false,
      status: 0,
      children: [],
      parent: undefined,
      trace,
      file: 'spans',
      line: i + 1,
    });
    return draft.isSkipped ? [] : [trace];
  });
  return surveyRequests(traces.flat());
}

const selected = ({ problems }: ReturnType<typeof survey>) =>
  problems.map(({ selectors }) =>
    Object.fromEntries(selectors.map(({ name, values }) => [name, values.toSorted()])),
  );

describe('stationary requests', () => {
  it('give no change in 19 of 20 runs', { timeout: 60_000 }, () => {
    const noisy = Array.from({ length: 20 }, (_, seed) => survey(() => {}, seed + 1, 4_000)).filter(
      (found) => [found.problems, found.rollouts, spanPeerRows(found)].flat().length > 0,
    );
    expect(noisy.length).toBeLessThanOrEqual(1);
  });
});

describe('a fault', () => {
  it('of two attributes is found with both, and dated by its first request', () => {
    const found = survey((one) => {
      if (one.timeMs > ONSET && one.attributes.region === 'r1' && one.attributes.client === 'c2')
        one.error = 'no key';
    });
    expect(selected(found)).toEqual([{ region: ['r1'], client: ['c2'] }]);
    expect(found.problems[0]).toMatchObject({ failureMode: 'failed', isOngoing: true, hasHistory: true });
    expect(found.problems[0]?.startMs).toBeGreaterThan(ONSET);
  });

  it('is found inside a small segment, where the whole hides it', () => {
    const found = survey((one, chance) => {
      if (chance(0.08)) one.durationMs = 900;
      if (one.timeMs > ONSET && one.attributes.tenant === 't7') one.durationMs = 900;
    });
    expect(selected(found)).toEqual([{ tenant: ['t7'] }]);
  });

  it('names pods, not the library version that coincides with them', () => {
    const found = survey((one, chance) => {
      if (one.timeMs > ONSET && one.resource['telemetry.sdk.version'] === '1.9' && chance(0.06))
        one.error = 'no key';
    });
    expect(selected(found)).toEqual([{ 'k8s.pod.name': ['api-0', 'api-1'] }]);
  });

  it('is not selected by attributes that only describe it', () => {
    const found = survey((one, chance) => {
      const fails = one.timeMs > ONSET && chance(0.1);
      if (fails) one.error = 'no key';
      Object.assign(one.attributes, {
        returned: fails ? 'none' : 'some',
        'http.status_code': fails ? 500 : 200,
      });
    });
    expect(selected(found)).toEqual([{}]);
  });

  it('of large amounts is selected by a limit', () => {
    const { problems } = survey((one) => {
      if (one.timeMs > ONSET && Number(one.attributes.items) >= 150) one.error = 'too large';
    });
    expect(problems[0]?.selectors).toMatchObject([{ name: 'items', range: { from: 150, to: Infinity } }]);
  });

  it('in several wordings and operations is one, and another text is another', () => {
    const { problems } = survey((one, chance) => {
      if (one.timeMs < ONSET) return;
      if (chance(0.1))
        one.error = chance(0.5) ? 'connection to ledger timed out' : 'timed out waiting for ledger';
      else if (chance(0.11)) one.error = 'template is missing';
    });
    expect(problems.map(({ origins }) => new Set(origins.map(({ error }) => error)).size).sort()).toEqual([
      1, 2,
    ]);
  });

  it('that ended is not ongoing, and a cold start has no history', () => {
    const { problems } = survey((one) => {
      if (one.timeMs < 120_000) one.durationMs *= 10;
      if (one.timeMs > 0.4 * HOUR && one.timeMs < 0.5 * HOUR) one.error = 'no key';
    });
    expect(problems).toMatchObject([
      { failureMode: 'failed', isOngoing: false, hasHistory: true },
      { failureMode: 'slow', isOngoing: false, hasHistory: false },
    ]);
  });

  it('of one pod that fills the whole time is found against its peers', () => {
    const found = survey((one) => {
      if (one.resource['k8s.pod.name'] === 'api-4') one.durationMs *= 10;
    });
    expect(found.problems).toEqual([]);
    expect(spanPeerRows(found)).toMatchObject([{ component: 'api-4', measure: 'time' }]);
  });
});

describe('a shift of traffic', () => {
  it('in one operation is no change in the error rate of their service', () => {
    const { problems } = survey((one, chance) => {
      if (one.operation === 'list' && chance(0.3)) one.error = 'not allowed';
      one.isSkipped = one.timeMs > ONSET && one.operation !== 'list';
    });
    expect(problems).toEqual([]);
  });
});

describe('a version', () => {
  it('is a rollout if it appears late, and not if it was always there', () => {
    const withVersions = (fromMs: number) =>
      survey((one) => {
        one.resource['service.version'] =
          one.timeMs > fromMs && one.resource['telemetry.sdk.version'] === '1.9' ? '2' : '1';
      }).rollouts;
    expect(withVersions(ONSET)).toMatchObject([{ previous: '1' }]);
    expect(withVersions(0)).toEqual([]);
  });
});
