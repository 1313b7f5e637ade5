import { describe, expect, it } from 'vitest';
import { buildModel } from '../../../src/diagnosis/build-model.ts';
import type { Observation } from '../../../src/diagnosis/case.ts';
import { outcastOf } from '../../../src/diagnosis/links/outcast.ts';
import { unroutedEnd } from '../../../src/diagnosis/links/unrouted-end.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';
import { caseWith, says, stream } from '../observe.ts';
import { atSecond, every } from '../write-log.ts';

const [a, b, c] = ['db1', 'db2', 'db3'].map(stream) as [Node, Node, Node];
const endOf = (nodes: Node[], ...said: Observation[]) =>
  unroutedEnd(caseWith(nodes, said), [a, b], { fromMs: atSecond(50), toMs: atSecond(60) });

describe('of two that lost each other', () => {
  it('names the one that alone finds no route, though some seconds later', () =>
    expect(endOf([a, b, c], says(66, b, 'no-route'))).toBe(b));

  it('names neither where a third finds none too', () =>
    expect(endOf([a, b, c], says(55, b, 'no-route'), says(56, c, 'no-route'))).toBeUndefined());

  it('names neither where there is no third who could have missed the other', () =>
    expect(endOf([a, b], says(55, b, 'no-route'))).toBeUndefined());
});

describe('of a primary that one of its standbys misses', () => {
  const blamed = (signal: string): string[] => {
    const model = buildModel(
      caseWith([a, b, c], [says(50, b, 'connection-timeout', [a]), says(53, b, signal, [a])]),
    );
    return model.outages.flatMap((outage) => outcastOf(model, outage, [a])).map(({ name }) => name);
  };

  it('blames the standby where it alone finds no route', () => expect(blamed('no-route')).toEqual(['db2']));

  it('blames the primary where the standby only waits for it', () =>
    expect(blamed('connection-timeout')).toEqual(['db1']));
});

describe('of two that lose each other while all work on', () => {
  const found = (error: string): string | undefined =>
    diagnoseLogs({
      'hub1.log': app('hub1', '50 warn "connection timed out" "peer":"hub2"'),
      'hub2.log': app('hub2', every(6, 55, 80, `warn "${error}" "peer":"hub1"`)),
      'hub3.log': app('hub3'),
    })[0]?.pattern;

  it('tells the link between them as cut', () =>
    expect(found('connection timed out')).toBe('asymmetric-partition'));
  it('tells the one as cut off that finds no route', () =>
    expect(found('no route to host')).toBe('network-partition'));
});
