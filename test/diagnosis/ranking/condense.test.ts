import { describe, expect, it } from 'vitest';
import type { Hypothesis } from '../../../src/diagnosis/hypothesis.ts';
import { condense } from '../../../src/diagnosis/ranking/condense.ts';
import type { Ranked } from '../../../src/diagnosis/ranking/rank.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import type { Reason } from '../../../src/patterns/pattern-schema.ts';
import { stream } from '../observe.ts';
import { atSecond } from '../write-log.ts';
import { guess } from './guess.ts';

const a = stream('ash');
const b = stream('birch');

function found(pattern: string, node: Node, second: number, causedBy?: Ranked): Ranked {
  const hypothesis = guess(pattern, [node], second, second + 20, { title: `${pattern} of ${node.name}` });
  return { hypothesis, causedBy, confidence: causedBy ? 0.1 : 0.9 };
}
const titles = (...ranked: Ranked[]) => condense(ranked, [a, b]).map(({ hypothesis }) => hypothesis.title);

describe('a fault that repeats', () => {
  const crashes = [900, 100, 500].map((second) => found('node-crash', a, second));

  it('is told by its first time, with the times of all and what each brought about', () => {
    const lags = crashes.map((crash, i) => found('replication-lag', b, i, crash));
    const [crash, lag, ...rest] = condense([...crashes, ...lags], [a, b]);
    expect(crash?.hypothesis.startMs).toBe(atSecond(100));
    expect(crash?.hypothesis.occurrences?.map(({ startMs }) => startMs)).toEqual(
      [100, 500, 900].map(atSecond),
    );
    expect(lag?.causedBy).toBe(crash);
    expect(rest).toEqual([]);
  });

  it.each([
    ['of another node', found('node-crash', b, 2000)],
    ['of another kind', found('disk-full', a, 2000)],
    ['a mere guess', { ...found('node-crash', a, 2000), confidence: 0.3 }],
  ])('does not take in what is %s', (_, other) => {
    expect(titles(...crashes, other)).toEqual([
      'node-crash of ash (first of 3 occurrences)',
      other.hypothesis.title,
    ]);
  });
});

describe('consequences', () => {
  const cut = found('network-partition', a, 100);

  it('are one where one cause did the same to several nodes', () => {
    const lags = [a, b].map((node) => found('replication-lag', node, 101, cut));
    expect(titles(cut, ...lags).slice(1)).toEqual(['replication-lag of ash; also birch']);
  });

  it.each(['ash', 'ash and elm', 'ash, elm, fir and 2 others'])(
    'ignore the peers in a title: %s',
    (peers) => {
      const lost = (node: Node, from: string): Ranked => {
        const one = found('network-partition', node, 101, cut);
        return {
          ...one,
          hypothesis: { ...one.hypothesis, title: `${node.name} was partitioned from ${from}` },
        };
      };
      expect(titles(cut, lost(a, 'oak'), lost(b, peers)).slice(1)).toEqual([
        'ash was partitioned from oak; also birch',
      ]);
    },
  );

  it('stay apart where their causes differ', () => {
    const full = found('disk-full', b, 500);
    expect(
      titles(cut, full, found('replication-lag', a, 101, cut), found('replication-lag', b, 501, full)),
    ).toHaveLength(4);
  });

  it('are left out where they blame another for a node that was away, or call it slow', () => {
    expect(
      titles(cut, found('cascading-failure', b, 101, cut), found('latency-spike', a, 101, cut)),
    ).toHaveLength(1);
  });

  it('stay where failures climb from that node, and where another is slow for it', () => {
    expect(
      titles(cut, found('cascading-failure', a, 101, cut), found('latency-spike', b, 101, cut)),
    ).toHaveLength(3);
  });

  const full = found('disk-full', a, 100);
  const changed = (one: Ranked, changes: Partial<Hypothesis>): Ranked => ({
    ...one,
    hypothesis: { ...one.hypothesis, ...changes },
  });

  it('are left out where they call a node cut off that has trouble of its own, unless much speaks for it', () => {
    const away = found('network-partition', a, 101, full);
    expect(titles(full, away)).toHaveLength(1);
    expect(titles(full, { ...away, confidence: 0.5 })).toHaveLength(2);
  });

  it('are left out where they blame a release for failures whose cause is known, unless its words do', () => {
    const release = found('faulty-release', a, 101, full);
    expect(titles(full, changed(release, { unspecific: true }))).toHaveLength(1);
    expect(titles(full, release)).toHaveLength(2);
  });

  it('are left out where they call a node dead that only the one cut off misses', () => {
    const death = found('node-crash', b, 101, cut);
    expect(titles(cut, changed(death, { nodes: [b, a] }))).toHaveLength(1);
    expect(titles(cut, changed(death, { nodes: [b, a, stream('cedar')] }))).toHaveLength(2);
  });

  it('stay where their cause is in doubt', () => {
    const doubted = { ...cut, confidence: 0.6 };
    expect(titles(doubted, found('latency-spike', a, 101, doubted))).toHaveLength(2);
  });
});

describe('sure faults of one kind among fellows', () => {
  const [first, second] = [stream('kv1'), stream('kv2')];
  const crash = (node: Node, atS: number): Ranked => found('node-crash', node, atS);

  it('stand in the order in which they came', () => {
    expect(titles(crash(second, 130), crash(first, 100))[0]).toBe('node-crash of kv1');
  });
  it('keep their order where the earlier is not sure, or lasts into the other', () => {
    expect(titles(crash(second, 130), { ...crash(first, 100), confidence: 0.6 })[0]).toBe(
      'node-crash of kv2',
    );
    expect(titles(crash(second, 110), crash(first, 100))[0]).toBe('node-crash of kv2');
  });
});

describe('a limit that fellows reach', () => {
  const reason: Reason = { signal: 'quota-exceeded', mostly: false, title: '', advice: ['look at <node>'] };
  const reached = (name: string, second: number): Ranked => {
    const one = found('disk-full', { ...stream(name), cluster: 'kv' }, second);
    return { ...one, hypothesis: { ...one.hypothesis, reason } };
  };

  it('is one finding where they do so in one moment', () => {
    expect(titles(reached('kv1', 50), reached('kv2', 50.1))).toEqual(['disk-full of kv1; also kv2']);
  });
  it('is one for each where they do so one after the other', () => {
    expect(titles(reached('kv1', 50), reached('kv2', 56))).toHaveLength(2);
  });
});
