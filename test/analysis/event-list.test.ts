import { describe, expect, it } from 'vitest';
import { keepTimeline, listEvents } from '../../src/analysis/event-list.ts';
import type { Finding } from '../../src/analysis/types.ts';
import type { Observation } from '../../src/evidence/observation.ts';
import { nodeOf, observed, timelineWith } from '../synthetic/observations.ts';
import { atSecond } from '../synthetic/write-log.ts';
import { sampleFinding } from './sample-analysis.ts';

const node = nodeOf('n1');
const other = nodeOf('n2');
const third = nodeOf('n3');
const list = (observations: Observation[], findings: Finding[]) =>
  listEvents([timelineWith([node, other, third], observations)], { startMs: 0, endMs: undefined }, findings);
const iso = (second: number): string => new Date(atSecond(second)).toISOString();
const found = (from: number, to: number | null): Finding =>
  sampleFinding('F1', 1, { start: iso(from), end: to === null ? null : iso(to) });

describe('the timeline', () => {
  it('tells beginnings and ends of findings between the turns, in order', () => {
    const turns = [
      observed(10, node, 'leader-elected', [node]),
      observed(70, other, 'leader-elected', [other]),
    ];
    expect(list(turns, [found(50, 80)]).map(({ time, finding }) => [time, finding])).toEqual([
      [iso(10), undefined],
      [iso(50), 'F1'],
      [iso(70), undefined],
      [iso(80), 'F1'],
    ]);
  });
  it('tells no end of what lasts', () => {
    expect(list([], [found(50, null)])).toHaveLength(1);
  });
  it('tells a turn once that a node states several times in a row', () => {
    const turns = [10, 10.1, 10.2].map((second) => observed(second, node, 'leader-elected', [node]));
    expect(list(turns, [])).toHaveLength(1);
  });
  it('tells once what several nodes go through within seconds, and apart what is minutes apart', () => {
    const lost = [10, 11, 12].map((second, i) =>
      observed(second, [node, other, third][i] ?? node, 'quorum-lost'),
    );
    const later = observed(100, other, 'quorum-lost');
    const told = list([...lost, later], []);
    expect(told.map((entry) => `${entry.node} ${entry.event}`)).toEqual([
      'n1 has no quorum; also n2, n3',
      'n2 has no quorum',
    ]);
  });
  it('tells two leaders apart, however close', () => {
    const turns = [
      observed(10, node, 'leader-elected', [node]),
      observed(10.5, other, 'leader-elected', [other]),
    ];
    expect(list(turns, [])).toHaveLength(2);
  });
  it('tells once, with the count, what one node goes through again and again', () => {
    const turns = Array.from({ length: 6 }, (_, i) => observed(10 + i * 8, node, 'quorum-lost'));
    const [entry, ...more] = list(turns, []);
    expect(entry?.event).toBe(`has no quorum (6 times until ${iso(50)})`);
    expect(more).toEqual([]);
    expect(list(turns.slice(0, 3), [])).toHaveLength(3);
  });
  it('leaves out turns that bear no time', () => {
    const turns = ['leader-elected', 'quorum-lost', 'process-started'].map((signal) =>
      observed(10, node, signal, [node], { untimed: true }),
    );
    expect(list(turns, [])).toEqual([]);
  });
  it('leaves out what is no turn, and background', () => {
    const noise = [observed(10, node, 'slow-operation'), observed(20, node, 'retry')];
    expect(list(noise, [{ ...found(50, 80), role: 'background' }])).toEqual([]);
  });
  it('tells apart what a node goes through hours apart', () => {
    const turns = [0, 1, 2, 3, 4].map((hour) => observed(10 + hour * 3_600, node, 'quorum-lost'));
    expect(list(turns, [])).toHaveLength(5);
  });
  it('names the line of each turn', () => {
    const lost = observed(10, node, 'quorum-lost', [], { file: 'n1.log', line: 17 });
    expect(list([lost], [])).toMatchObject([{ file: 'n1.log', line: 17 }]);
  });
  it('tells a return after a loss, once, and none without', () => {
    const well = [10, 60, 90].map((second) => observed(second, node, 'replication-resumed'));
    const eventsOf = (turns: Observation[]) => list(turns, []).map(({ event }) => event);
    expect(eventsOf(well)).toEqual([]);
    expect(eventsOf(well.toSpliced(1, 0, observed(30, node, 'replication-broken')))).toEqual([
      'replication stops',
      'replication resumes',
    ]);
  });
  it('leaves out the lack of a quorum while a cluster forms, and tells a later one', () => {
    const turns = [
      observed(0, node, 'process-started'),
      observed(1, node, 'quorum-lost'),
      observed(80, node, 'quorum-lost'),
    ];
    expect(list(turns, []).map(({ time }) => time)).toEqual([iso(0), iso(80)]);
  });
  it('does not say of a leader who is being replaced that it takes the lead', () => {
    const turns = [observed(10, other, 'leader-replaced', [node]), observed(14, other, 'role-primary')];
    expect(list(turns, [])).toMatchObject([{ node: 'n2', event: 'becomes leader' }]);
  });
  it('keeps, where room is short, the turns nearest to each finding', () => {
    const turns = Array.from({ length: 300 }, (_, i) => {
      const leader = i % 2 ? node : other;
      return observed(i * 3, leader, 'leader-elected', [leader]);
    });
    const whole = list(turns, [found(600, null), { ...found(300, null), id: 'F2' }]);
    expect(keepTimeline(whole, 8).map(({ time }) => time)).toEqual(
      [297, 300, 300, 303, 597, 600, 600, 603].map(iso),
    );
  });
});
