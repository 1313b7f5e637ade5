import { describe, expect, it } from 'vitest';
import { handoversOf } from '../../../src/diagnosis/leaders/handovers.ts';
import { leadershipOf } from '../../../src/diagnosis/leaders/leadership.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { caseOf } from '../diagnose-logs.ts';
import { caseWith, says, stream } from '../observe.ts';
import { log4j } from '../write-log.ts';

const [a, b, c] = ['n1', 'n2', 'n3'].map(stream) as [Node, Node, Node];
const elected = (s: number, observer: Node, leader: Node, term?: number) =>
  says(s, observer, 'leader-elected', [leader], { ...(term !== undefined && { attrs: { term } }) });
const names = (observations: ReturnType<typeof says>[]): string[] =>
  leadershipOf(caseWith([a, b, c], observations)).reigns.map((reign) => reign.leader.name);

describe('who leads', () => {
  it('is one reign, however many nodes tell of it', () => {
    expect(names([elected(10, a, a, 2), elected(10.1, b, a, 2), elected(10.3, c, a, 2)])).toEqual(['n1']);
  });
  it("is nobody here where a record names a leader by a name that is nobody's", () => {
    const stranger = says(10, a, 'leader-elected', [a], { attrs: { peer: 'f8cb90cb11127542' } });
    expect(names([stranger])).toEqual([]);
    expect(names([says(10, a, 'leader-elected', [a], { attrs: {} })])).toEqual(['n1']);
  });
  it('is a new reign where the same leader is elected in a later term', () => {
    expect(names([elected(10, a, a, 2), elected(60, a, a, 4)])).toEqual(['n1', 'n1']);
  });
  it('is a new reign where another ruled between', () => {
    expect(names([elected(10, a, a), elected(40, b, b), elected(70, a, a)])).toEqual(['n1', 'n2', 'n1']);
  });
  it('is the same reign where a follower tells of it late', () => {
    expect(names([elected(10, a, a, 2), elected(25, c, a, 2)])).toEqual(['n1']);
  });
  it('is the stream of a role of its own', () => {
    expect(names([says(10, b, 'role-primary', [a])])).toEqual(['n2']);
  });
  it('is the one whom the wording names as leader, not the last of those who follow it', () => {
    const input = caseOf({
      'mon-a.log': log4j('5 INFO mon.mon-a is new leader, mons mon-a,mon-b in quorum (ranks 0,1)'),
      'mon-b.log': log4j('6 INFO osdmap e1: 0 total'),
    });
    expect(leadershipOf(input).reigns.map(({ leader }) => leader.name)).toEqual(['mon-a']);
  });
  it('is nobody where an election names nobody', () => {
    expect(names([says(10, b, 'leader-elected')])).toEqual([]);
  });
});

describe('handovers', () => {
  const handovers = (...observations: ReturnType<typeof says>[]): number => {
    const input = caseWith([a, b, c], observations);
    return handoversOf(input, leadershipOf(input)).length;
  };
  it('are changes of leader before which nobody missed the old one', () => {
    expect(handovers(elected(10, a, a), elected(60, b, b))).toBe(1);
  });
  it('are not changes after the old leader was missed', () => {
    expect(handovers(elected(10, a, a), says(55, b, 'connection-timeout', [a]), elected(60, b, b))).toBe(0);
  });
  it('are not the first election, and not the same leader again', () => {
    expect(handovers(elected(10, a, a, 2), elected(60, a, a, 3))).toBe(0);
  });
  const change = [elected(10, a, a), elected(60, b, b)];
  const parted = (s: number) => [says(s, a, 'peer-unreachable', [c]), says(s, c, 'peer-unreachable', [a])];
  it('are not changes some seconds after which the old leader and a fellow give each other up', () => {
    expect(handovers(...change, ...parted(64))).toBe(0);
  });
  it('are changes though the two lose each other at once, or meet again soon', () => {
    expect(handovers(...change, ...parted(60.2))).toBe(1);
    expect(handovers(...change, ...parted(64), says(66, c, 'peer-reachable', [a]))).toBe(1);
  });
  it('are changes though another node is missed', () => {
    expect(handovers(elected(10, a, a), says(55, b, 'connection-timeout', [c]), elected(60, b, b))).toBe(1);
  });
});
