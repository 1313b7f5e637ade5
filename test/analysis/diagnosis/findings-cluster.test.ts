import { describe, expect, it } from 'vitest';
import { diagnoseFiles } from './diagnose-files.ts';
import {
  CRASH,
  cutOff,
  during,
  type Lines,
  leads,
  node,
  noRoute,
  refused,
  START,
  STOP,
} from './findings-logs.ts';

const unanswered = (peer: string) => `WARN read tcp db0:41000->${peer}:7000: i/o timeout`;

/** The findings that are no background, as `pattern culprits confidence`. */
async function namesIn(files: Record<string, string>): Promise<string[]> {
  const { findings = [] } = await diagnoseFiles(files, { detail: 'full', max_bytes: 40_000 });
  return findings
    .filter(({ role, pattern }) => role !== 'background' && pattern !== 'program-error')
    .map(({ pattern, culprits = [], confidence }) => `${pattern} ${culprits.toSorted()} ${confidence}`);
}

/** db1 and db2 log some lines about db3. */
const aboutThird = (lines: Lines, third: string) => ({
  'db1.log': node(lines),
  'db2.log': node(lines),
  'db3.log': third,
});

describe('partitions', () => {
  it('names a node that lost its peers, was lost by them, and kept logging', async () => {
    expect(await namesIn(cutOff())).toEqual(['network-partition db3 0.9']);
  });

  it('names none for a few failed attempts', async () => {
    expect(await namesIn(cutOff(100, 101))).toEqual([]);
  });

  it('names none for refusals, which prove that the network works', async () => {
    const names = await namesIn(aboutThird(during(100, 130, refused('db3')), node()));
    expect(names.join()).not.toContain('partition');
  });

  it('calls one broken link among three nodes asymmetric', async () => {
    const names = await namesIn({
      'db1.log': node(),
      'db2.log': node(during(100, 130, noRoute('db3'))),
      'db3.log': node(during(100, 130, noRoute('db2'))),
    });
    expect(names).toEqual(['asymmetric-partition db2,db3 0.6']);
  });

  it('leaves the name open where only one side complains', async () => {
    const { page, ruled_out } = await diagnoseFiles(aboutThird(during(100, 130, noRoute('db3')), node()));
    expect(page).not.toContain('Fits:');
    expect(ruled_out?.[0]).toMatchObject({ pattern: 'asymmetric-partition', status: 'open' });
  });

  it('tells flapping from one long loss', async () => {
    const round = (at: number): Lines => ({
      ...during(at, at + 6, noRoute('db3')),
      [at + 8]: 'INFO peer db3 became active',
    });
    const rounds = { ...round(100), ...round(120), ...round(140), ...round(160) };
    expect(await namesIn(aboutThird(rounds, node()))).toEqual(['membership-flapping db3 0.9']);
    expect(await namesIn(aboutThird(round(100), node()))).toEqual(['network-partition db3 0.6']);
  });
});

describe('nodes', () => {
  it('names a gap after which a node went on a pause', async () => {
    const names = await namesIn(aboutThird(during(103, 130, unanswered('db3')), node({}, [100, 131])));
    expect(names).toEqual(['process-pause db3 0.6']);
  });

  it('names no pause if the node logged meanwhile', async () => {
    const names = await namesIn(aboutThird(during(103, 130, unanswered('db3')), node()));
    expect(names.join()).not.toContain('process-pause');
  });

  it('names a start without a shutdown a crash only if peers missed the node', async () => {
    expect(await namesIn(CRASH)).toEqual(['node-crash db3 0.9']);
    expect(await namesIn({ ...CRASH, 'db1.log': node(), 'db2.log': node() })).toEqual([]);
  });

  it('names a node that never came back', async () => {
    const { findings } = await diagnoseFiles(
      aboutThird(during(100, 299, refused('db3')), node({}, [100, 300])),
    );
    expect(findings?.[0]).toMatchObject({ pattern: 'node-crash', culprits: ['db3'], end: null });
  });

  it('takes an orderly restart for no crash', async () => {
    const third = node({ 99: STOP, 104: START }, [100, 104]);
    expect(await namesIn(aboutThird(during(100, 103, refused('db3')), third))).toEqual([]);
  });

  it('tells a loop from one crash', async () => {
    const exit = 'ERROR panic: bad page';
    const lines = { 100: exit, 110: START, 112: exit, 120: START, 122: exit, 130: START };
    const names = await namesIn(aboutThird(during(100, 129, refused('db3')), node(lines, [100, 130])));
    expect(names).toEqual(['crash-loop db3 0.9']);
  });
});

describe('leaders', () => {
  it('names two leaders in one term split brain, and a succession nothing', async () => {
    const pair = (term: number) => ({
      'db1.log': node({ 2: leads(4) }),
      'db2.log': node({ 100: leads(term) }),
    });
    expect(await namesIn(pair(4))).toEqual(['split-brain db1,db2 0.9']);
    expect(await namesIn(pair(5))).toEqual([]);
  });

  it('names a deposed leader that still claims to lead', async () => {
    const names = await namesIn({
      'db1.log': node({ 2: leads(4), 130: leads(4) }),
      'db2.log': node({ 100: leads(5) }),
    });
    expect(names).toEqual(['stale-leader db1 0.9']);
  });

  it('names many elections churn, but not a handover and a handback', async () => {
    const elections = (seconds: number[]) => {
      const linesOf = (member: number): Lines =>
        Object.fromEntries(
          [2, ...seconds].flatMap((at, i) => (i % 3 === member ? [[at, leads(i + 2)]] : [])),
        );
      return { 'db1.log': node(linesOf(0)), 'db2.log': node(linesOf(1)), 'db3.log': node(linesOf(2)) };
    };
    expect(await namesIn(elections([100, 108, 115, 124, 132]))).toEqual([
      'leader-election-churn db1,db2,db3 0.6',
    ]);
    expect(await namesIn(elections([100, 130]))).toEqual([]);
  });

  it('names a lost quorum when two of three members are down, but not one', async () => {
    const down = () => node({ 130: START }, [100, 130]);
    const first = (...peers: string[]) => node({ 2: leads(2), ...during(100, 129, peers.map(refused)) });
    const two = await namesIn({ 'db1.log': first('db2', 'db3'), 'db2.log': down(), 'db3.log': down() });
    expect(two).toContain('quorum-loss db2,db3 0.6');
    expect(await namesIn({ 'db1.log': first('db3'), 'db2.log': node(), 'db3.log': down() })).toEqual([
      'node-crash db3 0.9',
    ]);
  });
});

describe('what a line states of its cluster', () => {
  it.each([
    [
      'vote-manipulation',
      'conflicting votes from 4fa2 at height 812 round 0',
      'received vote from 4fa2 at term 8',
    ],
    ['split-brain', 'More than one master, fix manually', 'One master is slow'],
    [
      'stale-leader',
      'cannot execute UPDATE in a read-only transaction',
      'cannot execute UPDATE without a key',
    ],
    ['quorum-loss', 'cluster has lost quorum', 'cluster has lost a snapshot'],
    ['network-partition', 'network partition detected', 'partition 4 is being moved'],
  ])('%s', async (pattern, line, nearMiss) => {
    const namesWith = async (text: string) =>
      (await namesIn({ 'db1.log': node(during(100, 130, `ERROR ${text}`)) })).join();
    expect(await namesWith(line)).toContain(pattern);
    expect(await namesWith(nearMiss)).not.toContain(pattern);
  });
});
