import { describe, expect, it } from 'vitest';
import type { Hypothesis } from '../../../src/diagnosis/hypothesis.ts';
import { type Ranked, rank } from '../../../src/diagnosis/ranking/rank.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { loadCatalogue } from '../../../src/patterns/load-catalogue.ts';
import { stream } from '../observe.ts';
import { atSecond } from '../write-log.ts';
import { guess } from './guess.ts';

const [a, b, c] = ['n1', 'n2', 'n3'].map(stream) as [Node, Node, Node];

const ranked = (...guesses: Hypothesis[]): Ranked[] => rank(guesses, loadCatalogue());
/** As `ranked`, where `caller` calls `callee`. */
const rankedWith = (caller: Node, callee: Node, ...guesses: Hypothesis[]): Ranked[] =>
  rank(guesses, loadCatalogue(), { dependsOn: (from, to) => from === caller && to === callee });
/** `pattern<cause` in order. */
const told = (list: readonly Ranked[]): string[] =>
  list.map(
    ({ hypothesis, causedBy }) => `${hypothesis.pattern}${causedBy ? `<${causedBy.hypothesis.pattern}` : ''}`,
  );

describe('causes and consequences', () => {
  const full = guess('disk-full', [b], 50, 80, { strength: 0.9 });
  const crash = guess('node-crash', [b], 52, 80);

  it('puts a full disk above the crash that it brings about', () => {
    expect(told(ranked(crash, full))).toEqual(['disk-full', 'node-crash<disk-full']);
  });
  it('takes messages that come twice as a cut heals for its doing, and not those that came twice before', () => {
    const cut = guess('network-partition', [b], 50, 80, { strength: 0.75 });
    const twice = (fromS: number) => guess('message-duplication', [c], fromS, 79, { strength: 0.85 });
    expect(told(ranked(cut, twice(78)))).toEqual([
      'network-partition',
      'message-duplication<network-partition',
    ]);
    expect(told(ranked(cut, twice(20)))).toEqual(['message-duplication', 'network-partition']);
  });
  it('keeps a hypothesis that absorbs a lesser one of its own pattern, node and time', () => {
    const part = guess('replication-lag', [b], 50, 60, { strength: 0.5 });
    const whole = guess('replication-lag', [b], 50, 90, { absorbs: [part] });
    expect(ranked(part, whole).map(({ hypothesis }) => hypothesis)).toEqual([whole]);
  });
  it('holds refused logins for no cause of what began clearly before them', () => {
    const refused = guess('tls-auth-failure', [a], 60, 90, { strength: 0.94, nodes: [a, b] });
    const early = guess('quorum-loss', [b], 50, 80);
    expect(told(ranked(refused, early))).not.toContain('quorum-loss<tls-auth-failure');
    const late = guess('quorum-loss', [b], 62, 80);
    expect(told(ranked(refused, late))).toContain('quorum-loss<tls-auth-failure');
  });
  it("takes a death for the doing of another's trouble at its beginning, and not long into it", () => {
    const refused = guess('tls-auth-failure', [a], 10, 300, { strength: 0.94, nodes: [a, b] });
    const after = (startS: number) => told(ranked(refused, guess('crash-loop', [b], startS, startS + 20)));
    expect(after(15)).toContain('crash-loop<tls-auth-failure');
    expect(after(200)).toContain('crash-loop');
  });
  it('takes neither flapping nor slowness for the doing of a pause that was over half a minute before', () => {
    const pause = guess('process-pause', [b], 50, 62);
    for (const pattern of ['membership-flapping', 'latency-spike']) {
      expect(told(ranked(pause, guess(pattern, [b], 95, 150)))).toContain(pattern);
      expect(told(ranked(pause, guess(pattern, [b], 64, 70)))).toContain(`${pattern}<process-pause`);
    }
  });
  it('leaves the crash of another node alone', () => {
    expect(told(ranked(guess('node-crash', [c], 52, 80), full)).sort()).toEqual(['disk-full', 'node-crash']);
  });
  it('leaves a crash alone that was long after', () => {
    expect(told(ranked(guess('node-crash', [b], 300, 320), full)).sort()).toEqual([
      'disk-full',
      'node-crash',
    ]);
  });
  it('takes no weak guess for the cause of what is certain', () => {
    const weak = { ...full, strength: 0.4 };
    expect(told(ranked(crash, weak))).not.toContain('node-crash<disk-full');
  });
  it('explains no churn among several by the pause of one of them', () => {
    const pause = guess('process-pause', [a], 40, 130);
    const churn = guess('leader-election-churn', [a, b, c], 42, 130);
    expect(told(ranked(pause, churn))).not.toContain('leader-election-churn<process-pause');
  });
  it("takes a caller's full pool for no cause of its callee's trouble that began before", () => {
    const slow = guess('cascading-failure', [b], 50, 80, { nodes: [a, b] });
    const full = guess('connection-exhaustion', [a], 53, 80, { strength: 0.9 });
    expect(told(rankedWith(a, b, slow, full))).toEqual([
      'cascading-failure',
      'connection-exhaustion<cascading-failure',
    ]);
  });
  it("takes a caller's pool that is full at once for the cause of the failures above it", () => {
    const failing = guess('cascading-failure', [b], 50, 80, { nodes: [a, b] });
    const full = guess('connection-exhaustion', [a], 50, 80, { strength: 0.9 });
    expect(told(rankedWith(a, b, failing, full))[0]).toBe('connection-exhaustion');
  });
  it('explains what bears no time by a cause at its node, wherever its log stood', () => {
    const leak = guess('memory-leak', [b], 50, 90);
    const line = { file: 'stderr.log', line: 1, text: 'out of memory', node: b, weight: 1 };
    const out = (timeMs?: number) => guess('memory-exhaustion', [b], 0, 0, { proofs: [{ ...line, timeMs }] });
    expect(told(ranked(leak, out()))).toEqual(['memory-leak', 'memory-exhaustion<memory-leak']);
    expect(told(ranked(leak, out(atSecond(0))))).toContain('memory-exhaustion');
  });
  it('keeps a fault that stands alone a root cause', () => {
    const cut = guess('network-partition', [a], 40, 90, { nodes: [a, b] });
    const split = guess('split-brain', [a], 45, 90, { nodes: [a, b], standsAlone: true });
    expect(told(ranked(cut, split))).toContain('split-brain');
  });
  it('breaks circles of patterns that could each bring about the other', () => {
    const list = ranked(
      guess('retry-storm', [a], 50, 80, { nodes: [a, b] }),
      guess('cascading-failure', [a], 50, 80, { nodes: [a, b] }),
      guess('connection-exhaustion', [a], 50, 80, { nodes: [a, b] }),
    );
    expect(list.some((one) => !one.causedBy)).toBe(true);
    for (const one of list) {
      const path = new Set<Ranked>();
      for (let at: Ranked | undefined = one; at; at = at.causedBy) {
        expect(path.has(at)).toBe(false);
        path.add(at);
      }
    }
  });
});

