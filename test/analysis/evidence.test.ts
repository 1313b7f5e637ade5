import { describe, expect, it } from 'vitest';
import { withoutHeader } from '../../src/analysis/render/without-header.ts';
import { diagnoseLogs } from '../synthetic/diagnose-logs.ts';
import { every, service } from '../synthetic/write-log.ts';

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
