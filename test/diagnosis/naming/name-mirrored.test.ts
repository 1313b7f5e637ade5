import { describe, expect, it } from 'vitest';
import { nameMirrored } from '../../../src/diagnosis/naming/name-mirrored.ts';
import { NodeDirectory } from '../../../src/nodes/node-directory.ts';
import { caseWith, says } from '../observe.ts';

const ADDRESS = '10.0.0.9';

/** Whom `db1` is told to miss, where each `a>b` says that a misses b, and `a>b>signal` in which way. */
function missedByServer(...losses: string[]): string | undefined {
  const directory = new NodeDirectory();
  const nodes = ['db1', 'db2', 'mail', 'shop'].map((name) => directory.add(name, [`${name}.log`]));
  const named = (name = '') =>
    nodes.find((node) => node.name === name) ?? directory.atAddress(name, undefined);
  const said = losses.map((loss, i) => {
    const [observer, subject, signal = 'peer-unreachable'] = loss.split('>');
    return says(50 + i, named(observer), signal, [named(subject)]);
  });
  const { observations } = nameMirrored({ ...caseWith(nodes, said), directory });
  return observations.find(({ observer }) => observer.name === 'db1')?.subjects[0]?.name;
}

describe('an address that two servers miss', () => {
  const both = [`db1>${ADDRESS}`, `db2>${ADDRESS}`];

  it('is that of the client which misses them both', () =>
    expect(missedByServer(...both, 'mail>db1', 'mail>db2')).toBe('mail'));

  it('stays a stranger where the client misses only one of them', () =>
    expect(missedByServer(...both, 'mail>db1')).toBe(ADDRESS));

  it('stays a stranger where they try to connect to it', () =>
    expect(missedByServer(...both, `db1>${ADDRESS}>connect-unanswered`, 'mail>db1', 'mail>db2')).toBe(
      ADDRESS,
    ));

  it('stays a stranger where two clients miss them', () =>
    expect(missedByServer(...both, 'mail>db1', 'mail>db2', 'shop>db1', 'shop>db2')).toBe(ADDRESS));

  it('stays a stranger where they know the client by its name', () =>
    expect(missedByServer(...both, 'db2>mail', 'mail>db1', 'mail>db2')).toBe(ADDRESS));
});