describe('what is told', () => {
  it('is one of two guesses of one pattern, place and time: the stronger', () => {
    const list = ranked(
      guess('node-crash', [a], 50, 60, { strength: 0.6 }),
      guess('node-crash', [a], 52, 58, { strength: 0.9 }),
    );
    expect(list.map((one) => one.hypothesis.strength)).toEqual([0.9]);
  });
  it('is both where they are apart in time or place', () => {
    expect(
      ranked(
        guess('node-crash', [a], 50, 60),
        guess('node-crash', [a], 90, 99),
        guess('node-crash', [b], 50, 60),
      ),
    ).toHaveLength(3);
  });
  it('leaves out what a wider guess tells the whole of', () => {
    const one = guess('node-crash', [a], 50, 60);
    const two = guess('node-crash', [b], 51, 60);
    const quorum = guess('quorum-loss', [a, b], 50, 60, { absorbs: [one, two] });
    expect(told(ranked(one, two, quorum))).toEqual(['quorum-loss']);
  });
  it('leaves out the very weak, and puts background last', () => {
    const list = ranked(
      guess('disk-full', [a], 10, 20, { strength: 0.1 }),
      guess('clock-skew', [b], 10, 20, { background: true, strength: 0.95 }),
      guess('node-crash', [c], 50, 60, { strength: 0.5 }),
    );
    expect(told(list)).toEqual(['node-crash', 'clock-skew']);
  });
  it('does not depend on the order of the guesses', () => {
    const guesses = [
      guess('disk-full', [a], 50, 80),
      guess('node-crash', [a], 52, 80),
      guess('network-partition', [b], 10, 30),
      guess('process-pause', [c], 100, 120),
    ];
    expect(told(ranked(...guesses))).toEqual(told(ranked(...guesses.reverse())));
  });
});

describe('callers and callees', () => {
  const slow = guess('latency-spike', [b], 50, 80);

  it('puts the slowness of a callee above the retries and delays of its callers', () => {
    for (const pattern of ['retry-storm', 'message-delay'])
      expect(told(rankedWith(a, b, guess(pattern, [a], 55, 80), slow))).toEqual([
        'latency-spike',
        `${pattern}<latency-spike`,
      ]);
  });
  it('leaves them alone where the one does not call the other', () => {
    expect(told(rankedWith(c, b, guess('message-delay', [a], 55, 80), slow)).sort()).toEqual([
      'latency-spike',
      'message-delay',
    ]);
  });
  it('never explains a callee by the slowness of its callers', () => {
    const starved = guess('connection-exhaustion', [a], 55, 80, { nodes: [a, b] });
    expect(told(rankedWith(b, a, starved, slow)).sort()).not.toContain('connection-exhaustion<latency-spike');
  });
  it('explains a callee by retries that were there before, not by those that came after', () => {
    const full = guess('connection-exhaustion', [b], 50, 80, { nodes: [a, b] });
    expect(told(rankedWith(a, b, guess('retry-storm', [a], 40, 80), full))).toContain(
      'connection-exhaustion<retry-storm',
    );
    expect(told(rankedWith(a, b, guess('retry-storm', [a], 55, 80), full))).toEqual([
      'connection-exhaustion',
      'retry-storm<connection-exhaustion',
    ]);
  });
  it('takes of two that can cause each other the clearly earlier one for the cause', () => {
    const full = guess('connection-exhaustion', [b], 62, 80, { strength: 0.9 });
    expect(told(ranked(full, slow))).toEqual(['latency-spike', 'connection-exhaustion<latency-spike']);
    const soon = guess('connection-exhaustion', [b], 50, 80, { strength: 0.9 });
    expect(told(ranked(soon, slow))).toEqual([
      'connection-exhaustion',
      'latency-spike<connection-exhaustion',
    ]);
  });
});

