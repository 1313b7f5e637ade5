import { describe, expect, it } from 'vitest';
import { chooseProofs } from '../../src/analysis/choose-proofs.ts';
import { withoutHeader } from '../../src/analysis/render/without-header.ts';
import { stream } from '../diagnosis/observe.ts';
import { diagnoseLogs } from '../synthetic/diagnose-logs.ts';
import { every, service } from '../synthetic/write-log.ts';

describe('the lines that are shown first', () => {
  const node = stream('ash');
  const witness = { file: 'b', line: 9, timeMs: 0, text: 'lost ash', node: stream('birch'), weight: 3 };
  function order(texts: string[], apartMs: number): number[] {
    const own = texts.map((text, i) => ({
      file: 'a',
      line: i + 1,
      timeMs: i * apartMs,
      text,
      node,
      weight: 4,
    }));
    return chooseProofs({ proofs: [witness, ...own] }).map(({ line }) => line);
  }

  it('hold another witness rather than a third line of a kind', () => {
    expect(order(['try 1', 'try 2', 'try 3'], 1000)).toEqual([1, 2, 9, 3]);
  });

  it('hold another witness rather than more of one moment', () => {
    expect(order(['no leader', 'election'], 1)).toEqual([1, 9, 2]);
  });

  it('hold the same words of one moment once, and of two moments twice', () => {
    expect(order(['no leader', 'no leader', 'election'], 1)).toEqual([1, 9, 3]);
    expect(order(['no leader', 'no leader'], 1000)).toEqual([1, 2, 9]);
  });

  it('hold one line of a record: the error in its stack, which is quoted with its first', () => {
    const first = { file: 'a', line: 1, timeMs: 0, text: 'lost the leader', node, weight: 5 };
    const error = { ...first, line: 2, text: 'Read timed out', weight: 1 };
    const linesWith = (head: string): number[] =>
      chooseProofs({ proofs: [first, witness, { ...error, head }] }).map(({ line }) => line);
    expect(linesWith(first.text)).toEqual([2, 9]);
    expect(linesWith('another record')).toEqual([1, 9, 2]);
  });

  it('go by weight, and hear another node before the third line of one', () => {
    expect(order(['no leader', 'election', 'no quorum'], 1000)).toEqual([1, 2, 9, 3]);
  });
});

describe('a quoted record of JSON', () => {
  const header = { level: 'warn', time: 1772323200013, pid: 7, hostname: 'ash', traceId: 'ab'.repeat(16) };
  const msg = 'the call failed '.repeat(10);

  it.each([
    { status: 503, msg },
    { peer_id: 'birch', msg },
    { msg, pid2: 1 },
  ])('begins with what happened', (rest) => {
    expect(withoutHeader(JSON.stringify({ ...header, ...rest }))).toBe(JSON.stringify(rest).slice(1));
  });

  it.each([JSON.stringify({ ...header, msg: 'short' }), JSON.stringify({ msg, ...header }), msg + msg])(
    'stays whole where nothing is in the way',
    (line) => {
      expect(withoutHeader(line)).toBe(line);
    },
  );
});

describe('a line that proves by where it stands', () => {
  const steady = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'info "request done" "n":#');
  const [pause] = diagnoseLogs({
    'node1.log': service('node1')(steady(0, 60), steady(90, 150)),
    'node2.log': service('node2')(steady(0, 150), every(3, 62, 90, 'warn "peer node1 is unreachable"')),
  });

  it('says why it is quoted', () => {
    const notes = pause?.evidence
      .filter(({ node }) => node === 'node1')
      .map(({ line, note }) => [line, note]);
    expect(notes).toEqual([
      [120, 'last line before the gap'],
      [121, 'first line after the gap'],
    ]);
  });

  it('is not one that speaks for itself', () => {
    const [full] = diagnoseLogs({
      'node1.log': service('node1')(steady(0, 150), every(3, 62, 90, 'error "No space left on device"')),
    });
    expect(full?.evidence[0]).not.toHaveProperty('note');
  });
});
