import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../src/analysis/finding.ts';
import { buildTimeline } from '../../../src/analysis/timeline/build-timeline.ts';
import { keepTimeline } from '../../../src/analysis/timeline/keep-timeline.ts';
import { type Diagnosis, diagnose } from '../../../src/diagnosis/diagnose.ts';
import type { Observation } from '../../../src/evidence/observation.ts';
import { caseWith, says, stream } from '../../diagnosis/observe.ts';
import { atSecond } from '../../synthetic/write-log.ts';
import { sampleFinding } from '../sample-analysis.ts';

const node = stream('n1');
const other = stream('n2');
function diagnosis(observations: Observation[]): Diagnosis {
  return diagnose([caseWith([node, other], observations)]);
}
const iso = (second: number): string => new Date(atSecond(second)).toISOString();
const found = (from: number, to: number | null): Finding =>
  sampleFinding('F1', 1, { start: iso(from), end: to === null ? null : iso(to) });

describe('the timeline', () => {
  it('tells beginnings and ends of findings between the turns, in order', () => {
    const turns = [says(10, node, 'leader-elected', [node]), says(70, other, 'leader-elected', [other])];
    expect(
      buildTimeline(diagnosis(turns), [found(50, 80)]).map(({ time, finding }) => [time, finding]),
    ).toEqual([
      [iso(10), undefined],
      [iso(50), 'F1'],
      [iso(70), undefined],
      [iso(80), 'F1'],
    ]);
  });
  it('tells no end of what lasts', () => {
    expect(buildTimeline(diagnosis([]), [found(50, null)])).toHaveLength(1);
  });
  it('tells a turn once that a node states several times in a row', () => {
    const turns = [10, 10.1, 10.2].map((second) => says(second, node, 'leader-elected', [node]));
    expect(buildTimeline(diagnosis(turns), [])).toHaveLength(1);
  });
  it('tells once what several nodes go through within seconds, and apart what is minutes apart', () => {
    const third = stream('n3');
    const lost = [10, 11, 12].map((second, i) =>
      says(second, [node, other, third][i] ?? node, 'quorum-lost'),
    );
    const later = says(100, other, 'quorum-lost');
    const told = buildTimeline(diagnose([caseWith([node, other, third], [...lost, later])]), []);
    expect(told.map((entry) => `${entry.node} ${entry.event}`)).toEqual([
      'n1 has no quorum; also n2, n3',
      'n2 has no quorum',
    ]);
  });
  it('tells two leaders apart, however close', () => {
    const turns = [says(10, node, 'leader-elected', [node]), says(10.5, other, 'leader-elected', [other])];
    expect(buildTimeline(diagnosis(turns), [])).toHaveLength(2);
  });
  it('tells once, with the count, what one node goes through again and again', () => {
    const turns = Array.from({ length: 6 }, (_, i) => says(10 + i * 8, node, 'quorum-lost'));
    const [entry, ...more] = buildTimeline(diagnosis(turns), []);
    expect(entry?.event).toBe(`has no quorum (6 times until ${iso(50)})`);
    expect(more).toEqual([]);
    expect(buildTimeline(diagnosis(turns.slice(0, 3)), [])).toHaveLength(3);
  });
  it('leaves out turns that bear no time', () => {
    const turns = ['leader-elected', 'quorum-lost', 'process-started'].map((signal) =>
      says(10, node, signal, [node], { untimed: true }),
    );
    expect(buildTimeline(diagnosis(turns), [])).toEqual([]);
  });
  it('leaves out what is no turn, and background', () => {
    const noise = [says(10, node, 'slow-operation'), says(20, node, 'retry')];
    expect(buildTimeline(diagnosis(noise), [{ ...found(50, 80), role: 'background' }])).toEqual([]);
  });
  it('tells apart what a node goes through hours apart', () => {
    const turns = [0, 1, 2, 3, 4].map((hour) => says(10 + hour * 3_600, node, 'quorum-lost'));
    expect(buildTimeline(diagnosis(turns), [])).toHaveLength(5);
  });
  it('names the line of each turn', () => {
    const lost = says(10, node, 'quorum-lost', [], { file: 'n1.log', line: 17 });
    expect(buildTimeline(diagnosis([lost]), [])).toMatchObject([{ file: 'n1.log', line: 17 }]);
  });
  it('tells a return after a loss, once, and none without', () => {
    const well = [10, 60, 90].map((second) => says(second, node, 'replication-resumed'));
    const eventsOf = (turns: Observation[]) => buildTimeline(diagnosis(turns), []).map(({ event }) => event);
    expect(eventsOf(well)).toEqual([]);
    expect(eventsOf(well.toSpliced(1, 0, says(30, node, 'replication-broken')))).toEqual([
      'replication stops',
      'replication resumes',
    ]);
  });
  it('leaves out the lack of a quorum while a cluster forms, and tells a later one', () => {
    const turns = [
      says(0, node, 'process-started'),
      says(1, node, 'quorum-lost'),
      says(80, node, 'quorum-lost'),
    ];
    expect(buildTimeline(diagnosis(turns), []).map(({ time }) => time)).toEqual([iso(0), iso(80)]);
  });
  it('does not say of a leader who is being replaced that it takes the lead', () => {
    const turns = [says(10, other, 'leader-replaced', [node]), says(14, other, 'role-primary')];
    expect(buildTimeline(diagnosis(turns), [])).toMatchObject([{ node: 'n2', event: 'becomes leader' }]);
  });
  it('keeps, where room is short, the turns nearest to each finding', () => {
    const turns = Array.from({ length: 300 }, (_, i) => {
      const leader = i % 2 ? node : other;
      return says(i * 3, leader, 'leader-elected', [leader]);
    });
    const whole = buildTimeline(diagnosis(turns), [found(600, null), { ...found(300, null), id: 'F2' }]);
    expect(keepTimeline(whole, 8).map(({ time }) => time)).toEqual(
      [297, 300, 300, 303, 597, 600, 600, 603].map(iso),
    );
  });
});
