import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { app } from './everyday-logs.ts';
import { every } from './write-log.ts';

const FULL = 'write /srv/data/wal: no space left on device';
const says = (text: string, fromS: number, stepS = 1): string => every(stepS, fromS, 90, `error "${text}"`);

/** What is found where the disk of the first of two members is full from second 60 on. */
function fullWith(second: string) {
  const logs = { 'kv1.log': app('kv1', says(FULL, 60)), 'kv2.log': app('kv2', second) };
  return diagnoseLogs(logs).filter(({ pattern }) => pattern === 'disk-full');
}
const blamedWith = (second: string): string[] =>
  fullWith(second)
    .flatMap(({ culprits }) => culprits)
    .sort();

describe('a second node that tells of a full disk', () => {
  const quotes = `rpc error making call: ${FULL}`;

  it('has none where it quotes an answer', () => {
    expect(fullWith(says(quotes, 60.4, 3)).map(({ culprits }) => culprits)).toEqual([['kv1']]);
  });
  it('has none where it quotes the error of a remote call once', () => {
    expect(blamedWith(`60.4 error "rpc error: unable to store logs: ${FULL}"`)).toEqual(['kv1']);
  });
  it('has none where each of its records follows one of the first at once', () => {
    expect(blamedWith(says(FULL, 60.002, 2))).toEqual(['kv1']);
  });
  it('has none where the first writes its answers beside its own words, in the same seconds', () => {
    const answer = '452 4.3.1 Insufficient system storage';
    const logs = {
      'kv1.log': app('kv1', says(FULL, 60), says(`reject from kv2: ${answer}`, 60)),
      'kv2.log': app('kv2', says(`deferred (host kv1 said: ${answer})`, 60, 2)),
    };
    const found = diagnoseLogs(logs).filter(({ pattern }) => pattern === 'disk-full');
    expect(found.map(({ culprits }) => culprits)).toEqual([['kv1']]);
  });
  it('is named as one to check', () => {
    expect(fullWith(says(FULL, 60.002, 2))[0]?.summary).toContain('kv2 logged the same error');
  });
  it('has one where it says so at its own pace', () => {
    expect(blamedWith(says(FULL, 61.4, 1.3))).toEqual(['kv1', 'kv2']);
  });
  it('has one where it both quotes and says so itself', () => {
    expect(blamedWith(`${says(quotes, 60.4, 3)}\n${says(FULL, 62.5, 4)}`)).toEqual(['kv1', 'kv2']);
  });
  it('has one where it is a database, and the first is none', () => {
    const logs = {
      'kv1.log': app('kv1', says(FULL, 60)),
      'postgres.log': app('postgres', says(FULL, 60.002, 2)),
    };
    expect(diagnoseLogs(logs).flatMap(({ culprits }) => culprits)).toContain('postgres');
  });
  it('has one where it began long before the first', () => {
    expect(blamedWith(says(FULL, 30.002, 2))).toEqual(['kv1', 'kv2']);
  });
});
