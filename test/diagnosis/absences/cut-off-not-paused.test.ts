import { describe, expect, it } from 'vitest';
import { awaitedConnection } from '../../../src/diagnosis/absences/awaited-connection.ts';
import { gaveUpTogether, gaveUpWithFellow } from '../../../src/diagnosis/absences/gave-up-together.ts';
import { lostOthersBefore } from '../../../src/diagnosis/absences/lost-others-before.ts';
import { neighbourLostAll } from '../../../src/diagnosis/absences/neighbour-lost-all.ts';
import { isStillAlone, isUnconnected } from '../../../src/diagnosis/absences/silent-nodes.ts';
import { isBackOnlyLater, isGivenUpLater } from '../../../src/diagnosis/absences/still-apart.ts';
import { caseWith, says, stream } from '../observe.ts';
import { atSecond } from '../write-log.ts';

const [a, b, c] = [stream('a'), stream('b'), stream('c')];
const SILENCE = { fromMs: atSecond(20), toMs: atSecond(50) };

describe('a node that lost others just before its silence', () => {
  const lost = [says(19.8, a, 'peer-unreachable', [b]), says(19.9, a, 'peer-unreachable', [c])];
  const missed = [says(19.7, b, 'peer-unreachable', [a]), says(20.2, c, 'connection-timeout', [a])];
  const isCutOff = (...said: typeof lost): boolean => lostOthersBefore(caseWith([a, b, c], said), a, SILENCE);

  it('was cut off where they missed it then', () => expect(isCutOff(...lost, ...missed)).toBe(true));
  it('may have stood still where only one did', () =>
    expect(isCutOff(...lost, ...missed.slice(0, 1))).toBe(false));
  it('may have stood still where it complains when it speaks again', () => {
    expect(isCutOff(says(50, a, 'peer-unreachable', [b, c]), ...missed)).toBe(false);
  });
});

describe('a node that ends its silence by giving up another', () => {
  const gaveUp = says(50.1, a, 'connection-timeout', [b]);
  const isCutOff = (...said: (typeof gaveUp)[]): boolean =>
    gaveUpTogether(caseWith([a, b, c], said), a, SILENCE);

  it('was awake where that one gives it up at the same moment', () => {
    expect(isCutOff(gaveUp, says(50.3, b, 'connection-timeout', [a]))).toBe(true);
  });
  it('was awake where both look after each other in turns, a little apart each time', () => {
    const turns = [50.1, 65.1].flatMap((second) => [
      says(second, a, 'connection-timeout', [b]),
      says(second - 1, b, 'connection-timeout', [a]),
    ]);
    expect(isCutOff(...turns)).toBe(true);
    expect(isCutOff(...turns.slice(0, 2))).toBe(false);
  });
  it('may have stood still where that one did so long before', () => {
    expect(isCutOff(gaveUp, says(30, b, 'connection-timeout', [a]))).toBe(false);
  });
  it('may have stood still where it is another that gives it up', () => {
    expect(isCutOff(gaveUp, says(50.3, c, 'connection-timeout', [a]))).toBe(false);
  });
});

describe('a node that ends its silence by giving up one that a fellow gives up', () => {
  const given = (second: number, observer: typeof a): ReturnType<typeof says> =>
    says(second, observer, 'connection-timeout', [c]);
  const isAwake = (...said: ReturnType<typeof says>[]): boolean =>
    gaveUpWithFellow(caseWith([a, b, c], said), a, SILENCE);
  const fellow = { ...b, cluster: a.cluster };

  it('was awake where the fellow does so at the same moment', () => {
    expect(isAwake(given(50.1, a), given(50.2, fellow))).toBe(true);
  });
  it('may have stood still where the fellow did so long before', () => {
    expect(isAwake(given(50.1, a), given(35, fellow))).toBe(false);
  });
});

describe('a node that speaks again', () => {
  const isAlone = (...said: ReturnType<typeof says>[]): boolean =>
    isStillAlone(caseWith([a, b, c], said), a, SILENCE.toMs);

  it('was cut off where it long finds no leader', () => {
    expect(isAlone(says(50.1, a, 'leader-lost'), says(58, a, 'leader-lost'))).toBe(true);
  });
  it('may have stood still where it finds one soon', () => {
    expect(isAlone(says(50.1, a, 'leader-lost'), says(51, a, 'leader-elected', [b]))).toBe(false);
    const again = says(58, a, 'leader-lost');
    expect(isAlone(says(51, a, 'leader-elected', [b]), again)).toBe(false);
  });
});

