import { describe, expect, it } from 'vitest';
import { alternativesOf } from '../../../../src/old-diagnosis/answer/explain/alternatives.ts';
import { type Candidate, cite } from '../../../../src/old-diagnosis/causes/detectors/detector.ts';
import { candidate, findingsFor, ranking } from '../../../synthetic/candidates.ts';
import { nodeOf, observed } from '../../../synthetic/observations.ts';
import { atSecond } from '../../../synthetic/write-log.ts';

const [db1, db2, api] = ['db1', 'db2', 'api'].map(nodeOf);

/** `disk-full`, or `node-crash < disk-full` for a consequence. */
function outline(candidates: Candidate[], options = {}): string[] {
  return ranking(candidates, options).findings.map(({ lead, cause }) =>
    cause ? `${lead.pattern.id} < ${cause.lead.pattern.id}` : lead.pattern.id,
  );
}

const evidenceWith = (more: object) =>
  ['no-space', 'write-failed'].map((signal) => cite(observed(10, db1, signal, [], more), 5));

describe('selection', () => {
  it('keeps one candidate per pattern, node and time', () => {
    const weaker = candidate('disk-full', db1, [12, 30], 0.6);
    expect(
      ranking([weaker, candidate('disk-full', db1, [10, 30])]).findings.map(({ lead }) => lead.score),
    ).toEqual([0.9]);
  });

  it('keeps the same pattern on unrelated nodes or at other times', () => {
    const candidates = [candidate('disk-full', db1, [10, 20]), candidate('disk-full', api, [10, 50])];
    expect(outline([...candidates, candidate('disk-full', db1, [90, 100])])).toHaveLength(3);
  });

  it('drops a candidate whose evidence is already explained', () => {
    const disk = candidate('disk-full', db1, [10, 30]);
    expect(outline([disk, candidate('clock-skew', api, [10, 30], 0.6, { evidence: disk.evidence })])).toEqual(
      ['disk-full'],
    );
  });

  it('reports a weak candidate only if there is nothing else', () => {
    const weak = candidate('clock-skew', api, [80, 90], 0.25);
    expect(outline([weak])).toEqual(['clock-skew']);
    expect(outline([weak, candidate('disk-full', db1, [10, 30])])).toEqual(['disk-full']);
  });

  it('takes a restart that ends a fault for its repair, unless it is clearly a crash', () => {
    const fault = candidate('dns-failure', db1, [10, 60], 0.6);
    const restart = candidate('node-crash', db1, [58, 62], 0.7, { caveats: { mayBePlanned: true } });
    expect(outline([fault, restart])).toEqual(['dns-failure']);
    expect(outline([fault, { ...restart, caveats: {} }])).toHaveLength(2);
  });
});

describe('alternatives', () => {
  const pause = candidate('process-pause', db1, [10, 40], 0.8);
  const alternativesTo = (...others: Candidate[]) =>
    alternativesOf(ranking([pause, ...others], { exclusive: true }).findings);

  it('begin with the runner-up and say what would decide', () => {
    const [first] = alternativesTo(candidate('network-partition', db1, [12, 40], 0.6));
    expect(first).toMatchObject({ pattern: 'network-partition', culprits: ['db1'], status: 'open' });
    expect(first?.would_tell).not.toBe('');
  });

  it('are ruled out by a low score and an objection', () => {
    const [crash] = alternativesTo(candidate('node-crash', db1, [10, 40], 0.1));
    expect(crash).toMatchObject({
      pattern: 'node-crash',
      status: 'ruled out',
      why: 'no connection to db1 was refused',
    });
  });

  it('lower the confidence the closer they are', () => {
    const confidenceAgainst = (score: number) =>
      ranking([pause, candidate('network-partition', db1, [10, 40], score)], { exclusive: true }).findings[0]
        ?.confidence ?? 0;
    expect(confidenceAgainst(0.75)).toBeLessThan(confidenceAgainst(0.1));
  });

  it("come from the catalog's look-alikes if no other candidate was proposed", () => {
    expect(alternativesTo().map(({ pattern }) => pattern)).toContain('network-partition');
  });
});