describe('a node that was away', () => {
  const cut = guess('network-partition', [b], 50, 80, { strength: 0.9 });

  it('is told of once, in the surer of two explanations', () => {
    expect(told(ranked(cut, guess('process-pause', [b], 70, 78)))).toEqual(['network-partition']);
  });
  it('is told of twice where it was away again later, or another was', () => {
    expect(ranked(cut, guess('process-pause', [b], 100, 120))).toHaveLength(2);
    expect(ranked(cut, guess('process-pause', [c], 70, 78))).toHaveLength(2);
  });
});

describe('a symptom that no line connects with a fault', () => {
  const beside = (pattern: string, startS: number, more: Partial<Hypothesis> = {}): string[] =>
    told(
      ranked(
        guess('node-crash', [a], 100, 130),
        guess(pattern, [b], startS, startS + 25, { strength: 0.6, ...more }),
      ),
    );

  it('is its consequence where both come and go together', () => {
    expect(beside('message-loss', 102)).toContain('message-loss<node-crash');
    expect(beside('livelock', 102, { unspecific: true })).toContain('livelock<node-crash');
  });

  it('stands alone where it began before, or is a fault by its own name', () => {
    expect(beside('message-loss', 90)).toContain('message-loss');
    expect(beside('disk-full', 102)).toContain('disk-full');
  });
});

describe('a node that seems cut off', () => {
  const cut = (strength: number, fromS = 50) => guess('network-partition', [b], fromS, 81, { strength });
  const lookups = guess('dns-failure', [b], 50, 80, { strength: 0.85 });
  const pause = guess('process-pause', [b], 50, 80, { strength: 0.8 });

  it('is not, where it surely finds no names', () =>
    expect(told(ranked(lookups, cut(0.55)))).toEqual(['dns-failure']));
  it('is, where that is as sure as its failed lookups', () =>
    expect(ranked(lookups, cut(0.8))).toHaveLength(2));
  it('is not, in the moment in which it wakes', () =>
    expect(told(ranked(pause, cut(0.6, 80.2)))).toEqual(['process-pause']));
  it('is, where that goes on long after it woke', () =>
    expect(ranked(pause, guess('network-partition', [b], 80.2, 110, { strength: 0.6 }))).toHaveLength(2));
});

describe.each(['distributed-deadlock', 'retry-storm'])('a loud %s after a pause', (pattern) => {
  const pause = guess('process-pause', [b], 20, 60, { strength: 0.6 });
  const after = (node: Node, fromS: number) =>
    told(ranked(pause, guess(pattern, [node], fromS, 95, { strength: 0.95 })));

  it('is its consequence where it begins as the node wakes', () => {
    expect(after(b, 61)).toEqual(['process-pause', `${pattern}<process-pause`]);
  });
  it('is a cause of its own later, or elsewhere', () => {
    expect(after(b, 80)).toContain(pattern);
    expect(after(c, 61)).toContain(pattern);
  });
});

describe('a restart amid or beside a less sure cut of another node', () => {
  const cut = guess('network-partition', [a], 50, 120, { strength: 0.7 });
  const first = (fromS: number, mayBeBenign: boolean): string | undefined =>
    told(ranked(cut, guess('node-crash', [b], fromS, fromS + 4, { strength: 0.8, mayBeBenign })))[0];

  it('comes second where somebody may have wanted it', () =>
    expect(first(70, true)).toBe('network-partition'));
  it('comes first where the process died', () => expect(first(70, false)).toBe('node-crash'));
  it('comes first where it was before the cut', () => expect(first(20, true)).toBe('node-crash'));
});

describe('an application that is slow just before others find a node not to answer', () => {
  const said = { file: 'n3.log', line: 1, timeMs: atSecond(58), text: 'read timed out', node: c, weight: 4 };
  const toldWith = (pauseS: number, words?: string): string[] =>
    told(
      ranked(
        guess('latency-spike', [a], 50, 85, { strength: 0.7 }),
        guess('process-pause', [b], pauseS, 80, { strength: 0.62, proofs: [{ ...said, words }] }),
      ),
    );

  it('waits for that node', () => {
    expect(toldWith(58, 'timed out')).toEqual(['process-pause', 'latency-spike<process-pause']);
  });
  it('does not where that node is only silent', () => {
    expect(toldWith(58)).toEqual(['latency-spike', 'process-pause']);
  });
  it('does not where it was slow long before', () => {
    expect(toldWith(70, 'timed out')).toEqual(['latency-spike', 'process-pause']);
  });
});
