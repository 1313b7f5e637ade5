import { describe, expect, it } from 'vitest';
import type { Absence } from '../../../src/diagnosis/absences/absences.ts';
import { placeGhosts } from '../../../src/diagnosis/naming/place-ghosts.ts';
import { type Node, NodeDirectory } from '../../../src/nodes/node-directory.ts';
import { caseWith, says } from '../observe.ts';
import { atSecond } from '../write-log.ts';

/** Who is missed after placing, when an unclaimed address is missed at the given seconds. */
function missed(
  seconds: readonly number[],
  away: [string, number, number][],
  known?: { address: string; namedAtS: number },
): string[] {
  const directory = new NodeDirectory();
  const nodes = ['n1', 'n2', 'n3'].map((name) => directory.add(name, [`${name}.log`])) as [Node, Node, Node];
  if (known) directory.addAlias(nodes[2], known.address);
  const ghost = directory.atAddress('10.0.0.9', undefined);
  const input = {
    ...caseWith(nodes, [
      ...seconds.map((s) => says(s, nodes[0], 'connection-refused', [ghost])),
      ...(known
        ? [
            says(known.namedAtS, nodes[2], 'process-ready', [], {
              named: [nodes[2]],
              text: `at ${known.address}`,
            }),
          ]
        : []),
    ]),
    directory,
  };
  const absences = away.flatMap(([name, fromS, toS]): Absence[] => {
    const node = nodes.find((each) => each.name === name);
    return node
      ? [
          {
            node,
            kind: 'crash',
            fromMs: atSecond(fromS),
            toMs: atSecond(toS),
            life: undefined,
            silence: undefined,
            waking: [],
          },
        ]
      : [];
  });
  const placed = placeGhosts(input, absences);
  return [...new Set(placed.observations.flatMap((seen) => seen.subjects.map((node) => node.name)))];
}

describe('an address that no log claims', () => {
  const during = [51, 54, 58, 63];
  it('is that of the node that was away while it was missed', () => {
    expect(missed(during, [['n3', 50, 65]])).toEqual(['n3']);
  });
  it('stays a stranger where it is missed at other times too', () => {
    expect(missed([...during, 90, 95], [['n3', 50, 65]])).toEqual(['10.0.0.9']);
  });
  it('stays a stranger where two nodes were away', () => {
    expect(
      missed(during, [
        ['n2', 49, 66],
        ['n3', 50, 65],
      ]),
    ).toEqual(['10.0.0.9']);
  });
  it('stays a stranger where the node that was away has an address already', () => {
    expect(missed(during, [['n3', 50, 65]], { address: '10.0.0.3', namedAtS: 1 })).toEqual(['10.0.0.9']);
  });
  it('is the former address of one whose own is named only since it is back', () => {
    expect(missed(during, [['n3', 50, 65]], { address: '10.0.0.3', namedAtS: 66 })).toEqual(['n3']);
  });
  it('stays a stranger where it was missed once', () => {
    expect(missed([55], [['n3', 50, 65]])).toEqual(['10.0.0.9']);
  });
  it('is not the node that misses it', () => {
    expect(missed(during, [['n1', 50, 65]])).toEqual(['10.0.0.9']);
  });
});

describe('a member without a log', () => {
  const missedWhile = (awayName: string): string[] => {
    const directory = new NodeDirectory();
    const nodes = ['mq1', awayName].map((name) => directory.add(name, [`${name}.log`])) as [Node, Node];
    const ghost = directory.byHostName('mq3');
    for (const node of [...nodes, ghost]) node.cluster = node.name.replace(/\d/, '');
    const said = [51, 54, 58].map((s) => says(s, nodes[0], 'connection-refused', [ghost]));
    const away = { node: nodes[1], fromMs: atSecond(50), toMs: atSecond(65) };
    const { observations } = placeGhosts({ ...caseWith(nodes, said), directory }, [away]);
    return [...new Set(observations.flatMap(({ subjects }) => subjects.map(({ name }) => name)))];
  };

  it('is not the client that was away meanwhile', () => expect(missedWhile('client')).toEqual(['mq3']));
  it('is the fellow that was, under another name', () => expect(missedWhile('mq2')).toEqual(['mq2']));
});

describe('several addresses that are named while one node is away', () => {
  /** Whom the server speaks of afterwards; it says each signal twice, of an address of its own. */
  const spokenOf = (...signals: string[]): string[] => {
    const directory = new NodeDirectory();
    const nodes = ['db', 'app'].map((name) => directory.add(name, [`${name}.log`])) as [Node, Node];
    const said = signals.flatMap((signal, i) =>
      [54, 58].map((s) => says(s, nodes[0], signal, [directory.atAddress(`10.0.0.${i + 1}`, undefined)])),
    );
    const away = { node: nodes[1], fromMs: atSecond(50), toMs: atSecond(65) };
    const { observations } = placeGhosts({ ...caseWith(nodes, said), directory }, [away]);
    return [...new Set(observations.flatMap(({ subjects }) => subjects.map(({ name }) => name)))];
  };
  const RESET = 'connection-reset';

  it('are both its own where there are two', () => expect(spokenOf(RESET, RESET)).toEqual(['app']));
  it('are strangers where more are missed', () => expect(spokenOf(RESET, RESET, RESET)).not.toContain('app'));
  it('are strangers but for the one that is missed, where the others are only tried', () =>
    expect(spokenOf(RESET, 'retry', 'retry')).toEqual(['app', '10.0.0.2', '10.0.0.3']));
});
