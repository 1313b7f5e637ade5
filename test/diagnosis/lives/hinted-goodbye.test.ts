import { describe, expect, it } from 'vitest';
import { modelOf } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

/** How the first life of a quiet node ends that says these words at 30 s, is refused from `lostS` on and is back at 90 s. */
function endingAfter(words: string, lostS = 30.5): string | undefined {
  const start = (s: number): string =>
    `2026-11-20T10:0${Math.floor(s / 60)}:${s % 60 || '00'}.000Z service starting`;
  const logs = {
    'mesh1.log': `${start(0)}\n2026-11-20T10:00:01.000Z routes read\n2026-11-20T10:00:02.000Z keys loaded\n2026-11-20T10:00:03.000Z interface named\n2026-11-20T10:00:30.000Z ${words}\n${start(90)}\n`,
    'mesh2.log': service('mesh2')(
      every(1, 0, 100, 'info "packet passed on"'),
      every(2, lostS, 90, 'warn "dial mesh1: connection refused"'),
    ),
  };
  return [...modelOf(logs).lives].find(([{ name }]) => name === 'mesh1')?.[1][0]?.ending;
}

describe('a last word that no phrase knows', () => {
  it('is a goodbye where it hints at one and stands alone', () => {
    expect(endingAfter('Stopped')).toBe('orderly');
  });

  it.each([
    ['it hints at none', 'Synced', 30.5],
    ['it tells of a part of the process', 'background data writer - exiting', 30.5],
    ['the node is lost much later', 'Stopped', 50],
  ])('is none where %s', (_, words, lostS) => {
    expect(endingAfter(words, lostS)).toBe('unclean');
  });
});

describe('a process that stops its parts one after the other, in unknown words', () => {
  const endingOf = (level: string, ...before: string[]): string | undefined => {
    const starts = (s: number): string => `${s} info "service starting"\n${s + 0.3} info "listening"`;
    const parts = [
      'sorter has stopped',
      'the belt to bay has stopped',
      'all label printers have now stopped',
    ];
    const stops = parts.map((words, i) => `${52 + i / 5} ${level} "${words}"`);
    const log = service('depot')(
      starts(0),
      every(1, 1, 50, 'info "parcel sorted" "n":#'),
      ...before,
      ...stops,
      starts(52.6),
      every(1, 54, 90, 'info "parcel sorted" "n":#'),
    );
    return [...modelOf({ 'depot.log': log }).lives.values()][0]?.[0]?.ending;
  };

  it.each(['info', 'warn'])('ends in order, told at level %s', (level) =>
    expect(endingOf(level)).toBe('orderly'),
  );
  it.each(['info', 'warn'])('gives up after an error, told at level %s', (level) =>
    expect(endingOf(level, '49.5 error "the belt is torn"')).toBe('unclean'),
  );
});