describe('a node that fellows give up after it has spoken again', () => {
  const first = { ...b, cluster: a.cluster };
  const second = { ...c, cluster: a.cluster };
  const gaveUp = (atS: number, observer: typeof a) => says(atS, observer, 'connection-timeout', [a]);
  const later = [gaveUp(52, first), gaveUp(54, second)];
  const isCutOff = (missed: typeof later, said: typeof later): boolean =>
    isGivenUpLater(caseWith([a, first, second], [...missed, ...said]), a, SILENCE, missed);

  it('is cut off where they had not missed it before', () => expect(isCutOff([], later)).toBe(true));
  it('may have stood still where they had', () => expect(isCutOff([gaveUp(30, first)], later)).toBe(false));
  it('may have stood still where they do so as it wakes', () =>
    expect(isCutOff([], [gaveUp(50.2, first), gaveUp(50.3, second)])).toBe(false));
});

describe('a node that ends its silence by missing the one fellow that misses it', () => {
  const fellow = { ...b, cluster: a.cluster };
  const missed = [says(35, fellow, 'peer-unreachable', [a])];
  const isCutOff = (backS: number, lost = fellow): boolean => {
    const later = [says(50, a, 'connection-reset', [lost]), says(backS, fellow, 'replication-resumed', [a])];
    return isBackOnlyLater(caseWith([a, fellow, c], [...missed, ...later]), a, SILENCE, missed);
  };

  it('was cut off where that one has it back only long after', () => expect(isCutOff(70)).toBe(true));
  it('may have stood still where it is back at once', () => expect(isCutOff(51)).toBe(false));
  it('may have stood still where it misses another', () => expect(isCutOff(70, c)).toBe(false));
});

describe('a silent node beside a program that loses other machines', () => {
  const on = (name: string, host: string) => ({ ...stream(name), hosts: new Set([host]) });
  const [server, watcher] = [on('cache1', '10.0.0.1'), on('watch1', '10.0.0.1')];
  const [second, third] = [on('cache2', '10.0.0.2'), on('cache3', '10.0.0.3')];
  const missed = [says(40, second, 'peer-unreachable', [server])];
  const isCutOff = (atS: number, ...lost: (typeof server)[]): boolean => {
    const said = [...missed, says(atS, watcher, 'member-suspected', lost)];
    return neighbourLostAll(caseWith([server, watcher, second, third], said), server, SILENCE, missed);
  };

  it('was cut off where that loses several as it is missed', () =>
    expect(isCutOff(40.5, second, third)).toBe(true));
  it('may have stood still where that loses one, and the node itself', () =>
    expect(isCutOff(40.5, second, server)).toBe(false));
  it('may have stood still where that wakes with it', () => expect(isCutOff(50, second, third)).toBe(false));
});

describe('a node that tried to connect before its silence, and ends it with a timeout', () => {
  const waited = (...then: string[]): boolean => {
    const before = ['connection-attempt', ...then].map((signal) => says(20, a, signal, [b]));
    return awaitedConnection(
      caseWith([a, b], [...before, says(50, a, 'connection-timeout', [b])]),
      a,
      SILENCE,
    );
  };

  it('was awake, and waited', () => expect(waited()).toBe(true));
  it('may have stood still where it had got its connection', () =>
    expect(waited('connection-established')).toBe(false));
});

describe('a node to which no connection comes about', () => {
  const unanswered = (second: number, caller = b) => says(second, caller, 'connect-unanswered', [a]);
  const isCutOff = (...missed: ReturnType<typeof says>[]): boolean =>
    isUnconnected(caseWith([a, b, c], missed), a, SILENCE, missed);

  it('was cut off where that is the first that two notice', () =>
    expect(isCutOff(unanswered(22), unanswered(23, c))).toBe(true));
  it('may have stood still where it was missed before, and its queue has filled since', () =>
    expect(isCutOff(says(22, b, 'request-timeout', [a]), unanswered(40), unanswered(41, c))).toBe(false));
  it('may have stood still where one caller says so once', () =>
    expect(isCutOff(unanswered(22))).toBe(false));
});
