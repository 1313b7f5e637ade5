import { describe, expect, it } from 'vitest';
import { limitEvents, listEvents } from '../../../../src/old-diagnosis/answer/explain/event-list.ts';
import type { Finding } from '../../../../src/old-diagnosis/answer/types.ts';
import type { Observation } from '../../../../src/old-diagnosis/records/observations/observation.ts';
import { nodeOf, observed, timelineWith } from '../../../synthetic/observations.ts';
import { atSecond } from '../../../synthetic/write-log.ts';
import { sampleFinding } from '../../sample-analysis.ts';

const node = nodeOf('n1');
const other = nodeOf('n2');
const third = nodeOf('n3');
const list = (observations: Observation[], findings: Finding[]) =>
  listEvents([timelineWith([node, other, third], observations)], { startMs: 0, endMs: undefined }, findings);
const iso = (second: number): string => new Date(atSecond(second)).toISOString();
const found = (from: number, to: number | null): Finding =>
  sampleFinding('F1', 1, { start: iso(from), end: to === null ? null : iso(to) });

describe('the event list', () => {
  it('lists the starts and ends of findings between the transitions, in time order', () => {
    const observations = [
      observed(10, node, 'leader-elected', [node]),
      observed(70, other, 'leader-elected', [other]),
    ];
    expect(list(observations, [found(50, 80)]).map(({ time, finding }) => [time, finding])).toEqual([
      [iso(10), undefined],
      [iso(50), 'F1'],
      [iso(70), undefined],
      [iso(80), 'F1'],
    ]);
  });
  it('lists no end for an ongoing finding', () => {
    expect(list([], [found(50, null)])).toHaveLength(1);
  });
  it('lists a transition once if a node logs it several times in a row', () => {
    const observations = [10, 10.1, 10.2].map((second) => observed(second, node, 'leader-elected', [node]));
    expect(list(observations, [])).toHaveLength(1);
  });
  it('folds the same transition on several nodes within seconds, but not minutes apart', () => {
    const lost = [10, 11, 12].map((second, i) =>
      observed(second, [node, other, third][i] ?? node, 'quorum-lost'),
    );
    const later = observed(100, other, 'quorum-lost');
    const entries = list([...lost, later], []);
    expect(entries.map((entry) => `${entry.node} ${entry.event}`)).toEqual([
      'n1 has no quorum; also n2, n3',
      'n2 has no quorum',
    ]);
  });
  it('keeps two leader changes separate, however close', () => {
    const observations = [
      observed(10, node, 'leader-elected', [node]),
      observed(10.5, other, 'leader-elected', [other]),
    ];
    expect(list(observations, [])).toHaveLength(2);
  });
  it('folds the repeats of a node and counts them', () => {
    const observations = Array.from({ length: 6 }, (_, i) => observed(10 + i * 8, node, 'quorum-lost'));
    const [entry, ...more] = list(observations, []);
    expect(entry?.event).toBe(`has no quorum (6 times until ${iso(50)})`);
    expect(more).toEqual([]);
    expect(list(observations.slice(0, 3), [])).toHaveLength(3);
  });
  it('omits transitions without a timestamp', () => {
    const observations = ['leader-elected', 'quorum-lost', 'process-started'].map((signal) =>
      observed(10, node, signal, [node], { untimed: true }),
    );
    expect(list(observations, [])).toEqual([]);
  });
  it('omits other signals and background findings', () => {
    const noise = [observed(10, node, 'slow-operation'), observed(20, node, 'retry')];
    expect(list(noise, [{ ...found(50, 80), role: 'background' }])).toEqual([]);
  });
  it('keeps repeats that are hours apart', () => {
    const observations = [0, 1, 2, 3, 4].map((hour) => observed(10 + hour * 3_600, node, 'quorum-lost'));
    expect(list(observations, [])).toHaveLength(5);
  });
  it('gives the line of each transition', () => {
    const lost = observed(10, node, 'quorum-lost', [], { file: 'n1.log', line: 17 });
    expect(list([lost], [])).toMatchObject([{ file: 'n1.log', line: 17 }]);
  });
  it('lists a recovery once, and only after a failure', () => {
    const recoveries = [10, 60, 90].map((second) => observed(second, node, 'replication-resumed'));
    const eventTexts = (observations: Observation[]) => list(observations, []).map(({ event }) => event);
    expect(eventTexts(recoveries)).toEqual([]);
    expect(eventTexts(recoveries.toSpliced(1, 0, observed(30, node, 'replication-broken')))).toEqual([
      'replication stops',
      'replication resumes',
    ]);
  });
  it('omits a missing quorum at startup, but not later', () => {
    const observations = [
      observed(0, node, 'process-started'),
      observed(1, node, 'quorum-lost'),
      observed(80, node, 'quorum-lost'),
    ];
    expect(list(observations, []).map(({ time }) => time)).toEqual([iso(0), iso(80)]);
  });
  it('does not list a replaced leader as the new one', () => {
    const observations = [
      observed(10, other, 'leader-replaced', [node]),
      observed(14, other, 'role-primary'),
    ];
    expect(list(observations, [])).toMatchObject([{ node: 'n2', event: 'becomes leader' }]);
  });
  it('keeps the transitions nearest to each finding when it is limited', () => {
    const observations = Array.from({ length: 300 }, (_, i) => {
      const leader = i % 2 ? node : other;
      return observed(i * 3, leader, 'leader-elected', [leader]);
    });
    const entries = list(observations, [found(600, null), { ...found(300, null), id: 'F2' }]);
    expect(limitEvents(entries, 8).map(({ time }) => time)).toEqual(
      [297, 300, 300, 303, 597, 600, 600, 603].map(iso),
    );
  });
});