describe('causes', () => {
  const disk = candidate('disk-full', db1, [10, 40], 0.8);

  it('come first, even if their effect scores higher', () => {
    expect(outline([candidate('node-crash', db1, [38, 60], 0.95), disk])).toEqual([
      'disk-full',
      'node-crash < disk-full',
    ]);
  });

  it.each([
    ['long after', candidate('node-crash', db1, [300, 320])],
    ['long before', candidate('node-crash', db1, [-60, -40])],
    ['on an unrelated node', candidate('node-crash', api, [38, 60])],
    ['of a pattern that they cannot cause', candidate('clock-skew', db1, [20, 40])],
  ])('do not explain a fault %s', (_, other) => {
    expect(outline([disk, other]).join()).not.toContain('<');
  });

  it('must not be much weaker than their effect', () => {
    const weak = candidate('disk-full', db1, [10, 40], 0.35);
    expect(outline([weak, candidate('node-crash', db1, [38, 60])])).toEqual(['node-crash', 'disk-full']);
  });

  it('explain a symptom that starts with them on any node', () => {
    expect(outline([disk, candidate('throughput-collapse', api, [12, 40], 0.6)])).toEqual([
      'disk-full',
      'throughput-collapse < disk-full',
    ]);
  });

  it('are the earlier of two that could cause each other', () => {
    const both = (stormS: number, poolS: number) =>
      outline([
        candidate('retry-storm', api, [stormS, 60]),
        candidate('connection-exhaustion', api, [poolS, 60]),
      ])[0];
    expect([both(10, 20), both(20, 10)]).toEqual(['retry-storm', 'connection-exhaustion']);
  });
});

describe('grouping', () => {
  it('reports a fault that occurs three times as one finding', () => {
    const findings = findingsFor(
      [10, 110, 210].map((second) => candidate('process-pause', db1, [second, second + 10])),
    );
    expect(findings.map(({ occurrences }) => occurrences?.length)).toEqual([3]);
  });

  it.each([
    ['begins together on peers', db2, 70],
    ['begins and ends together on any nodes', api, 40],
  ])('reports a fault that %s as one finding', (_, other, endS) => {
    const findings = findingsFor([
      candidate('disk-full', db1, [10, 40]),
      candidate('disk-full', other, [10, endS]),
    ]);
    expect(findings.map(({ culprits }) => culprits)).toEqual([['db1', other.name]]);
  });
});

describe('confidence and severity', () => {
  const first = (more: Partial<Candidate>, options = {}) =>
    findingsFor([candidate('disk-full', db1, [10, 40], 0.95, more)], options)[0];

  it('are high for clear evidence', () => {
    expect(first({})?.severity).toBe('critical');
    expect(first({})?.confidence).toBeGreaterThan(0.8);
  });

  it.each([
    ['something that may be planned', { caveats: { mayBePlanned: true } }, {}],
    ['a fault without an observed effect', {}, { changes: [] }],
  ])('raise no alarm for %s', (_, more, options) => {
    expect(first(more, options)?.severity).toBe('medium');
    expect(first(more, options)?.confidence).toBeLessThanOrEqual(0.75);
  });

  it('call what has not failed yet a risk', () =>
    expect(
      findingsFor([candidate('disk-full', db1, [10], 0.9, { caveats: { isRisk: true } })]),
    ).toMatchObject([{ role: 'risk', severity: 'medium' }]));

  it('make chronic errors background once something new begins', () => {
    const chronic = candidate('disk-full', db1, [0], 0.9, { evidence: evidenceWith({ isSteady: true }) });
    expect(findingsFor([chronic]).map(({ role }) => role)).toEqual(['root-cause']);
    expect(findingsFor([chronic, candidate('clock-skew', api, [60, 90], 0.7)])).toMatchObject([
      { pattern: 'clock-skew', role: 'root-cause' },
      { pattern: 'disk-full', role: 'background', severity: 'info' },
    ]);
  });
});

describe('a requested time', () => {
  it('keeps the findings that touch it, with their causes, and names the others', () => {
    const { findings, outside } = ranking(
      [
        candidate('disk-full', db1, [10, 40]),
        candidate('node-crash', db1, [38, 80]),
        candidate('clock-skew', api, [0, 20]),
      ],
      { requested: { startMs: atSecond(60), endMs: undefined } },
    );
    expect(findings.map(({ lead }) => lead.pattern.id)).toEqual(['disk-full', 'node-crash']);
    expect(outside.map(({ lead }) => lead.pattern.id)).toEqual(['clock-skew']);
  });
});
