import { describe, expect, it } from 'vitest';
import { fitSize } from '../../src/old-diagnosis/answer/size/fit-size.ts';
import { diagnoseLogs, type Logs } from '../synthetic/diagnose-logs.ts';
import { every, log4j } from '../synthetic/write-log.ts';
import { analyzeFiles } from './analyze-files.ts';

const addressOf = (member: number): string => `10.1.${member >> 7}.${(member & 127) + 1}:7000`;
const namesOf = (members: readonly number[]): string[] => members.map((member) => `db-${member}`).sort();
const range = (length: number): number[] => Array.from({ length }, (_, i) => i);

function start(member: number, second: number): string {
  return `${second} INFO Starting server version 3.1.0
    ${second + 0.1} INFO listening on ${addressOf(member)}
    ${second + 0.4} INFO ready to accept connections`;
}

const work = (fromS: number, toS: number): string => every(4, fromS, toS, 'INFO flushed memtable');

function cluster(size: number, blocksOf: (member: number) => string[]): Logs {
  return Object.fromEntries(
    range(size).map((member) => [`db-${member}.log`, log4j(start(member, 0), ...blocksOf(member))]),
  );
}

function timeouts(peer: number): string {
  return every(20, 125, 190, `WARN failed to connect: dial tcp ${addressOf(peer)}: i/o timeout`);
}

/** The first `minority` members and the others lose each other. Each talks to only three of the other side. */
function split(size: number, minority: number, more: (member: number) => string[] = () => []): Logs {
  return cluster(size, (member) => {
    const [first, count] = member < minority ? [minority, size - minority] : [0, minority];
    const peers = [1, 3, 7].map((step, i) => first + ((member * step + i) % count));
    return [work(2, 240), ...peers.map(timeouts), ...more(member)];
  });
}

/** Some members crash, and each of the others reports one of them. */
function crash(size: number, lost: readonly number[]): Logs {
  return cluster(size, (member) => {
    if (lost.includes(member)) return [work(2, 120), start(member, 199), work(202, 240)];
    const peer = addressOf(lost[member % lost.length] ?? 0);
    return [work(2, 240), every(15, 121, 198, `WARN failed to connect to ${peer}: connection refused`)];
  });
}

describe('a large cluster', () => {
  it('has one partition, blamed on the smaller side', () => {
    const [first, ...others] = diagnoseLogs(split(60, 20));
    expect(first?.pattern).toBe('network-partition');
    expect(first?.culprits.toSorted()).toEqual(namesOf(range(20)));
    expect(others.filter(({ role }) => role === 'root-cause')).toEqual([]);
  });

  it('finds the sides despite an unrelated broken link', () => {
    const [first] = diagnoseLogs(split(60, 20, (member) => (member === 0 ? [timeouts(1)] : [])));
    expect(first?.culprits.toSorted()).toEqual(namesOf(range(20)));
  });

  it('blames the one member that all others report', () => {
    expect(diagnoseLogs(crash(60, [7]))).toMatchObject([{ pattern: 'node-crash', culprits: ['db-7'] }]);
  });

  it('reports the simultaneous crash of many members once', () => {
    const findings = diagnoseLogs(crash(60, range(12)));
    expect(findings.map(({ pattern, culprits }) => [pattern, culprits.toSorted()])).toEqual([
      ['node-crash', namesOf(range(12))],
    ]);
  });

  it('gets an answer with counts instead of lists of names', async () => {
    const analysis = await analyzeFiles(split(120, 60));
    const concise = fitSize(analysis, { detail: 'concise', maxBytes: 16_000, call: {} });
    expect(concise.verdict).toMatch(/and 57 others were partitioned .* and 57 more.* and 119 more logged/);
    expect(concise.ruled_out?.[0]?.culprits?.length).toBeLessThan(60);
    const full = fitSize(analysis, { detail: 'full', maxBytes: 40_000, call: {} });
    expect(JSON.stringify(full.omissions)).not.toContain('db-');
  });
});
